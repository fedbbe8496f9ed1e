/** [I10] [I16] Files that appear at one path in the mirrors of devices that are apart. */
import { beforeEach, describe, expect, test } from 'vitest'
import { withRewrites } from '../../../src-main/core/notes/writes/rewrites.ts'
import { recentTextsMax } from '../../../src-main/features/mirror/mirrored-notes.ts'
import { emptyFileMs } from '../../../src-main/features/mirror/scanner.ts'
import { periodicNoteId } from '../../../src-main/logic/periodic/periodic-notes.ts'
import { type MirroredDesk, root } from './support/mirrored-desk.ts'
import { folderOf, liveIds, liveTexts, MirroredGroup } from './support/mirrored-group.ts'
import { wordsIn } from './support/names-model.ts'
import { board, diary, newFiles } from './support/new-files.ts'

let group: MirroredGroup
let laptop: MirroredDesk
let desk: MirroredDesk
beforeEach(async () => {
  group = await MirroredGroup.open()
  laptop = group.devices[0]
  desk = group.devices[1]
})

/** An empty file is dated so that it is taken in at once. */
const write = ({ files, desk: { clock } }: MirroredDesk, path: string, text: string) =>
  files.save(
    `${root}/${path}`,
    text,
    text === '' ? Date.parse(clock.wall()) - emptyFileMs : undefined,
  )
const save = async (device: MirroredDesk, path: string, ...texts: string[]) => {
  for (const text of texts) {
    write(device, path, text)
    await group.settle()
  }
}
const move = async ({ files }: MirroredDesk, from: string, to: string) => {
  files.rename(`${root}/${from}`, `${root}/${to}`)
  await group.settle()
}
/** On every device, as notes and as files. */
function expectNotes(texts: string[], paths?: string[]): void {
  for (const device of group.devices) {
    expect(liveTexts(device)).toEqual(texts.toSorted())
    expect(Object.values(folderOf(device)).sort()).toEqual(texts.toSorted())
    if (paths) expect(Object.keys(folderOf(device))).toEqual(paths)
  }
}
function expectOneNote(path: string, words: string[]): void {
  const [text] = liveTexts(laptop)
  expectNotes([text], [path])
  expect([...new Set(wordsIn(text))].sort()).toEqual(words)
  expect(wordsIn(text)).toHaveLength(words.length)
}

describe.each([
  ...newFiles,
  ['note from a template with prose', 'md', diary],
  ['canvas from a template', 'canvas', board],
])('an Untitled %s on both devices', (_, ending, textWith) => {
  const untitled = `Untitled.${ending}`
  const holiday = `Holiday.${ending}`
  const both = [textWith('w1z'), textWith('w2z')]

  test('gives two notes if each is renamed and filled in', async () => {
    const names = [holiday, `Taxes.${ending}`]
    for (const [at, device] of group.devices.entries()) {
      await save(device, untitled, textWith())
      await move(device, untitled, names[at])
      await save(device, names[at], both[at])
    }
    await group.meet()
    expectNotes(both, names)
  })

  test.each([
    ['both are', both],
    ['only one is', [textWith('w1z'), textWith()]],
  ])('gives two notes if %s filled in, under that name', async (_, texts) => {
    for (const [at, device] of group.devices.entries())
      await save(device, untitled, textWith(), texts[at])
    await group.meet()
    expectNotes(texts)
  })

  test.each([
    ['filled in', textWith('w2z')],
    ['as new', textWith()],
  ])('gives two notes if one mirror is off until they meet, with its file %s', async (_, text) => {
    await save(laptop, untitled, textWith(), textWith('w1z'))
    await move(laptop, untitled, holiday)
    await desk.choose(null)
    write(desk, untitled, text)
    await group.meet()
    expectNotes([textWith('w1z'), text], [holiday, untitled])
  })

  test('gives one note if neither is edited', async () => {
    for (const device of group.devices) await save(device, untitled, textWith())
    await group.meet()
    expectNotes([textWith()], [untitled])
  })

  test.each([0, 1])(
    'gives one note with all edits if a tool has synced it from device %i',
    async (at) => {
      await save(group.devices[at], untitled, textWith())
      await group.syncFully()
      await save(desk, untitled, textWith('w0z'), textWith('w1z'))
      await group.syncFully()
      await save(laptop, untitled, textWith('w1z', 'w2z'))
      await save(desk, untitled, textWith('w1z', 'w3z'))
      await group.meet()
      expectOneNote(untitled, ['w1z', 'w2z', 'w3z'])
    },
  )

  test.each(['before', 'after'])(
    'gives one note if a tool has synced it %s a rename',
    async (when) => {
      await save(laptop, untitled, textWith(), textWith('w0z'), textWith('w1z'))
      if (when === 'before') await group.syncFully()
      await move(laptop, untitled, holiday)
      await group.syncFully()
      await save(desk, holiday, textWith('w1z', 'w2z'))
      await group.meet()
      expectOneNote(holiday, ['w1z', 'w2z'])
    },
  )

  test('gives one note once a tool that was late has synced the first edit', async () => {
    await save(laptop, untitled, textWith())
    await group.syncFully()
    await save(laptop, untitled, textWith('w1z'))
    await group.meet()
    await group.syncFully()
    expectOneNote(untitled, ['w1z'])
  })

  test('gives the next one its path in both synced folders, after the first was renamed', async () => {
    await group.meet()
    await save(laptop, untitled, textWith())
    await move(laptop, untitled, holiday)
    await save(laptop, untitled, textWith())
    await save(laptop, holiday, both[0])
    await save(laptop, untitled, both[1])
    await group.syncFully()
    expectNotes(both, [holiday, untitled])
  })
})

const path = 'Untitled.md'

test.each([
  ['an empty file that gets the template', ['', diary()]],
  ['a first save without a word', [diary(), `${diary()}- `]],
])('two notes stay apart that have in common only %s', async (_, texts) => {
  await save(laptop, path, ...texts, diary('w1z'))
  await save(desk, path, ...texts, diary('w2z'))
  await group.meet()
  expectNotes([diary('w1z'), diary('w2z')])
})

test('a copy that is given its model’s name stays a note of its own', async () => {
  await save(laptop, 'Plan.md', diary(), diary('w1z'))
  await group.meet()
  await save(desk, 'Copy.md', diary('w1z'), diary('w1z', 'w2z'))
  await desk.rename({ id: liveIds(desk)[1], naming: { title: 'Plan' } })
  await group.settle()
  expectNotes([diary('w1z'), diary('w1z', 'w2z')])
})

test('a new folder with an Untitled from the template does not edit the other device’s note', async () => {
  await save(laptop, path, diary(), diary('w1z'))
  await group.meet([laptop])
  await desk.choose(null)
  desk.setConnected(true)
  await group.settle()
  desk.files.save(`/other/${path}`, diary('w2z'))
  await desk.choose('/other')
  await group.settle()
  expect(liveTexts(laptop)).toEqual([diary('w1z'), diary('w2z')])
})

test('one vault that both devices choose gives each note once, also if it is renamed apart', async () => {
  for (const device of group.devices) {
    device.files.save('/other/Plan.md', diary())
    await device.choose('/other')
  }
  await group.settle()
  await desk.rename({ id: desk.ids()[0], naming: { title: 'Trip' } })
  await group.meet()
  expect(laptop.ids().map((id) => laptop.note(id).title)).toEqual(['Trip'])
})

describe.each(['Daily/2027-01-04.md', '2027-W01.md'])('%s is one note', (day) => {
  test.each([
    ['from one template', diary()],
    ['from different first texts', diary('w2z')],
  ])('%s', async (_, first) => {
    await save(laptop, day, diary(), diary('w1z'))
    await save(desk, day, first, diary('w2z'))
    await group.meet()
    expectOneNote(day, ['w1z', 'w2z'])
  })
})

test('a day’s file is one with the note that Quire has made for that day', async () => {
  await save(desk, '2027-01-04.md', diary('w1z'))
  const note = { title: '2027-01-04', body: diary('w2z'), tags: [], fields: {}, origin: null }
  await laptop.desk.writes.create(note, { ms: 0 }, periodicNoteId('day', '2027-01-04', 0))
  await group.meet()
  expectOneNote('2027-01-04.md', ['w1z', 'w2z'])
})

/** The desk's note is the younger one. */
async function divergeDuplicates(): Promise<string> {
  await save(laptop, path, diary(), diary('w1z'))
  await group.syncFully()
  await save(laptop, path, diary('w1z', 'w2z'))
  await save(desk, path, diary('w1z', 'w3z'))
  return desk.ids()[0]
}

test('a duplicate’s tags and pin pass to the note that stays', async () => {
  const duplicate = await divergeDuplicates()
  await desk.edit(duplicate, { kind: 'tags', add: ['trip'], remove: [] })
  await desk.edit(duplicate, { kind: 'set', field: 'pinned', value: true })
  await group.meet()
  expect(liveIds(laptop).map((id) => laptop.note(id))).toMatchObject([
    { tags: ['trip'], fields: { pinned: true } },
  ])
})

test.each(['one after the other', 'apart'])(
  'two wordings of one sentence are each kept once, if the devices fold %s',
  async (how) => {
    const textWith = (word: string) => `${diary('w1z')}\nWe leave on ${word}.\n`
    await save(laptop, path, diary(), textWith('w0z'))
    await group.syncFully()
    await save(laptop, path, textWith('w2z'))
    await save(desk, path, textWith('w3z'))
    if (how === 'apart') {
      for (const device of group.devices) await device.choose(null)
      for (const device of group.devices) device.setConnected(true)
      await group.settle()
      group.part()
      for (const device of group.devices) await device.choose(root)
      await group.settle()
    }
    await group.meet()
    expectOneNote(path, ['w1z', 'w2z', 'w3z'])
    expect(laptop.conflicts(liveIds(laptop)[0])).not.toEqual([])
  },
)

test('a merge that a kill has parted from its folding is repeated without doubling a conflict', async () => {
  const textWith = (word: string) => `${diary('w1z')}\nWe leave on ${word}.\n`
  await save(laptop, path, diary(), textWith('w0z'))
  await group.syncFully()
  await save(laptop, path, textWith('w2z'))
  await save(desk, path, textWith('w3z'))
  const merge = { base: textWith('w0z'), body: textWith('w3z') }
  await laptop.desk.writes.mergeText(laptop.ids()[0], merge, { ms: 0 })
  await group.meet()
  expectOneNote(path, ['w1z', 'w2z', 'w3z'])
})

test('a duplicate stays in Trash when a rename repairs its text', async () => {
  const duplicate = await divergeDuplicates()
  await group.meet()
  await move(laptop, path, 'Holiday.md')
  const edits = [{ from: 0, to: 4, insert: 'Which' }]
  await desk.desk.writes.change(duplicate, (document, at) => withRewrites(document, edits, at), {
    ms: 0,
  })
  await group.settle()
  expect(laptop.note(duplicate).text).toContain('Which')
  expectOneNote('Holiday.md', ['w1z', 'w2z', 'w3z'])
})

test('a duplicate that a user restores stays, also after a restart', async () => {
  const duplicate = await divergeDuplicates()
  await group.meet()
  await desk.edit(duplicate, { kind: 'restore' })
  for (const device of group.devices) device.crash()
  await group.settle()
  expect(liveIds(laptop)).toHaveLength(2)
})

test.each([0, 1])(
  'a kill of device %i at any step of the folding loses and doubles nothing',
  async (at) => {
    for (let step = 1, isKilled = true; isKilled; step++) {
      group = await MirroredGroup.open()
      laptop = group.devices[0]
      desk = group.devices[1]
      await divergeDuplicates()
      const device = group.devices[at]
      const { disk } = device.desk
      const killAt = disk.calls + step
      isKilled = false
      disk.fault = ({ number }) => {
        isKilled ||= number === killAt
        if (number === killAt) device.crash()
        return null
      }
      await group.meet()
      expectOneNote(path, ['w1z', 'w2z', 'w3z'])
      expect(step > 1 || isKilled).toBe(true)
    }
  },
  600_000,
)

describe('a duplicate that was folded while its device was away', () => {
  /** The laptop gets the desk's note, and the desk leaves before it hears of the laptop's. */
  const foldUnseen = async () => {
    await group.meet([desk])
    group.part()
    await group.meet([laptop])
    expect(liveIds(laptop)).toHaveLength(1)
  }

  test.each(['in Quire', 'in its file', 'in its file while the mirror is off'])(
    'passes on a later edit %s',
    async (how) => {
      const duplicate = await divergeDuplicates()
      await foldUnseen()
      const text = diary('w1z', 'w3z', 'w4z')
      if (how.endsWith('off')) await desk.choose(null)
      if (how === 'in Quire') await desk.put(duplicate, text)
      else await save(desk, path, text)
      await group.meet()
      expectOneNote(path, ['w1z', 'w2z', 'w3z', 'w4z'])
    },
  )

  test('is a note again if it was a template, and has become something else', async () => {
    for (const device of group.devices) await save(device, path, diary())
    await foldUnseen()
    await save(laptop, path, diary('w1z'))
    await move(desk, path, 'Taxes.md')
    await save(desk, 'Taxes.md', diary('w2z'))
    await group.meet()
    expectNotes([diary('w1z'), diary('w2z')], ['Taxes.md', path])
  })
})

test('three devices make one note of a synced file, with the edits of all', async () => {
  group = await MirroredGroup.open(3)
  laptop = group.devices[0]
  for (const [at, device] of group.devices.entries())
    await save(device, path, diary(), diary('w1z'), diary('w1z', `w${at + 2}z`))
  await group.meet()
  expectOneNote(path, ['w1z', 'w2z', 'w3z', 'w4z'])
})

test('a save that both mirrors take in at the same moment is added once', async () => {
  await group.meet()
  await save(laptop, path, diary('w1z'))
  const [id] = laptop.ids()
  const edit = { base: diary('w1z'), body: diary('w1z', 'w2z') }
  for (const device of group.devices) await device.desk.writes.mergeText(id, edit, { ms: 0 })
  await group.settle()
  expectOneNote(path, ['w1z', 'w2z'])
})

test('a file whose mirror is off follows its own note through a rename, and that is folded', async () => {
  await save(laptop, path, diary(), diary('w1z'))
  await group.syncFully()
  await desk.choose(null)
  await move(laptop, path, 'Holiday.md')
  group.sync()
  await group.meet()
  expectOneNote('Holiday.md', ['w1z'])
})

test('a second Untitled from a template does not edit the first, which was only renamed', async () => {
  await save(laptop, path, diary())
  await move(laptop, path, 'Holiday.md')
  await save(laptop, path, diary(), diary('w1z'))
  expect(folderOf(laptop)).toEqual({ 'Holiday.md': diary(), [path]: diary('w1z') })
})

test('only the newest versions are compared', async () => {
  await group.meet([laptop])
  await save(laptop, path, diary())
  const [id] = laptop.ids()
  for (let at = 1; at <= recentTextsMax; at++) await laptop.put(id, diary(`w${at}z`))
  const { recentTexts } = laptop.mirroredNotes()
  const texts = await recentTexts(id)
  expect([texts.length, texts.at(-1)]).toEqual([recentTextsMax, diary('w1z')])
})
