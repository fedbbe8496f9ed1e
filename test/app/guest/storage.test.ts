/** What a phone stores of its pairing, and what it does when that is cut off, damaged or newer. */
import { afterEach, expect, test } from 'vitest'
import { operations } from '../../../src-main/entry/operations/operations.ts'
import type { DialPorts } from '../../../src-main/features/guests/host-socket.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { errorOf, value } from '../support/devices.ts'
import { TestPhone } from './test-phone.ts'

const request = { code: '123456', name: 'Phone' }
const running: TestPhone[] = []

afterEach(() => Promise.all(running.splice(0).map(({ engine }) => engine.close())))

/** Sockets to a host that pairs every phone under a new id, and never welcomes one. */
function pairingHost() {
  const dialed: { id: string; token: string }[] = []
  let count = 0
  const ports: DialPorts = {
    clock: systemClock,
    openSocket: () => {
      const socket = Object.assign(new EventTarget(), { binaryType: '', close: () => undefined })
      const send = (text: string): void => {
        const { kind, id, token } = JSON.parse(text)
        if (kind === 'connect') return void dialed.push({ id, token })
        const given = String(++count)
        const pairing = {
          id: given,
          token: given.padStart(64, '0'),
          hostId: '999',
          clusterId: 'c'.repeat(32),
          hostName: 'Laptop',
        }
        socket.dispatchEvent(
          new MessageEvent('message', { data: JSON.stringify({ kind: 'paired', pairing }) }),
        )
      }
      queueMicrotask(() => socket.dispatchEvent(new Event('open')))
      return Object.assign(socket, { send })
    },
  }
  return { ports, dialed, lastId: () => String(count) }
}

function start(disk: LyingDisk, { ports } = pairingHost()): TestPhone {
  const phone = new TestPhone(disk, ports)
  running.push(phone)
  return phone
}

/** After a power cut. */
async function diskWithUnsentNote(): Promise<LyingDisk> {
  const disk = new LyingDisk()
  const phone = start(disk)
  value(await phone.call('guest/pair', request))
  const { id } = value(await phone.call('notes/create', { body: '# Trip\n' }))
  const { link } = await phone.attach(id, 'view.gif', Buffer.from('GIF89a view'))
  await phone.append(id, `Größe ![](${link})`)
  return disk.copy().crash(() => false)
}

test('a pairing that is cut off at any point can be repeated, and its id never dials without its storage [V54]', async () => {
  const disk = new LyingDisk()
  const cuts: LyingDisk[] = []
  disk.fault = ({ verb }) => {
    if (verb === 'sync' || verb === 'syncDir' || verb === 'rename')
      cuts.push(...[true, false].map((survives) => disk.copy().crash(() => survives)))
    return null
  }
  const host = pairingHost()
  value(await start(disk, host).call('guest/pair', request))
  disk.fault = () => null
  const kinds = new Set<string>()
  for (const cut of cuts) {
    host.dialed.length = 0
    const phone = start(cut, host)
    const { kind } = await phone.call('guest/status', null)
    kinds.add(kind)
    if (kind === 'unpaired') value(await phone.call('guest/pair', request))
    value(await phone.call('notes/create', { body: 'First' }))
    const id = kind === 'unpaired' ? host.lastId() : '1'
    expect(host.dialed).toEqual([{ id, token: id.padStart(64, '0') }])
  }
  expect([...kinds]).toEqual(['unpaired', 'paired'])
})

test('a pairing on a full disk fails with a reason, and succeeds once there is space', async () => {
  const disk = new LyingDisk()
  const phone = start(disk)
  for (const capacity of [0, 1_000]) {
    disk.capacity = capacity
    expect(errorOf(await phone.call('guest/pair', request)).kind).toBe('disk')
    expect(await phone.call('guest/status', null)).toEqual({ kind: 'unpaired' })
  }
  disk.capacity = Number.POSITIVE_INFINITY
  value(await phone.call('guest/pair', request))
})

test('a phone that has notes is not paired again, and opens on a full disk [V17]', async () => {
  const disk = await diskWithUnsentNote()
  disk.capacity = 0
  const phone = start(disk)
  expect(errorOf(await phone.call('guest/pair', request)).kind).toBe('not-now')
  expect(await phone.call('notes/list', null)).toMatchObject([{ title: 'Trip' }])
})

test('the versions of a note are higher at each start [D3]', async () => {
  let disk = await diskWithUnsentNote()
  let highest = 0
  for (let starts = 0; starts < 3; starts++) {
    const phone = start(disk)
    const [{ id }] = await phone.call('notes/list', null)
    expect(value(await phone.call('notes/open', { id })).version).toBeGreaterThan(highest)
    await phone.append(id, '!')
    highest = value(await phone.call('notes/open', { id })).version
    disk = disk.copy().crash(() => false)
  }
})

const newer = Buffer.from('{"version":99}')
const garbage = Buffer.from('garbage')

test.each([
  ['guest.json', 'newer', Buffer.from('{"version":3}')],
  ['pairing.json', 'newer', newer],
  ['guest.json', 'damaged', garbage],
  ['pairing.json', 'damaged', garbage],
  ['guest.json', 'damaged', null],
  ['pairing.json', 'damaged', null],
  ['group-a/wal/', 'damaged', garbage],
  ['group-a/wal/', 'damaged', null],
])(
  'with %s %s, a phone does not start, changes nothing, and gives its unsent notes as files [V55]',
  async (path, kind, bytes) => {
    const disk = await diskWithUnsentNote()
    for (const name of disk.files().keys()) if (name.startsWith(path)) disk.tamper(name, bytes)
    const contents = () => [...disk.files()].map(([name, file]) => [name, file.toString('base64')])
    const before = contents()
    const phone = start(disk)
    expect(await phone.call('guest/status', null)).toMatchObject({
      kind: 'failed',
      error: { kind },
    })
    expect(errorOf(await phone.call('guest/pair', request)).kind).toBe('not-now')
    const files = await phone.unsent()
    const [, picture] = /^# Trip\nGröße !\[\]\((.*)\)$/.exec(files['Trip.md'])
    expect(files[picture]).toBe('GIF89a view')
    expect(await phone.call('guest/export', null)).toMatchObject({
      notes: 1,
      lacking: [],
      isPartial: true,
    })
    expect(contents()).toEqual(before)
  },
)

test('an attachment that the last run was adding is reported until that is dismissed', async () => {
  const disk = await diskWithUnsentNote()
  const before = start(disk)
  const [{ id: note }] = await before.call('notes/list', null)
  value(
    await before.call('files/add', {
      run: 'a',
      note,
      name: 'Straße.jpg',
      from: 0,
      bytes: 'AAAA',
      isLast: false,
    }),
  )
  const phone = start(disk.copy().crash(() => true))
  expect((await phone.call('status/get', null)).loss).toContain('Straße.jpg')
  await phone.call('status/dismiss', 'loss')
  expect((await phone.call('status/get', null)).loss).toBeNull()
})

test('a phone answers exactly the rows for guests, and none before it is paired', async () => {
  const phone = start(new LyingDisk())
  for (const { call } of operations) {
    if (call === undefined || call.name === 'status/alive') continue
    await expect(phone.call(call.name, null), call.name).rejects.toThrow(
      call.isForGuests ? 'No notes are open' : 'can’t be done on a phone',
    )
  }
  expect(await phone.call('status/alive', null)).toEqual({ install: 'phone', window: 'phone' })
  expect(await phone.unsent()).toBeNull()
})
