import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { checkUp } from '../../../../src-main/app/doctor/inspect.ts'
import { fallbackNameOf } from '../../../../src-main/core/attachments/carried/addition.ts'
import { carriedMax, offerRequest } from '../../../../src-main/core/attachments/carried/exchange.ts'
import { commandsPerRound } from '../../../../src-main/core/attachments/pending/carried-names.ts'
import {
  additionsPerBatch,
  batchFiles,
} from '../../../../src-main/core/attachments/pending/formats.ts'
import { frameBytesMax } from '../../../../src-main/network/transport/limits.ts'
import {
  makeDurableDir,
  replaceFile,
  smallFileBytesMax,
} from '../../../../src-main/storage/disk/durable.ts'
import { encodeJsonFile } from '../../../../src-main/storage/disk/json-file.ts'
import { filePathLengthMax, validateFile } from '../../../../src-shared/files/file.ts'
import { type CarryingDevice, fileOf, World } from './world.ts'

const addition = (number: number) => ({
  client: '1',
  at: new Date(number).toISOString(),
  base: 0,
  file: fileOf(`${number}.png`, `picture ${number}`),
})
const additions = (count: number) => Array.from({ length: count }, (_, number) => addition(number))
const offer = (to: CarryingDevice, offered: unknown, from = '1') =>
  to.peers.handleFromPeer(from, offerRequest, { index: 0, additions: offered })

test.each([
  ['no list', 'soup'],
  ['too many', additions(additionsPerBatch + 1)],
  ['a path that leaves its folder', [{ ...addition(0), file: fileOf('../soup.png', 'x') }]],
  ['a bad hash', [{ ...addition(0), file: { ...addition(0).file, hash: '../x' } }]],
  ['a bad author', [{ ...addition(0), client: '0' }]],
  ['a bad time', [{ ...addition(0), at: '2030-01-01T00:00:00Z' }]],
  ['a negative index', [{ ...addition(0), base: -1 }]],
])('an offer with %s is refused', async (_, offered) => {
  const [, b] = (await World.of(2)).devices
  expect((await offer(b, offered)).error.kind).toBe('malformed')
  expect(b.paths).toEqual([])
})

test('files are not accepted from a removed or unknown device, but a member may pass on a removed device’s files', async () => {
  const world = await World.of(3)
  const [, b] = world.devices
  world.commit({ removed: '1' })
  b.catchUp()
  for (const from of ['1', '77']) expect((await offer(b, additions(1), from)).ok).toBe(false)
  expect(b.paths).toEqual([])
  expect((await offer(b, additions(1), '3')).value).toEqual(['named'])
})

test.each([0, 1])('a full disk on device %i only delays the exchange', async (full) => {
  const world = await World.of(2)
  const [a, b] = world.devices
  const name = await a.attach('soup.png', 'soup')
  world.devices[full].disk.capacity = 0
  await world.meet([a, b])
  expect([a.paths, b.paths]).toEqual([[name], []])
  world.devices[full].disk.capacity = Number.POSITIVE_INFINITY
  await world.meet([a, b], 10)
  expect(await b.shows(name)).toBe('soup')
})

test('a pending file counts as its author’s until the author replies that it lacks the bytes', async () => {
  const world = await World.of(2)
  const [a, b] = world.devices
  await b.attachments.pending.carried.add(additions(1))
  const isFrom = (id: string) =>
    b.attachments.whereabouts.isPendingFrom(id, b.attachments.at('0.png'))
  expect([isFrom('1'), isFrom('2')]).toEqual([true, false])
  await world.meet([a, b])
  expect(isFrom('1')).toBe(false)
})

test('after a failed fsync a device confirms nothing more', async () => {
  const [, b] = (await World.of(2)).devices
  b.disk.fault = ({ verb }) => (verb === 'sync' ? { kind: 'fail', failure: 'broken' } : null)
  expect((await offer(b, additions(1))).ok).toBe(false)
  b.disk.fault = () => null
  expect((await offer(b, additions(1))).ok).toBe(false)
})

test('beside a peer that fails its offers, the author keeps its file, rarely retries the offer, and commits it itself', async () => {
  const world = await World.of(2)
  const [a, b] = world.devices
  b.failsRequests = true
  const name = await a.attach('soup.png', 'soup')
  await world.meet([a, b], 10)
  expect(world.requests.filter((request) => request.name === offerRequest)).toHaveLength(2)
  expect(a.attachments.info(a.attachments.at(name)).holders).toBe(1)
  await world.reachGroup([a])
  expect(world.paths).toEqual([name])
})

test('many files travel in bounded requests, and are proposed in bounded rounds', async () => {
  const world = await World.of(2)
  const [a, b] = world.devices
  await a.attachments.pending.carried.add(additions(commandsPerRound + 1))
  await world.meet([a, b], 1)
  const offers = world.requests.filter(({ name }) => name === offerRequest)
  expect(offers.map(({ body }) => body.additions.length)).toEqual([64, 64, 64, 9])
  b.hasLeader = true
  await world.run([b], 1)
  expect(world.paths).toHaveLength(commandsPerRound)
  await world.reachGroup([b])
  expect(world.paths).toHaveLength(commandsPerRound + 1)
})

test('a device takes no more than `carriedMax` additions', async () => {
  const [, b] = (await World.of(2)).devices
  await b.attachments.pending.carried.add(additions(carriedMax - 1))
  const answer = await offer(b, [addition(carriedMax), addition(carriedMax + 1)])
  expect(answer.value).toEqual(['named', 'declined'])
})

test('a batch of the longest names fits into a file and a frame, and each has a valid second name', () => {
  const path = `${`${'語'.repeat(85)}/`.repeat(11)}${'語'.repeat(filePathLengthMax - 11 * 86)}`
  const file = { ...fileOf(path, 'x'), source: '語'.repeat(85) }
  expect([validateFile(file), validateFile(fallbackNameOf(file, () => false))]).toEqual([
    null,
    null,
  ])
  const bytes = encodeJsonFile(
    batchFiles,
    additions(additionsPerBatch).map((each) => ({ ...each, file })),
  )
  expect(bytes.length).toBeLessThan(Math.min(smallFileBytesMax, frameBytesMax))
})

const fixture = readFileSync(new URL('carried-1.fixture', import.meta.url), 'utf8')

test.each([
  ['version 1', fixture, ['0.png'], 'Not synced yet: 1 attachment.'],
  ['a damaged file', fixture.replace('0.png', '1.png'), [], 'cannot be read'],
  ['a newer version', fixture.replace('"version":1', '"version":2'), [], 'newer version'],
])('a start and the doctor read %s', async (_, stored, paths, finding) => {
  const [, b] = (await World.of(2)).devices
  await makeDurableDir(b.disk, 'names')
  await replaceFile(b.disk, 'names/carried-1', Buffer.from(stored))
  await b.restart()
  expect(b.paths).toEqual(paths)
  await offer(b, [addition(5)])
  expect(b.disk.files().get('names/carried-1').toString()).toBe(stored)
  await b.disk.remove('names/carried-2')
  const { findings } = await checkUp(b.disk)
  expect(findings.map(({ message }) => message)).toContainEqual(expect.stringContaining(finding))
})
