/** Pending commands and parcels as versions on top of a note's history. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { withPendingVersions } from '../../../src-main/features/history/pending-versions.ts'
import type { Document } from '../../../src-main/logic/edits/document.ts'
import { noOffload } from '../../../src-main/logic/scheduling/offload.ts'
import {
  historyOf,
  textAt,
  versionsOf,
} from '../../../src-main/storage/history-files/note-history.ts'
import { id, Stage } from '../../core/notes/carrying/stage.ts'
import { cases } from '../../support/volume.ts'

const ports = { offload: noOffload, slice: () => null }

/** Oldest first: author and text. */
async function pendingOf(document: Document) {
  const history = await withPendingVersions(historyOf(document.note, []), document, ports)
  const pending = versionsOf(history).filter((each) => each.pending)
  return pending.reverse().map(({ rev, deviceId }) => [deviceId, textAt(history, rev)])
}

test('carried edits are versions of their authors, with the texts that they get when committed', async () => {
  const { stage, a, b, home } = await Stage.withNote('eggs\nmilk\nbread\n')
  await stage.write(a, (text) => `Market on Saturday at nine\n${text}`)
  await stage.write(a, (text) => text.replace('Market on Saturday at nine', 'Shop'))
  await stage.write(b, (text) => `${text}candles for the dinner table\n`)
  await stage.write(b, (text) => text.replace('candles for the dinner table', 'salt'))
  await stage.meet(a, b)
  await stage.write(a, (text) => `${text}tea\n`)
  expect(a.documents.get(id).pending.carried).toBeDefined()
  const shown = await pendingOf(a.documents.get(id))
  expect(shown).toEqual([
    ['1', 'Market on Saturday at nine\neggs\nmilk\nbread\n'],
    ['1', 'Shop\neggs\nmilk\nbread\n'],
    ['2', 'Shop\neggs\nmilk\nbread\ncandles for the dinner table\n'],
    ['2', 'Shop\neggs\nmilk\nbread\nsalt\n'],
    ['1', 'Shop\neggs\nmilk\nbread\nsalt\ntea\n'],
  ])
  await stage.lead(a, b, home)
  home.open(id)
  const committed = historyOf(home.documents.get(id).note, [])
  expect([2, 3, 4, 5, 6].map((rev) => textAt(committed, rev))).toEqual(
    shown.map(([, text]) => text),
  )
})

test('[H18] the newest version is the text on screen, and no text before a deletion is missing', async () => {
  const line = fc.constantFrom(
    'buy milk and some eggs',
    'call Anna about the key',
    'buy milk and some tea',
  )
  const step = fc.record({ by: fc.nat(1), at: fc.nat(5), line, meets: fc.boolean() })
  const property = fc.property(fc.array(step, { minLength: 1, maxLength: 6 }), async (steps) => {
    const { stage, a, b } = await Stage.withNote('buy milk and some eggs\nbuy milk and some eggs\n')
    for (const { by, at, line, meets } of steps) {
      const device = [a, b][by]
      device.open(id)
      const before = device.documents.get(id).text
      const lines = before.split('\n')
      const removes = at < lines.length - 1
      const after = (removes ? lines.toSpliced(at, 1) : [line, ...lines]).join('\n')
      await stage.write(device, () => after)
      const document = device.documents.get(id)
      const texts = [document.note.body, ...(await pendingOf(document)).map(([, text]) => text)]
      expect(texts.at(-1)).toBe(after)
      if (removes) expect(texts.at(-2)).toBe(before)
      if (meets) await stage.meet(a, b)
    }
  })
  await fc.assert(property, cases(20, 7))
})
