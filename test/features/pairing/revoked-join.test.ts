import { afterEach, expect, test } from 'vitest'
import { DiskFailed } from '../../../src-main/storage/disk/disk.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'
import { FastClock } from '../../app/support/fast-clock.ts'
import { unassignedPort } from '../../support/tcp-proxy.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

/** Its joining gets no further than this disk lets it. */
class HoldingDisk extends NodeDisk {
  release: () => void = () => undefined
  error: Error | null = null
  isHolding = false
  readonly #free = new Promise<void>((resolve) => {
    this.release = resolve
  })

  override async makeDir(dir: string): Promise<void> {
    if (dir === 'joining' && this.error !== null) throw this.error
    if (dir === 'joining') {
      this.isHolding = true
      await this.#free
    }
    return super.makeDir(dir)
  }
}

async function scene() {
  const clock = new FastClock()
  // The joiner knows only this address, and the host does not hold the port while it is alone.
  const listen = { host: '127.0.0.1', port: await unassignedPort() }
  const host = await house.start('Laptop', undefined, { clock, listen })
  const dir = await house.newDir()
  const disk = new HoldingDisk(dir)
  const joiner = await house.start('NAS', dir, { disk })
  const { code, address } = value(await joiner.pairing.open())
  const add = () => host.pairing.add({ ref: null, address, code: code ?? '', bring: true })
  return { clock, host, disk, joiner, add }
}

const present = async (device: Awaited<ReturnType<typeof scene>>['host']) =>
  (await device.status()).members.filter(({ removed }) => !removed).map(({ name }) => name)

test('a joiner that is silent for two minutes is removed, and keeps its own group when it learns that', async () => {
  const { clock, host, disk, joiner, add } = await scene()
  const adding = add()
  await until('it is added', async () => (await present(host)).length === 2)
  await until('it has the invitation', () => disk.isHolding)
  clock.hurry(50)
  expect(errorOf(await adding)).toMatchObject({
    kind: 'not-now',
    message: expect.stringMatching('wasn’t added'),
  })
  clock.hurry(1)
  expect(await present(host)).toEqual(['Laptop'])
  await until('the port is closed', () => host.pairing.port === null)
  disk.release()
  const { id } = applied(await joiner.notes.create({ body: 'written since' }, wait))
  // Alone again the first device listens nowhere; with a third one it does.
  await house.pair(host, await house.start('Desktop'))
  await expect
    .poll(() => joiner.pairing.state(), { timeout: wait.ms })
    .toMatchObject({ detail: expect.stringContaining('canceled adding it') })
  expect(await present(joiner)).toEqual(['NAS'])
  expect(await textOf(joiner, id)).toBe('written since')
  expect((await joiner.status()).device.role).toBe('leader')
})

test('a device that cannot join reports it, and is removed at once', async () => {
  const { host, disk, joiner, add } = await scene()
  disk.error = new DiskFailed('full', 'joining', 'the disk accepted no more bytes')
  expect(errorOf(await add())).toMatchObject({
    kind: 'not-now',
    message: expect.stringMatching('wasn’t added'),
  })
  expect(await present(host)).toEqual(['Laptop'])
  await until('it has given up', async () => (await joiner.pairing.state()).state !== 'joining')
  expect(await joiner.pairing.state()).toMatchObject({
    state: 'failed',
    detail: expect.stringMatching('couldn’t join'),
  })
  applied(await joiner.notes.create({ body: 'it goes on' }, wait))
})

test('a device that is joining cannot add another', async () => {
  const { disk, joiner, add } = await scene()
  const third = value(await (await house.start('Desktop')).pairing.open())
  const adding = add()
  await until('it is joining', async () => (await joiner.pairing.state()).state === 'joining')
  const request = { ref: null, address: third.address, code: third.code ?? '', bring: true }
  expect(errorOf(await joiner.pairing.add(request)).message).toContain('is joining another group')
  disk.release()
  value(await adding)
})
