import { expect, test } from 'vitest'
import {
  carrierWaitMs,
  parcelDelayOf,
} from '../../../../src-main/core/notes/carrying/carrier-rules.ts'
import {
  offerKeysMax,
  offerRequest,
  partLengthMax,
  putRequest,
  shipmentsLengthMax,
} from '../../../../src-main/core/notes/carrying/parcel-sender.ts'
import { sealWaitMsMax } from '../../../../src-main/core/notes/carrying/seal-times.ts'
import { frameBytesMax } from '../../../../src-main/network/transport/limits.ts'
import { blank, id, now, Stage } from './stage.ts'

test('a long text travels in parts that fit a frame, and later edits travel without it', async () => {
  const { stage, a, b } = await Stage.withNote('Start\n')
  const long = '\u0001😀'.repeat(partLengthMax)
  await stage.write(a, (text) => text + long)
  await stage.meet(a, b)
  const sizes = () =>
    stage.requests.splice(0).map(({ body }) => Buffer.byteLength(JSON.stringify(body)))
  expect(Math.max(...sizes())).toBeLessThan(frameBytesMax)
  await stage.write(a, (text) => `${text} end`)
  await stage.meet(a, b)
  expect(Math.max(...sizes())).toBeLessThan(1_000)
  expect(b.textOf(id) === `Start\n${long} end`).toBe(true)
})

test('more parcels than fit in one offer arrive in several offers', async () => {
  const { stage, a, b } = await Stage.withNote('Start\n')
  const ids = Array.from({ length: offerKeysMax + 1 }, (_, at) => String(at).padStart(32, 'f'))
  await Promise.all(ids.map((each) => a.writes.create({ ...blank, body: each }, now, each)))
  await stage.meet(a, b)
  const offers = stage.requests.filter(({ from, name }) => from === '1' && name === offerRequest)
  expect(offers.map(({ body }) => body.length)).toEqual([0, offerKeysMax, 1])
  expect(ids.filter((each) => b.textOf(each) !== each)).toEqual([])
  const tooMany = [{ id, index: 0, keys: Array(offerKeysMax + 1).fill('k') }]
  expect(await b.peers.handle('1', offerRequest, tooMany)).toMatchObject({ ok: false })
})

test('typing without a pause is sealed after a while, and not at every key', async () => {
  const { stage, a, b } = await Stage.withNote('Start\n')
  await stage.pass(8)
  stage.link(a, b)
  const keys = (2.5 * sealWaitMsMax) / 500
  for (let key = 0; key < keys; key++) {
    await stage.write(a, (text) => `${text}x`)
    await stage.pass(1)
  }
  expect(stage.requests.filter(({ name }) => name === putRequest)).toHaveLength(2)
})

test('malformed parcels are refused, and change nothing', async () => {
  const { stage, a, b, home } = await Stage.withNote('Start\n')
  home.setHasLeader(false)
  await stage.write(a, (text) => `${text}One.`)
  await stage.meet(a, home)
  const { body } = stage.requests.find(({ name }) => name === putRequest)
  const [shipment] = JSON.parse(body.text)
  const [parcel] = shipment.parcels
  const put = (changed: object) =>
    b.peers.handle('1', putRequest, {
      ...body,
      text: JSON.stringify([{ ...shipment, ...changed }]),
    })
  const header = parcel.command.slice(1, 5)
  for (const changed of [
    { start: [99] },
    { start: 'no/such/parcel' },
    { id: '2'.repeat(32), index: 0, start: [] },
    { parcels: [parcel, parcel] },
    { parcels: [{ ...parcel, from: [[2]] }] },
    { parcels: [{ ...parcel, command: 'nonsense' }] },
    { parcels: [{ ...parcel, command: ['purge', ...header] }] },
  ]) {
    expect(await put(changed), JSON.stringify(changed)).toEqual({ ok: true, value: [false] })
  }
  for (const part of [
    { text: '{' },
    { offset: 5 },
    { offset: shipmentsLengthMax + 1 },
    { text: ' '.repeat(partLengthMax + 1) },
  ]) {
    expect(await b.peers.handle('1', putRequest, { ...body, ...part })).toMatchObject({ ok: false })
  }
  expect([b.noteIds, b.documents.get(id)]).toEqual([[id], undefined])
  expect(await put({})).toEqual({ ok: true, value: [true] })
})

test('a holder waits for each connected holder with a lower id', () => {
  const carried = { parcels: [{ command: { client: '10' } }], holders: ['9', '30'] }
  expect(parcelDelayOf('20', ['8', '9', '10', '30'], carried)).toBe(2 * carrierWaitMs)
  expect(parcelDelayOf('20', ['8', '30'], carried)).toBe(0)
})

test('of two carriers that rejoin the group together, one proposes', async () => {
  const { stage, a, b } = await Stage.withNote('Start\n')
  for (const device of [a, b, a]) {
    await stage.write(device, (text) => `${text}${device.id}\n`)
    await stage.meet(a, b)
  }
  const before = stage.log.length
  stage.link(a, b)
  await stage.lead(a, b)
  expect([stage.note.body, stage.log.length - before]).toEqual(['Start\n1\n2\n1\n', 3])
})
