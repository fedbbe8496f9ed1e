/** A device gets a note's parcels whole or not at all, so it never shows a version that their author had replaced before they met. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { encodePut, type Shipment } from '../../../../src-main/core/notes/carrying/parcel-codec.ts'
import {
  offerKeysMax,
  offerLengthMax,
  offerRequest,
  partLengthMax,
  putRequest,
} from '../../../../src-main/core/notes/carrying/parcel-sender.ts'
import { fail } from '../../../../src-shared/basics/outcome.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import type { Device } from '../../../sim/carrying/device.ts'
import { cases } from '../../../support/volume.ts'
import { id, parcelsOf, Stage } from './stage.ts'

const start = 'We meet at the harbor at six.\n'
const slip = 'A slip of the hand.\n'

/** Each text replaces more than a few words, so each becomes a version. */
async function writeVersions(device: Device, texts: readonly string[]): Promise<void> {
  for (const next of texts) {
    const { text, version } = device.open(id)
    const changes = text.length > 100 ? diff(text, next) : [[text.length, ...next.split('\n')]]
    device.documents.push({ id, version, steps: [{ author: 'editor', changes }] }, 'window')
  }
  await device.documents.whenDurable(id)
}

function slips(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `Slip number ${at} of the hand.\n`)
}

/** Collects what `device` shows after each request that it gets. The requests with the numbers in `lost` fail. */
function watch(device: Device, lost: readonly number[] = []): Set<string | null> {
  const shown = new Set<string | null>()
  const answer = device.answer.bind(device)
  let count = 0
  device.answer = async (...request) => {
    if (lost.includes(count++)) return fail({ kind: 'unreachable' })
    const reply = await answer(...request)
    shown.add(device.textOf(id))
    return reply
  }
  return shown
}

test('[G15] more parcels of a note than one offer names arrive in one put', async () => {
  const { stage, a, b } = await Stage.withNote(start)
  await writeVersions(a, [...slips(offerKeysMax), `${start}Bring the keys.\n`])
  await stage.pass(8)
  const shown = watch(b)
  await stage.meet(a, b)
  expect(parcelsOf(b)).toHaveLength(offerKeysMax + 1)
  expect([...shown]).toEqual([start, `${start}Bring the keys.\n`])
  const offers = stage.requests.filter(({ from, name }) => from === '1' && name === offerRequest)
  expect(offers.map(({ body }) => body[0]?.keys.length)).toEqual([undefined, offerKeysMax, 1])
})

test('[G15] a put that is cut off shows nothing, and is repeated on the next connection', async () => {
  const { stage, a, b } = await Stage.withNote(start)
  await writeVersions(a, ['x'.repeat(offerLengthMax + partLengthMax), `${start}Bring the keys.\n`])
  const afterTwoParts = Array.from({ length: 100 }, (_, at) => at + 4)
  const shown = watch(b, afterTwoParts)
  await stage.meet(a, b)
  expect(stage.requests.filter(({ name }) => name === putRequest)).toHaveLength(3)
  expect(parcelsOf(b)).toEqual([])
  afterTwoParts.length = 0
  await stage.meet(a, b)
  expect([...shown]).toEqual([start, `${start}Bring the keys.\n`])
})

async function withSealedSlip() {
  const { stage, a, b } = await Stage.withNote(start)
  await writeVersions(a, [slip])
  await a.documents.carried.seal([...a.proposer.pending][0])
  await stage.pass(8)
  await writeVersions(a, [start])
  return { stage, a, b, shown: watch(b) }
}

test('[G15] a sealed slip is offered only with the edit that takes it back, also during typing', async () => {
  const { stage, a, b, shown } = await withSealedSlip()
  stage.link(a, b)
  for (let key = 0; key < 3; key++) {
    await stage.write(a, (text) => `${text}x`)
    await stage.pass(1)
  }
  expect([...shown]).toEqual([start, `${start}x`])
})

test('[G15] a note is not offered while its newer edits cannot be sealed', async () => {
  const { stage, a, b, shown } = await withSealedSlip()
  const [open] = a.proposer.pending
  open.deferredChanges = []
  stage.link(a, b)
  await stage.pass(14)
  expect(parcelsOf(b)).toEqual([])
  open.deferredChanges = null
  await stage.pass(2)
  expect([parcelsOf(b).length, [...shown]]).toEqual([2, [start]])
})

test('[G15] a peer shows only the old text or the last, whatever was sealed before and whichever requests are lost', async () => {
  const story = fc.record({
    count: fc.oneof(fc.integer({ min: 1, max: 5 }), fc.constant(offerKeysMax)),
    isLong: fc.boolean(),
    isSealed: fc.boolean(),
    lost: fc.array(fc.nat(14), { maxLength: 3 }),
  })
  await fc.assert(
    fc.property(story, async ({ count, isLong, isSealed, lost }) => {
      const { stage, a, b } = await Stage.withNote(start)
      await writeVersions(a, [...slips(count), isLong ? 'x'.repeat(offerLengthMax) : slip])
      if (isSealed) await a.documents.carried.seal([...a.proposer.pending][0])
      await stage.pass(8)
      const last = `${start}Bring the keys.\n`
      await writeVersions(a, [last])
      const shown = watch(b, lost)
      await stage.meet(a, b)
      await stage.meet(a, b)
      expect([...shown].map((text) => text?.slice(0, 100))).toEqual([start, last])
    }),
    cases(6),
  )
})

test('a note is cut only if its parcels alone exceed the length of a put', () => {
  const parcels = ['one', 'two "2"', 'three'].map((command) => ({ command, clock: 1 }))
  const shipment: Shipment = { id, index: 1, start: [], parcels }
  const { length } = JSON.stringify([shipment])
  const countsIn = (shipments: Shipment[], lengthMax: number) => {
    const { json, counts } = encodePut(shipments, lengthMax)
    expect(JSON.parse(json)).toEqual(
      counts.map((count) => ({ ...shipment, parcels: parcels.slice(0, count) })),
    )
    return counts
  }
  expect(countsIn([shipment], length)).toEqual([3])
  expect(countsIn([shipment], length - 1)).toEqual([2])
  expect(countsIn([shipment], 1)).toEqual([1])
  expect(countsIn([shipment, shipment], 2 * length - 1)).toEqual([3, 3])
  expect(countsIn([shipment, shipment], 2 * length - 2)).toEqual([3])
})
