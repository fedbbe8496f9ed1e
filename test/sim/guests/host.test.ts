import { expect, test } from 'vitest'
import { toShipment } from '../../../src-main/core/notes/carrying/parcel-codec.ts'
import {
  Allowance,
  requestBytesAtOnceMax,
  requestBytesPerSecondMax,
  requestsAtOnceMax,
  requestsPerSecondMax,
} from '../../../src-main/features/guests/allowance.ts'
import { guestsMax } from '../../../src-main/features/guests/guest-host.ts'
import { RequestChannel } from '../../../src-main/features/guests/request-channel.ts'
import { seal } from '../../../src-main/logic/edits/parcels/carrying.ts'
import { keyOf } from '../../../src-main/logic/edits/parcels/parcel.ts'
import { commandVersion } from '../../../src-main/logic/replicated/command-codec.ts'
import { decodeFrame, encodeFrame } from '../../../src-main/network/transport/frame.ts'
import { frameBytesMax, requestsInFlightMax } from '../../../src-main/network/transport/limits.ts'
import { membersOn } from '../../app/support/operations.ts'
import { unlistedRequests } from './checks.ts'
import { Home, id } from './home.ts'

/** The phone is away, and has made an edit. Resolves to the body of the request that hands it over. */
async function unsentEdit(home: Home) {
  await home.leave()
  await home.replace(home.guest.current, 'tea', 'tea\n- milk')
  const document = seal(home.guest.current.documents.get(id))
  const { carried } = document.pending
  const keys = new Set(carried.parcels.map(({ command }) => keyOf(command)))
  return { offset: 0, text: JSON.stringify([toShipment(document, carried, keys)]), isLast: true }
}

function requestOf(length: number): Uint8Array {
  const frame = (body: string) => encodeFrame({ kind: 'request', id: 1, name: 'log/read', body })
  return frame('x'.repeat(Math.max(0, length - frame('').length)))
}

test('a guest is answered only listed requests, after its greeting, and hands over only in the present group [V14]', async () => {
  const home = await Home.withNote('- tea\n')
  await home.leave()
  const { ask, greet } = home.wire()
  expect(await ask('log/read', { after: 0 })).toBe('not-now')
  expect(await ask('guest/hello', { reads: commandVersion })).toBe('malformed')
  expect(await greet('77')).toMatchObject({ hostId: home.host.device.id, move: null })
  expect(await ask('log/read', { after: 0 })).toBeInstanceOf(Uint8Array)
  expect(await ask('parcels/offer', [])).toBe('not-now')
  await greet()
  expect(await ask('parcels/offer', [])).toEqual([])
  expect(await ask('history/read', { id, from: 0 })).toMatchObject({ size: expect.any(Number) })
  for (const name of unlistedRequests) expect(await ask(name, null), name).toBe('not-allowed')
})

test('parcels and attachments are taken only under the id of the guest that brings them [V14]', async () => {
  const home = await Home.withNote('- tea\n')
  const put = await unsentEdit(home)
  const file = { source: '', path: 'a.png', hash: 'a'.repeat(64), size: 1, type: 'image/png' }
  const addition = { client: home.phone.id, at: '2026-05-01T12:00:00.000Z', base: 0, file }
  const offer = { index: 0, additions: [addition] }
  expect(await home.guests.admit('42', 'Tablet')).toBe(true)
  const other = home.wire('42')
  await other.greet()
  expect(await other.ask('parcels/put', put)).toEqual([false])
  expect(await other.ask('files/offer', offer)).toEqual(['declined'])
  expect(await home.textOn(await home.computer())).toBe('- tea\n')
  const author = home.wire()
  await author.greet()
  expect(await author.ask('parcels/put', put)).toEqual([true])
  expect(await author.ask('files/offer', offer)).toEqual(['named'])
})

test.each([
  [
    'begins to move to another group',
    (_: Home, { self }) => Object.assign(self, { isLeaving: true }),
  ],
  ['revokes its sender', (home: Home) => home.guests.revoke(home.phone.id)],
])('a parcel that is being received is not taken if the device %s', async (_, interrupt) => {
  const home = await Home.withNote('- tea\n')
  const put = await unsentEdit(home)
  const computer = await home.computer()
  const reply = computer.peers.handle(home.phone.id, 'parcels/put', put)
  interrupt(home, computer)
  expect(await home.done(reply)).toEqual({ ok: true, value: [false] })
  expect(await home.textOn(computer)).toBe('- tea\n')
})

test('revoking closes the socket and refuses the next, and the guest keeps its unsent edits [V17]', async () => {
  const home = await Home.withNote('- tea\n')
  const { cable } = home.phone
  await home.guests.revoke(home.phone.id)
  expect(cable.isClosed).toBe(true)
  await home.replace(home.guest.current, 'tea', 'tea\n- milk')
  expect(await home.wire().greet()).toBe('lost')
  await home.restartPhone()
  home.phone.connect()
  await home.run(5_000)
  expect(await home.textOn(home.guest.current)).toBe('- tea\n- milk\n')
  expect(home.guest.badge(id)).toBe('only-here')
  expect(await home.textOn(await home.computer())).toBe('- tea\n')
})

test('erasing the host revokes its guests', async () => {
  const home = await Home.withNote('- tea\n')
  const other = await home.addComputer()
  await home.join(home.host, other)
  const { group, id: hostId } = home.host.device
  await home.done(membersOn(other.device).remove(hostId))
  await home.waitFor(async () => (await home.computer()).self.isRemoved)
  const { confirm } = await home.done(group.erasing())
  const erased = await home.done(group.erase(confirm))
  expect([erased.ok, home.guests.isAdmitted(home.phone.id)]).toEqual([true, false])
  expect(await home.textOn(home.guest.current)).toBe('- tea\n')
})

test('an id is admitted once, never that of a member, and only up to the limit [V16]', async () => {
  const home = await Home.withNote('')
  const { guests } = home
  expect(await home.wire('42').greet()).toBe('lost')
  expect(await guests.admit(home.host.device.id, 'Phone')).toBe(false)
  for (let id = 2; id <= guestsMax; id++) expect(await guests.admit(String(id), 'Phone')).toBe(true)
  expect(await guests.admit('99', 'Phone')).toBe(false)
  await guests.revoke('2')
  expect(await guests.admit('2', 'Phone')).toBe(false)
  expect(await guests.admit('99', 'Phone')).toBe(true)
})

test('a guest that asks too often is refused, also on a new connection, until time has passed', async () => {
  const home = await Home.withNote('')
  await home.leave()
  await home.run(5_000)
  const kinds: string[] = []
  const send = (message) => kinds.push(decodeFrame(message).value.response.error.kind)
  const ask = async (count: number) => {
    const listener = home.guests.connect(home.phone.id, { send, close: () => undefined })
    for (let sent = 0; sent < count; sent++) {
      listener.receive(requestOf(0))
      await new Promise((resolve) => process.nextTick(resolve))
    }
    return [...new Set(kinds.splice(0))]
  }
  expect(await ask(requestsAtOnceMax)).toEqual(['not-now'])
  expect(await ask(1)).toEqual(['too-many'])
  await home.run(1_000)
  expect(await ask(requestsPerSecondMax)).toEqual(['not-now'])
})

test('the allowance ends exactly at its limits, and grows back with time', () => {
  let ms = 0
  const allowance = new Allowance({ now: () => ms })
  expect(
    [requestBytesAtOnceMax + 1, requestBytesAtOnceMax, 1].map((bytes) => allowance.take(bytes)),
  ).toEqual([false, true, false])
  ms += 1_000
  expect([requestBytesPerSecondMax, 1].map((bytes) => allowance.take(bytes))).toEqual([true, false])
  while (allowance.take(0));
  ms += 1_000
  const taken = Array.from({ length: requestsPerSecondMax + 1 }, () => allowance.take(0))
  expect(taken.indexOf(false)).toBe(requestsPerSecondMax)
})

/** A channel that answers nothing. */
function silentChannel() {
  const seen = { asked: 0, sent: [], isClosed: false }
  const channel = new RequestChannel({
    socket: {
      send: (message) => seen.sent.push(decodeFrame(message).value),
      close: () => Object.assign(seen, { isClosed: true }),
    },
    clock: { after: () => () => undefined },
    answer: () => new Promise(() => seen.asked++),
    closed: () => undefined,
  })
  return { channel, seen }
}

test.each([
  ['a Raft message', encodeFrame({ kind: 'raft', message: new Uint8Array([8, 2]) })],
  [
    'a response to nothing',
    encodeFrame({ kind: 'response', id: 1, response: { ok: true, value: 1 } }),
  ],
  ['a request that is one byte too long', requestOf(frameBytesMax + 1)],
  ['an empty message', new Uint8Array(0)],
])('%s closes the socket [V14]', (_, message) => {
  const { channel, seen } = silentChannel()
  channel.receive(requestOf(frameBytesMax))
  expect(seen).toEqual({ asked: 1, sent: [], isClosed: false })
  channel.receive(message)
  channel.receive(requestOf(0))
  expect(seen).toEqual({ asked: 1, sent: [], isClosed: true })
})

test('only so many requests are answered at one time', () => {
  const { channel, seen } = silentChannel()
  for (let count = 0; count <= requestsInFlightMax; count++) channel.receive(requestOf(0))
  expect(seen.asked).toBe(requestsInFlightMax)
  expect(seen.sent).toMatchObject([{ response: { error: { kind: 'too-many' } } }])
})

test.each([{}, { reads: 5 }])(
  '[N19] a guest that greets with %j gets nothing, until it is updated',
  async (release) => {
    const home = await Home.withNote('- tea\n')
    expect(home.guests.listTooOld()).toEqual([])
    await home.leave()
    const { ask, greet } = home.wire()
    const record = home.guestTable.get(home.phone.id)
    await home.guestTable.put({ ...record, lastContact: '2026-05-01T08:00:00.000Z' })
    expect(await ask('guest/hello', { follows: home.host.device.id, ...release })).toBe('not-now')
    expect(await ask('log/read', { after: 0 })).toBe('not-now')
    expect(await ask('parcels/offer', [])).toBe('not-now')
    expect(home.guests.listTooOld()).toMatchObject([{ id: home.phone.id }])
    await greet()
    expect(await ask('log/read', { after: 0 })).toBeInstanceOf(Uint8Array)
    expect(home.guests.listTooOld()).toEqual([])
  },
)
