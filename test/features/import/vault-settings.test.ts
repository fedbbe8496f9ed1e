import { expect, test } from 'vitest'
import { settingsBytesMax } from '../../../src-main/features/import/limits.ts'
import { vaultSettingsIn } from '../../../src-main/features/import/vault-settings.ts'
import {
  vaultSettingsFiles as files,
  isReadByImport,
} from '../../../src-shared/notes/file-names.ts'

function read(contents: object, language = 'en-US') {
  const entries = Object.entries(contents).map(([name, content]) => {
    const bytes = Buffer.from(typeof content === 'string' ? content : JSON.stringify(content))
    return { path: files[name], size: bytes.length, bytes: async () => bytes }
  })
  return vaultSettingsIn(entries, language)
}

const daily = { folder: '/Core/', template: 'Meta\\Day' }
const enabled = { enabled: true, folder: 'Periodic' }

test.each([
  [{ daily }, [{ format: 'YYYY-MM-DD', folder: 'Core', template: 'Meta/Day' }]],
  [{ daily: '\ufeff{"format": "LL"}\r\n' }, [{ format: 'LL', folder: '', template: '' }]],
  [{ daily, periodic: { daily: enabled, weekly: { folder: 'Off' } } }, [{ folder: 'Periodic' }]],
  [{ daily, periodic: { daily: enabled }, plugIns: [] }, [{ folder: 'Core' }]],
  [
    {
      periodic: {
        activeCalendarSet: 'b',
        calendarSets: [{ id: 'a' }, { id: 'b', week: { ...enabled, templatePath: 'W.md' } }],
      },
    },
    [{ period: 'week', template: 'W.md' }],
  ],
  [
    { calendar: { weekStart: 'monday', weeklyNoteFolder: 'Weeks' } },
    [{ format: 'gggg-[W]ww', weeks: { firstDay: 1, januaryDay: 2 } }],
  ],
  [
    { calendar: { showWeeklyNote: true, localeOverride: 'de' } },
    [{ weeks: { firstDay: 1, januaryDay: 4 } }],
  ],
  [{ calendar: { weeklyNoteFormat: '' }, periodic: null }, []],
])('%j is read', async (contents, settings) => {
  expect(await read(contents)).toMatchObject({ settings, warnings: [] })
})

test('a damaged file, and one beyond settingsBytesMax, get a warning', async () => {
  expect((await read({ daily: '{}'.padEnd(settingsBytesMax) })).settings).toHaveLength(1)
  for (const text of ['{"folder": "Lo', '{}'.padEnd(settingsBytesMax + 1)])
    expect(await read({ daily: text })).toMatchObject({
      settings: [],
      warnings: [{ path: files.daily }],
    })
})

test('of a chosen folder’s settings, only those for daily notes are sent', () => {
  const paths = ['', 'calendar/', 'calendar/data.json', 'calendar/main.js', 'other/']
  expect(paths.filter((path) => isReadByImport(`.obsidian/plugins/${path}`))).toEqual(
    paths.slice(0, 3),
  )
})

test.for([
  [{ attachmentFolderPath: 'Meta/Files/' }, 'Meta/Files'],
  [{ attachmentFolderPath: '/' }, '/'],
  [{ attachmentFolderPath: './' }, ''],
  [{ attachmentFolderPath: './Files' }, './Files'],
  ['\ufeff{"attachmentFolderPath": "Files"}\r\n', 'Files'],
  [{ attachmentFolderPath: '../Files' }, null],
  [{ attachmentFolderPath: 3 }, null],
  [{}, null],
  ['', null],
] as const)('with %j as app.json, the folder for attachments is %j', async ([app, folder]) => {
  expect(await read({ app })).toEqual({ attachmentFolder: folder, settings: [], warnings: [] })
})

test('a folder for attachments in an app.json that is no JSON gets a warning', async () => {
  expect(await read({ app: '{"attachmentFolderPath": "Files",}' })).toMatchObject({
    attachmentFolder: null,
    warnings: [{ path: files.app, reason: expect.stringContaining('aren’t valid JSON') }],
  })
})
