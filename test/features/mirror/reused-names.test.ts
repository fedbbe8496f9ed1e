/** [I16] `RUNS=500 SEED=7 npx vitest run test/features/mirror/reused-names.test.ts` tries other seeds. */

import * as fc from 'fast-check'
import { beforeEach, describe, expect, test } from 'vitest'
import {
  creationOf,
  noteIdsOf,
} from '../../../src-main/core/attachments/data-notes/file-identity.ts'
import { emptyFileMs } from '../../../src-main/features/mirror/scanner.ts'
import { mirrorSource } from '../../../src-main/logic/matching/mirrored-files.ts'
import { pluginFile, shape } from '../../shared/drawings/scenes.ts'
import { cases } from '../../support/volume.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'
import { NamesModel, nameSteps } from './support/names-model.ts'
import { base, canvas, diary, newFiles, type TextWith } from './support/new-files.ts'

let device: MirroredDesk
const at = (path: string) => `${root}/${path}`
const folder = () =>
  Object.fromEntries(device.files.paths(root).map((path) => [path, device.files.text(at(path))]))
const settled = async (work: unknown) => {
  await work
  await device.settle()
}
/** Dated so that an empty file is taken in at once. */
let saves = 0
const write = (path: string, text: string) =>
  device.files.save(at(path), text, Date.parse(device.desk.clock.wall()) - emptyFileMs + ++saves)
const save = (path: string, text: string) => settled(write(path, text))
const move = (from: string, to: string) => device.files.rename(at(from), at(to))
/** As a sync tool does it: the file gets another inode and another time. */
const copyAndDelete = (from: string, to: string) => {
  write(to, device.files.text(at(from)))
  device.files.remove(at(from))
}
const whileOff = async (change: () => unknown) => {
  await device.choose(null)
  await change()
  await settled(device.choose(root))
}
const texts = () => device.ids().map((id) => device.note(id).text)

beforeEach(async () => {
  device = await MirroredDesk.open()
  await device.choose(root)
})

const drawing: TextWith = (...words) => pluginFile(words.map((word) => shape(word)))

describe.each([
  ...newFiles,
  ['drawing', 'md', drawing],
  ['note that begins with a question', 'md', diary],
])('an Untitled %s gets "book"', (_, ending, textWith) => {
  const untitled = `Untitled.${ending}`
  const books = `Books.${ending}`
  let id = ''
  beforeEach(async () => {
    await save(untitled, textWith())
    await save(untitled, textWith('book'))
    id = device.ids()[0]
  })

  describe.each([
    ['a new one', []],
    ['a new one with "film"', ['film']],
  ])('and %s stays apart', (_, words) => {
    const expectBoth = () => {
      expect(folder()).toEqual({ [books]: textWith('book'), [untitled]: textWith(...words) })
      expect([device.note(id).title, texts()]).toEqual([
        'Books',
        [textWith('book'), textWith(...words)],
      ])
    }

    test.each([
      ['in the folder', () => move(untitled, books)],
      ['in Quire', () => device.rename({ id, naming: { title: 'Books' } })],
    ])('after a rename %s', async (_, rename) => {
      await settled(rename())
      await save(untitled, textWith(...words))
      expectBoth()
    })

    test.each([move, copyAndDelete])('after %o while mirroring is off', async (rename) => {
      await whileOff(() => {
        rename(untitled, books)
        write(untitled, textWith(...words))
      })
      expectBoth()
    })

    test('while the first is in Trash', async () => {
      await settled(device.edit(id, { kind: 'trash' }))
      await save(untitled, textWith(...words))
      expect([device.note(id), folder()]).toMatchObject([
        { trashed: true, text: textWith('book') },
        { [untitled]: textWith(...words) },
      ])
    })
  })

  test('and its editor, which has missed a rename in Quire, still saves to it', async () => {
    const edited = ending === 'base' ? `${base('book')}    limit: 5\n` : textWith('book', 'book2')
    await settled(device.rename({ id, naming: { title: 'Books' } }))
    await save(untitled, edited)
    expect([folder(), device.ids()]).toEqual([{ [books]: edited }, [id]])
  })
})

describe.each(newFiles)('a %s', (_, ending, textWith) => {
  const untitled = `Untitled.${ending}`
  const books = `Books.${ending}`

  test('that is renamed while still empty does not take the next new one', async () => {
    await save(untitled, textWith())
    await settled(move(untitled, books))
    await save(untitled, textWith())
    expect([Object.keys(folder()), device.ids().length]).toEqual([[books, untitled], 2])
  })

  test('does not take a save that gives the next one the same words', async () => {
    await save(untitled, textWith('book'))
    await settled(move(untitled, books))
    await save(untitled, textWith())
    await save(untitled, textWith('book'))
    expect(texts()).toEqual([textWith('book'), textWith('book')])
  })

  test('swaps names with another by copies', async () => {
    await save(untitled, textWith('book'))
    await save(books, textWith('film'))
    for (const [from, to] of [
      [untitled, 'x'],
      [books, untitled],
      ['x', books],
    ])
      copyAndDelete(from, to)
    await device.settle()
    expect(device.ids().map((id) => device.note(id))).toMatchObject([
      { title: 'Books', text: textWith('book') },
      { title: 'Untitled', text: textWith('film') },
    ])
  })
})

test('files that each take the next one’s name all wait for the new file at the end', async () => {
  await save('Untitled.base', base())
  await save('Plan.base', base('book', 'film'))
  move('Untitled.base', 'Books.base')
  move('Plan.base', 'Untitled.base')
  // It is fresh and much shorter, so it may still be growing.
  await settled(device.files.save(at('Plan.base'), base()))
  expect(device.ids().map((id) => device.note(id).title)).toEqual(['Books', 'Untitled', 'Plan'])
})

test('an empty canvas that is deleted is not the empty one that appears under another name', async () => {
  await save('Plan.canvas', canvas())
  await settled(copyAndDelete('Plan.canvas', 'Trip.canvas'))
  expect(Object.keys(folder())).toEqual(['Plan.canvas', 'Trip.canvas'])
})

test('the words of a template in the folder Templates prove nothing', async () => {
  await save('Templates/Diary.md', `# {{title}}\n${diary()}`)
  await save('Today.md', diary('book'))
  await settled(move('Today.md', 'Monday.md'))
  await save('Today.md', diary('film'))
  expect(texts().slice(1)).toEqual([diary('book'), diary('film')])
})

test.each([
  ['base', base, ['film']],
  ['canvas', canvas, ['film']],
  ['canvas', canvas, []],
])(
  'a %s of another device does not take a file with its path (%#)',
  async (kind, textWith, words) => {
    const address = { source: mirrorSource, path: `Untitled.${kind}` }
    const { next } = noteIdsOf(address, () => false)
    const note = { ...creationOf(kind, address, textWith()), createdAt: '2001-01-01T00:00:00.000Z' }
    await whileOff(async () => {
      await device.desk.writes.create(note, { ms: 0 }, next)
      await device.pass(1)
      await device.put(next, textWith('book'))
      write(address.path, textWith(...words))
    })
    expect(Object.values(folder()).sort()).toEqual([textWith('book'), textWith(...words)].sort())
  },
)

test('two devices that are apart give their new, empty canvases two ids', async () => {
  await save('Untitled.canvas', canvas())
  const { next } = noteIdsOf({ source: mirrorSource, path: 'Untitled.canvas' }, () => false)
  expect([device.ids().length, device.ids().includes(next)]).toEqual([1, false])
})

test.for(newFiles)(
  'a new %s takes the name of a file that has replaced a longer one, and each stays its own note',
  async ([, ending, textWith]) => {
    for (const pick of [0, 1]) {
      const steps = [
        { op: 'new', name: 'Plan', pick: 1 },
        { op: 'new', name: 'Untitled', pick: 0, isSeen: true },
        { op: 'move', name: 'Books', pick: 0 },
        { op: 'new', name: 'Untitled', pick },
      ]
      await NamesModel.run(ending, textWith, steps)
    }
  },
)

test(
  'with three names and default contents, each file stays its own note',
  { timeout: 3_600_000 },
  () =>
    fc.assert(
      fc.property(fc.constantFrom(...newFiles), nameSteps, ([, ending, textWith], steps) =>
        NamesModel.run(ending, textWith, steps),
      ),
      cases(40),
    ),
)
