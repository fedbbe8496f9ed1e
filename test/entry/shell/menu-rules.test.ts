/** What holds for every menu, on each system and in each language. */
import { afterEach, describe, expect, test } from 'vitest'
import { contextTemplate } from '../../../src-main/entry/shell/context-menu.ts'
import { enableItems, menuTemplate } from '../../../src-main/entry/shell/menu.ts'
import { menuRowsMax } from '../../../src-main/entry/shell/menu-layout.ts'
import { shortcutTable } from '../../../src-renderer/commands/shortcut-table.ts'
import { languageNames, loadCatalog } from '../../../src-shared/i18n/languages.ts'
import { setLanguage } from '../../../src-shared/i18n/translate.ts'
import { commands, isCommandId } from '../../../src-shared/ipc/commands.ts'

const options = {
  quickNoteKeysLabel: 'Super+Alt+N',
  keepsRunning: true,
  atLogin: false,
  quickNoteKeys: false,
  reminders: true,
  spelling: false,
}

const barOf = (platform: string) => menuTemplate(platform, { options, shortcuts: {} }, {})
/** The menu, and each menu below it. */
const menusIn = (items) => [
  items,
  ...items.flatMap(({ submenu }) => (submenu ? menusIn(submenu) : [])),
]
const rowsOf = (menu) =>
  menu.filter(({ type, visible }) => type !== 'separator' && visible !== false)
const keyOf = ({ label }) => /&([a-z\d])/i.exec(label)?.[1].toLowerCase()
const find = (items, id: string) =>
  menusIn(items)
    .flat()
    .find((item) => item.id === id)

afterEach(() => setLanguage('en', {}))

describe.each(['linux', 'win32', 'darwin'])('on %s', (platform) => {
  test('every command is in the menus once (menu-layout.ts)', () => {
    const ids = menusIn(barOf(platform))
      .flat()
      .map(({ id }) => id)
      .filter(isCommandId)
    expect(ids.sort()).toEqual(commands.map(({ id }) => id).sort())
  })

  test('menus are short, two levels deep at most, and have separators only between rows', () => {
    for (const { label, submenu } of barOf(platform)) {
      for (const menu of menusIn(submenu)) {
        expect(rowsOf(menu).length, label).toBeLessThanOrEqual(menuRowsMax)
        const outline = menu.map(({ type }) => (type === 'separator' ? '-' : 'x')).join('')
        expect(outline, label).toMatch(/^x+(-x+)*$/)
        if (menu !== submenu) expect(menusIn(menu), label).toHaveLength(1)
      }
    }
  })
})

describe.each(Object.keys(languageNames))('in %s', (language) => {
  const speak = async () => setLanguage(language, await loadCatalog(language))

  test('each row has a label and a key of its own', async () => {
    await speak()
    const context = contextTemplate(
      {
        isEditable: true,
        misspelledWord: '',
        linkURL: 'https://example.org/',
        hasImageContents: true,
        editFlags: {},
      },
      { items: [], isNoteText: true },
      { platform: 'linux', shortcuts: {}, checkSpelling: () => undefined },
    )
    for (const rows of [barOf('linux'), context].flatMap(menusIn).map(rowsOf)) {
      const labels = rows.map(({ label }) => label.replace(/\(&.\)|&/, ''))
      expect(new Set(labels).size, labels.join()).toBe(rows.length)
      expect(new Set(rows.flatMap((row) => keyOf(row) ?? [])).size, labels.join()).toBe(rows.length)
    }
  })

  test('no menu opens with the keys of a shortcut', async () => {
    await speak()
    const opening = barOf('linux').map((menu) => `Alt+${keyOf(menu).toUpperCase()}`)
    expect(shortcutTable('desktop', false).filter(({ keys }) => opening.includes(keys))).toEqual([])
  })
})

test('mnemonics are the customary ones, and follow a Chinese label', async () => {
  const bar = barOf('linux')
  expect(bar.map(({ label }) => label).join(' ')).toBe(
    '&File &Edit &Note F&ormat &View &Go &Devices &Window &Help',
  )
  expect(['cut', 'copy', 'paste', 'select-all'].map((id) => keyOf(find(bar, id))).join('')).toBe(
    'tcpa',
  )
  setLanguage('zh-Hans', await loadCatalog('zh-Hans'))
  expect(barOf('win32').map(keyOf).join('')).toBe('fenovgdwh')
  expect(find(barOf('win32'), 'note.print').label).toBe('打印(&P)…')
})

test.each(['en', 'de'])('in %s, every mnemonic is a letter of its label', async (language) => {
  setLanguage(language, await loadCatalog(language))
  const rows = menusIn(barOf('linux')).flatMap(rowsOf)
  expect(rows.map(({ label }) => label).filter((label) => label.includes('(&'))).toEqual([])
})

test('macOS gets no mnemonics', () => {
  expect(
    menusIn(barOf('darwin'))
      .flat()
      .filter(({ label }) => label?.includes('&')),
  ).toEqual([])
})

test('a submenu is disabled with its last command, and enabled again', () => {
  const built = (items) =>
    items.map(({ id, type, submenu }) => ({
      id,
      type,
      enabled: true,
      submenu: submenu && { items: built(submenu) },
    }))
  const rows = built(find(barOf('linux'), 'menu.edit').submenu)
  const disabledWith = (...ids) => {
    enableItems(rows, new Set(ids))
    return rows.filter(({ enabled }) => !enabled).map(({ id }) => id)
  }
  expect(disabledWith('edit.undo', 'search.save', 'search.rename', 'search.remove')).toEqual([
    'edit.undo',
    'menu.searches',
  ])
  expect(disabledWith('search.rename', 'search.remove')).toEqual([])
})
