import { afterEach, expect, test } from 'vitest'
import { codeCheck } from '../../src-main/network/identity/code-check.ts'
import { newCredential } from '../../src-main/network/identity/credential.ts'
import { pairWith } from '../../src-main/network/identity/pair-with.ts'
import { pairingDialer } from '../../src-main/network/transport/pairing-link.ts'
import { tlsChannel } from '../../src-main/network/transport/tls-channel.ts'
import type { HostDisk } from '../../src-main/storage/disk/disk.ts'
import { DiskFailed, type DiskFailure } from '../../src-main/storage/disk/disk.ts'
import { NodeDisk } from '../../src-main/storage/host/node-disk.ts'
import { systemClock } from '../../src-main/storage/host/system-clock.ts'
import { systemRandom } from '../../src-main/storage/host/system-random.ts'
import type { Clock } from '../../src-shared/basics/clock.ts'
import { newClusterId } from '../../src-shared/basics/ids.ts'
import { applied, errorOf, Household, textOf, until, value, wait } from './support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const now = { ms: 0 }

/** The real disk, until a test says that it fails. */
class SickDisk implements HostDisk {
  readonly #disk: NodeDisk
  sickness: DiskFailure | null = null

  constructor(root: string) {
    this.#disk = new NodeDisk(root)
  }

  read: HostDisk['read'] = (...request) => this.#disk.read(...request)
  names: HostDisk['names'] = (...request) => this.#disk.names(...request)
  list: HostDisk['list'] = (...request) => this.#disk.list(...request)
  close: HostDisk['close'] = () => this.#disk.close()
  write: HostDisk['write'] = (...request) =>
    this.#well(request[0], () => this.#disk.write(...request))
  sync: HostDisk['sync'] = (...request) =>
    this.#synced(request[0], () => this.#disk.sync(...request))
  rename: HostDisk['rename'] = (...request) =>
    this.#well(request[0], () => this.#disk.rename(...request))
  truncate: HostDisk['truncate'] = (...request) =>
    this.#well(request[0], () => this.#disk.truncate(...request))
  remove: HostDisk['remove'] = (...request) => this.#disk.remove(...request)
  makeDir: HostDisk['makeDir'] = (...request) =>
    this.#well(request[0], () => this.#disk.makeDir(...request))
  syncDir: HostDisk['syncDir'] = (...request) =>
    this.#synced(request[0], () => this.#disk.syncDir(...request))

  async #well<T>(name: string, work: () => Promise<T>): Promise<T> {
    if (this.sickness !== null) throw new DiskFailed(this.sickness, name, 'the test says so')
    return work()
  }

  /** A disk that is full still keeps what it took. */
  async #synced<T>(name: string, work: () => Promise<T>): Promise<T> {
    return this.sickness === 'full' ? work() : this.#well(name, work)
  }
}

test('a full disk is reported, nothing is acknowledged, and writing resumes when there is space', async () => {
  const dir = await house.newDir()
  const disk = new SickDisk(dir)
  const device = await house.start('Laptop', dir, { disk })
  const { id } = applied(await device.notes.create({ body: 'before' }, wait))
  disk.sickness = 'full'
  const edit = { body: 'while it was full', baseRev: null }
  expect(errorOf(await device.notes.putText(id, edit, wait))).toMatchObject({ kind: 'stopped' })
  const full = await device.status()
  expect(full.trouble).toContain('The disk is full')
  expect(full.sentence).toBe(full.trouble)
  expect(errorOf(await device.notes.create({ body: 'no' }, wait))).toMatchObject({
    kind: 'stopped',
  })
  disk.sickness = null
  await until('it goes on', async () => (await device.status()).trouble === null)
  await until('what was typed arrived', async () => (await textOf(device, id)) === edit.body)
})

test('a failed fsync permanently stops this device with a reason, and the others continue', async () => {
  const dir = await house.newDir()
  const disk = new SickDisk(dir)
  const sick = await house.start('Sick', dir, { disk })
  const b = await house.start('B')
  await house.pair(sick, b)
  await house.settled([sick, b])
  const c = await house.start('C')
  await house.pair(sick, c)
  await house.settled([sick, b, c])
  const { id } = applied(await sick.notes.create({ body: 'safe' }, wait))
  await until('all have it', async () => (await textOf(b, id)) === 'safe' && textOf(c, id))
  disk.sickness = 'broken'
  await sick.notes.putText(id, { body: 'lost', baseRev: null }, wait)
  const { trouble } = await until('it stopped', async () => {
    const status = await sick.status()
    return status.trouble === null ? null : status
  })
  expect(trouble).toContain('The disk failed')
  disk.sickness = null
  expect(errorOf(await sick.notes.putText(id, { body: 'no', baseRev: null }, now))).toMatchObject({
    kind: 'stopped',
  })
  expect(value(await sick.notes.read(id, { linearizable: false })).body).toBe('safe')
  applied(await b.notes.putText(id, { body: 'without it', baseRev: null }, wait))
  await until('C has it', async () => (await textOf(c, id)) === 'without it')
})

/** Everything that waits for time waits a fortieth of it. */
const hasty: Clock = {
  ...systemClock,
  // Only the long waits: a handshake keeps the time that it needs on a busy machine.
  after: (ms, call) => systemClock.after(ms >= 30_000 ? ms / 40 : ms, call),
}

test('joining an unreachable group can be canceled without losing data', async () => {
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir, { clock: hasty })
  const { id } = applied(await device.notes.create({ body: 'mine' }, wait))
  const before = device.id
  const { code, address } = value(await device.pairing.open())
  const credential = newCredential(systemRandom)
  const channel = tlsChannel(systemClock, credential)
  const paired = value(
    await pairWith({
      address: address ?? '',
      code: code ?? '',
      pin: credential.pin,
      dial: pairingDialer(channel, systemClock),
      check: codeCheck(systemRandom),
      clock: systemClock,
    }),
  )
  const host = { id: '99', name: 'Nowhere', bring: true }
  value(await paired.confirm(host))
  const nobody = {
    id: '99',
    name: 'Nowhere',
    addresses: ['127.0.0.1:9'],
    pin: credential.pin,
    addedAt: 1,
    removedAt: null,
    removedBy: null,
  }
  const invitation = {
    clusterId: newClusterId(systemRandom),
    id: paired.joiner.id,
    members: [nobody],
    bring: true,
    parent: null,
  }
  const completing = paired.complete(invitation)
  applied(await device.notes.putText(id, { body: 'mine, still', baseRev: null }, wait))
  expect(errorOf(await completing)).toMatchObject({ kind: 'failed' })
  expect(device.id).toBe(before)
  // It goes on asking, and works on in its old group, until somebody gives that up.
  expect((await device.pairing.state()).state).toBe('joining')
  expect(await textOf(device, id)).toBe('mine, still')
  await device.pairing.close()
  const host2 = await house.start('Host')
  await house.pair(host2, device, true)
  await until('it came along', async () => (await textOf(host2, id)) === 'mine, still')
})

test('text typed while the pairing code is shown is carried into the group', async () => {
  const a = await house.start('A')
  const b = await house.start('B')
  const { id } = applied(await b.notes.create({}, wait))
  const { code, address } = value(await b.pairing.open())
  const request = { ref: null, address, code: code ?? '', bring: false }
  let typed: Promise<unknown> = Promise.resolve()
  b.subscribe((event) => {
    if (event.name !== 'pairing' || event.event.state !== 'joining') return
    typed = b.notes.putText(id, { body: 'quick', baseRev: null }, now).then(value)
  })
  const { deviceId } = value(await a.pairing.add(request))
  await typed
  await until('joined', () => b.id === deviceId)
  await until('A has it', async () => (await textOf(a, id)) === 'quick')
})
