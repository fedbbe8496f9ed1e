import { readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import {
  hitsMax,
  searchManual,
  sectionsOf,
} from '../../../src-renderer/features/manual/manual-search.ts'
import { placeOf } from '../../../src-renderer/features/manual/pages.ts'
import { visitsAfter, visitsMax } from '../../../src-renderer/features/manual/visits.ts'
import { picturesOf, readChapters } from '../../../src-renderer/manual-assets.config.ts'
import { createNotices } from '../../../src-renderer/ui/announce.ts'
import {
  errorText,
  recentErrorsMax,
  sentences,
  userError,
} from '../../../src-shared/i18n/fields.ts'
import { manualSections, remedies, remedyOf } from '../../../src-shared/i18n/manual-sections.ts'
import {
  type ActivityKind,
  type ActivityReason,
  activityKinds,
  activityReasons,
  isProblem,
} from '../../../src-shared/ipc/activity.ts'
import { activitySentence } from '../../../src-shared/ipc/activity-sentence.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { extractTexts, root } from '../../i18n/extract.ts'

const chapters = readChapters()
const pages = chapters.flatMap((chapter) => chapter.pages)
const sections = pages.flatMap(sectionsOf)
const forDevelopers = [
  'architecture.md',
  'contributing.md',
  'formats.md',
  'performance.md',
  'rare-cases.md',
]

describe('the pages', () => {
  test('are all of docs/ but those for developers, each once', () => {
    const all = readdirSync(`${root}/docs`).filter((name) => name.endsWith('.md'))
    expect([...pages.map(({ file }) => file), ...forDevelopers].sort()).toEqual(all.sort())
  })

  test('link to sections and pictures that the app has, or to pages for developers', () => {
    const pictures = picturesOf(chapters)
    const links = pages.flatMap((page) => linksOf(page.text).map((link) => ({ page, ...link })))
    const broken = links.filter(({ page, path, heading, isExternal, isEmbed }) => {
      if (isEmbed) return !pictures.has(path)
      if (isExternal || forDevelopers.includes(path)) return false
      return placeOf(pages, `${path || page.file}${heading === null ? '' : `#${heading}`}`) === null
    })
    expect(links.length).toBeGreaterThan(100)
    expect(broken.map(({ page, destination }) => `${page.file}: ${destination}`)).toEqual([])
  })

  test('have nothing that Quire reads differently from GitHub', () => {
    const own = /^(?:Wiki|Hashtag|Highlight|PercentComment|BlockId|InlineFootnote|HTML)|Math/
    const found: string[] = []
    for (const { file, text } of pages) {
      parseMarkdown(text).iterate({
        enter: ({ name, from, to }) => {
          if (own.test(name)) found.push(`${file}: ${text.slice(from, to)}`)
        },
      })
    }
    expect(found).toEqual([])
  })
})

describe('links from the window', () => {
  const coded = extractTexts().texts.filter(({ key }) => /^[a-z-]+\.[a-z.-]+$/.test(key))
  const sent = (code: string) => ({ code, params: {}, text: '' })

  test('an address leads to its heading, and nowhere if the page or the heading is missing', () => {
    expect(placeOf(pages, 'backup.md#restore-everything')).toMatchObject({ heading: 2 })
    expect(placeOf(pages, 'backup.md')).toMatchObject({ heading: 0 })
    expect(placeOf(pages, 'backup.md#restore')).toBeNull()
    expect(placeOf(pages, 'formats.md')).toBeNull()
  })

  test.each(Object.values(manualSections))('%s exists', (address) => {
    expect(placeOf(pages, address)).not.toBeNull()
  })

  test('every code in the table of remedies is that of a message', () => {
    const starts = remedies.flatMap(([, ...codes]) => codes)
    expect(starts.filter((start) => !coded.some(({ key }) => key.startsWith(start)))).toEqual([])
  })

  test('every message that names a remedy of the manual has its section', () => {
    const namesRemedy =
      /Recover with this copy|This device is lost|[Ff]irewall (?:is|on|may)|[Uu]pdate Quire|with a new code|Devices, Advanced|[Ff]ree up|[Ee]xport (?:it )?again|to its group again/
    /** These appear where no manual can open: after a failed start, and on a phone. */
    const elsewhere = /^(?:log\.advice-newer|start\.(?:newer|part-missing)|trouble\.phone-full)$/
    const naming = coded.filter(
      ({ key, english }) => namesRemedy.test(english) && !elsewhere.test(key),
    )
    expect(naming.length).toBeGreaterThan(30)
    expect(naming.map(({ key }) => key).filter((key) => remedyOf(sent(key)) === null)).toEqual([])
  })

  test('every problem in Activity has its section, whatever its reason', () => {
    const names = { device: () => 'Desktop', title: () => 'Plan' }
    const event = { id: 1, since: '', at: '', device: null, count: 2, notes: [] }
    const sectionOf = (kind: ActivityKind, reason: ActivityReason | null = null) =>
      remedyOf(activitySentence({ ...event, kind, reason }, names))
    const unlinked = activityKinds
      .filter(isProblem)
      .filter((kind) => [null, ...activityReasons].some((why) => sectionOf(kind, why) === null))
    expect(unlinked).toEqual([])
    expect(sectionOf('link-changed')).toBe('nameClash')
    expect(sectionOf('backup-failed', 'key')).toBe('encryption')
    expect(sectionOf('arrived')).toBeNull()
  })

  test('a notice has the section of the error that it quotes, among the recent ones', () => {
    const notices = createNotices()
    const remedyOfNotice = (text: string) => {
      notices.notify(text)
      return notices.get()?.remedy
    }
    const full = errorText(userError('stopped', { ...sent('write.disk-full'), text: 'No room.' }))
    for (let count = 1; count < recentErrorsMax; count += 1) errorText(`Error ${count}.`)
    expect(remedyOfNotice(`Couldn’t save “Plan”. ${full}`)).toBe('diskSpace')
    expect(remedyOfNotice('Error 1.')).toBeNull()
    errorText('One more.')
    expect(remedyOfNotice(full)).toBeNull()
  })

  test('a remedy is found in any sentence of a text, and the cause’s own section comes first', () => {
    const offline = sentences(sent('status.offline'), sent('status.edits-saved'))
    expect(remedyOf(offline)).toBeNull()
    expect(remedyOf(sentences(offline, sent('status.recover-offer')))).toBe('lost')
    expect(remedyOf(sentences(sent('trouble.rejoin-advice'), sent('trouble.clone')))).toBe('copied')
    expect([remedyOf('status.firewall'), remedyOf(undefined)]).toEqual([null, null])
  })
})

describe('the search', () => {
  const found = (typed: string): string[] =>
    searchManual(sections, typed).map(({ section }) => `${section.page.file}: ${section.title}`)

  test.each([
    ['add a device', 'devices.md: Add a device'],
    ['How do I add a device?', 'devices.md: Add a device'],
    ['ADD DEVICE', 'devices.md: Add a device'],
    ['restore a backup', 'backup.md: Restore some notes'],
    ['backup', 'backup.md: Backups'],
    ['firewall', 'devices.md: Firewalls and networks'],
    ['lost phone', 'phone.md: A lost phone'],
    ['footnote', 'writing.md: Footnotes'],
    ['print', 'writing.md: Print and share'],
  ])('“%s” lists %s first', (typed, first) => {
    expect(found(typed)[0]).toBe(first)
  })

  test.each([
    ['vault', 'from-obsidian.md', 'Coming from Obsidian'],
    ['client', 'sharing.md', 'Send notes to somebody'],
    ['stolen', 'lost-computer.md', 'My computer is lost or stolen'],
  ])('“%s” leads first to %s', (typed, file, title) => {
    const [first] = searchManual(sections, typed)
    expect(first?.section.page.file).toBe(file)
    expect(first?.section.page.title).toBe(title)
  })

  test('both ways to restore a backup come before other mentions', () => {
    expect(found('restore backup').slice(0, 2)).toEqual([
      'backup.md: Restore some notes',
      'backup.md: Restore everything',
    ])
  })

  const page = {
    file: 'birds.md',
    title: 'Birds',
    text: [
      '# Birds',
      '## Kestrels',
      'They **hover** over\nfields. Use `--peer-port` or `is:pinned`.',
      '## Owls',
      `${'They sleep by day. '.repeat(20)}They hunt over [woods](forest.md).`,
    ].join('\n\n'),
  }
  const search = (typed: string) => searchManual(sectionsOf(page), typed)
  const titles = (typed: string) => search(typed).map(({ section }) => section.title)

  test('a phrase is found across marks and wrapped lines, and an address is not', () => {
    expect(titles('"hover over fields"')).toEqual(['Kestrels'])
    expect(titles('forest')).toEqual([])
  })

  test('words can be excluded or alternatives, but options and operators are looked up', () => {
    expect(titles('over -hover')).toEqual(['Owls'])
    expect(titles('fields OR woods')).toEqual(['Kestrels', 'Owls'])
    for (const typed of ['--peer-port', 'is:pinned', 'is:'])
      expect(titles(typed)).toEqual(['Kestrels'])
  })

  test('an excerpt begins shortly before the match', () => {
    expect(search('hunt')[0]?.excerpt).toBe('…day. They sleep by day. They hunt over woods.')
    expect(search('owls')[0]).toMatchObject({ isTopic: true })
  })

  test.each(['', '?', '"', '-', '(((', '\\', '设备', 'x'.repeat(5_000)])(
    'input %# finds nothing',
    (typed) => {
      expect(titles(typed)).toEqual([])
    },
  )

  test('a word that is everywhere lists only the best sections', () => {
    expect(found('the')).toHaveLength(hitsMax)
  })
})

test('Back remembers the latest visits, and no place twice in a row', () => {
  const at = (heading: number) => ({ page: pages[0], heading })
  let visits = visitsAfter(visitsAfter([], at(0)), at(0))
  expect(visits).toHaveLength(1)
  for (let heading = 1; heading <= visitsMax; heading++) visits = visitsAfter(visits, at(heading))
  expect(visits).toHaveLength(visitsMax)
  expect(visits[0]?.heading).toBe(1)
})
