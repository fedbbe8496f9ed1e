/** [I22] Files that resemble each other. `RUNS=300 SEED=7 npx vitest run test/features/mirror/forms.test.ts` tries other seeds. */
import * as fc from 'fast-check'
import { beforeEach, describe, expect, test } from 'vitest'
import { dataKindField } from '../../../src-shared/basics/data-kind.ts'
import { canvasText, card } from '../../support/canvases.ts'
import { seedRange } from '../../support/volume.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'
import { formSteps, NamesModel } from './support/names-model.ts'
import { forms, invoice } from './support/new-files.ts'

const adler = invoice('Adler', 'roof')
const brandt = invoice('Brandt', 'roof')
let device: MirroredDesk
let id = ''
const at = (path: string) => `${root}/${path}`
const folder = () =>
  Object.fromEntries(device.files.paths(root).map((path) => [path, device.files.text(at(path))]))
const texts = () => device.ids().map((each) => device.note(each).text)
const settled = async (work?: unknown) => {
  await work
  await device.settle()
}
const write = (path: string, text: string, mtimeMs?: number) =>
  device.files.save(at(path), text, mtimeMs)
const move = (from: string, to: string) => device.files.rename(at(from), at(to))
const writeThroughTemporary = (path: string, text: string) => {
  write(`${path}.tmp`, text)
  move(`${path}.tmp`, path)
}
const copyAndDelete = (from: string, to: string) => {
  write(to, device.files.text(at(from)))
  device.files.remove(at(from))
}
const renameInQuire = () => settled(device.rename({ id, naming: { title: 'Invoice Adler' } }))
const renameInFolder = () => settled(move('Invoice.md', 'Invoice Adler.md'))
const begin = async (text: string) => {
  device = await MirroredDesk.open()
  await device.choose(root)
  await settled(write('Invoice.md', text))
  id = device.ids()[0]
}
const expectBoth = (first = adler, second = brandt) => {
  expect(folder()).toEqual({ 'Invoice Adler.md': first, 'Invoice.md': second })
  expect([texts(), device.conflicts(id)]).toEqual([[first, second], []])
}

describe('an invoice is renamed', () => {
  beforeEach(() => begin(adler))

  describe.each([renameInQuire, renameInFolder])('by %o', (rename) => {
    beforeEach(() => rename())

    test.each([
      ['another name', brandt],
      ['another number', adler.replace('two', '3')],
      ['a second name', adler.replace('Adler', 'Adler junior')],
      ['fewer lines', invoice('Adler')],
    ])('and a new one with %s is a second note', async (_, text) => {
      await settled(write('Invoice.md', text))
      expectBoth(adler, text)
    })

    test.each([false, true])('and its copy (with its time: %s) is edited', async (keepsTime) => {
      const { mtimeMs } = device.files.inode(at('Invoice Adler.md'))
      await settled(write('Invoice.md', adler, keepsTime ? mtimeMs : undefined))
      expectBoth(adler, adler)
      await settled(writeThroughTemporary('Invoice.md', brandt))
      expectBoth()
    })

    test('and gets a line, and its copy is a second note', async () => {
      const longer = `${adler}- gutter\n`
      await settled(device.put(id, longer))
      await settled(write('Invoice.md', longer))
      expectBoth(longer, longer)
    })

    test('and the old buffer with a further line is still its save', async () => {
      const saved = `${adler}- gutter\n`
      await settled(write('Invoice.md', saved))
      expect([folder(), texts()]).toEqual([{ 'Invoice Adler.md': saved }, [saved]])
    })

    test.each([move, copyAndDelete])('and by %o while the new one is written', async (again) => {
      again('Invoice Adler.md', 'Paid.md')
      await settled(write('Invoice.md', brandt))
      expect([folder(), texts()]).toEqual([
        { 'Paid.md': adler, 'Invoice.md': brandt },
        [adler, brandt],
      ])
    })

    test('and a conflict holds the new one if the edited old buffer overwrites it', async () => {
      await settled(write('Invoice.md', brandt))
      await settled(write('Invoice.md', adler.replace('two', 'three')))
      expect(device.note(id).text).toBe(adler)
      expect(device.conflicts(device.ids()[1]).join()).toContain('Brandt')
    })
  })

  describe.each([move, copyAndDelete])('by %o', (rename) => {
    test.each([false, true])('and a new one follows at once (stopped: %s)', async (isStopped) => {
      if (isStopped) await device.choose(null)
      rename('Invoice.md', 'Invoice Adler.md')
      write('Invoice.md', brandt)
      await settled(isStopped && device.choose(root))
      expectBoth()
    })

    test('after the new one was written under another name', async () => {
      await settled(write('Next.md', brandt))
      rename('Invoice.md', 'Invoice Adler.md')
      await settled(rename('Next.md', 'Invoice.md'))
      expectBoth()
    })
  })

  test('and saved through a temporary file, and a new one is written, all while mirroring is off', async () => {
    const paid = `${adler}\nPaid in March.\n`
    await device.choose(null)
    move('Invoice.md', 'Invoice Adler.md')
    writeThroughTemporary('Invoice Adler.md', paid)
    write('Invoice.md', brandt)
    await settled(device.choose(root))
    expectBoth(paid)
  })

  test.each(['Invoice.backup.md', 'Invoice.sync-conflict-20270109-101500-ABCDEFG.md'])(
    'to %s by a program that saves, which is an edit',
    async (name) => {
      move('Invoice.md', name)
      await settled(write('Invoice.md', brandt))
      expect([texts(), folder()]).toEqual([
        [brandt, adler],
        { 'Invoice.md': brandt, [name]: adler },
      ])
    },
  )
})

test('a conflict holds the words of a file that is overwritten before it has followed a rename in Quire', async () => {
  await begin(adler)
  await device.choose(null)
  await device.rename({ id, naming: { title: 'Invoice Adler' } })
  write('Invoice.md', brandt)
  await settled(device.choose(root))
  expect([texts(), device.conflicts(id).join()]).toEqual([
    [brandt],
    expect.stringContaining('Adler'),
  ])
})

test('a similar file leaves a note in Trash alone', async () => {
  await begin(adler)
  await settled(device.edit(id, { kind: 'trash' }))
  await settled(write('Invoice.md', brandt))
  expect([device.note(id).trashed, texts()]).toEqual([true, [adler, brandt]])
})

test('a conflict holds the words of a file that is deleted as a similar one appears', async () => {
  await begin(adler)
  device.files.remove(at('Invoice.md'))
  await settled(write('Next.md', brandt))
  expect([texts(), device.conflicts(id).join()]).toEqual([
    [brandt],
    expect.stringContaining('Adler'),
  ])
})

test('a form that is filled in through a temporary file keeps its note beside a new blank one', async () => {
  await begin(invoice())
  writeThroughTemporary('Invoice.md', adler)
  await settled(write('Next.md', invoice()))
  expect(texts()).toEqual([adler, invoice()])
})

test('a form without a visible blank is renamed, filled in, and written anew', async () => {
  const form = 'The following was delivered in good order.\n'
  await begin(form)
  await renameInFolder()
  await settled(device.put(id, `${form}Tiles for Adler\n`))
  await settled(write('Invoice.md', `${form}Slates for Brandt\n`))
  expectBoth(`${form}Tiles for Adler\n`, `${form}Slates for Brandt\n`)
})

test('a canvas with the same cards and other words is a second note', async () => {
  const canvas = (text: string) => canvasText([card('to', { text })])
  device = await MirroredDesk.open()
  id = await device.create(canvas('For Adler'), { [dataKindField]: 'canvas' })
  await device.rename({ id, naming: { title: 'Invoice' } })
  await settled(device.choose(root))
  await renameInQuire()
  await settled(write('Invoice.canvas', canvas('For Brandt')))
  expect(texts()).toEqual([canvas('For Adler'), canvas('For Brandt')])
})

test.each([false, true])(
  'a form that was cleared is filled in again (renamed in between: %s)',
  async (isRenamed) => {
    const letter = forms[1][1]
    await begin(letter('Adler'))
    await settled(write('Invoice.md', letter()))
    if (isRenamed) await renameInQuire()
    await settled(write(isRenamed ? 'Invoice Adler.md' : 'Invoice.md', letter('Brandt')))
    expect(texts()).toEqual([letter('Brandt')])
  },
)

/** A form is cleared, renamed in Quire, and filled in again. */
const foundSeeds = [73156]

test.for([...foundSeeds, ...seedRange(20)])(
  'forms that are filled in, renamed and written anew stay their own notes (seed %i)',
  async (seed) => {
    const [steps] = await fc.sample(formSteps, { seed, numRuns: 1 })
    await NamesModel.run('md', forms[seed % forms.length][1], steps)
  },
)
