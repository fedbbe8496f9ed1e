/** What would wait for a commit, with the other device off. Long timers stand still, so a test that waits for one hangs. */
import { Readable } from 'node:stream'
import { expect, onTestFinished, test } from 'vitest'
import { absenceMs } from '../../../src-main/core/cluster/majority-watch.ts'
import { waitHeader, waitMsDefault } from '../../../src-main/core/requests/wait.ts'
import { ApiClient, findRunningDevice } from '../../../src-main/entry/serve/api-client.ts'
import { publishChannel } from '../../../src-main/entry/serve/private-channel.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { Household, until, value } from '../../app/support/devices.ts'
import { rawZip } from '../../features/export/raw-zip.ts'
import { connectAssistant } from '../mcp/support.ts'
import { quire } from './support.ts'

/** The command's own wait, which is the shortest. */
const longMs = 3_000

class HoldingClock implements Clock {
  aheadMs = 0
  isHolding = false
  readonly held = new Set<{ readonly ms: number; call(): void }>()
  readonly now = systemClock.now
  readonly every = systemClock.every

  wall(): string {
    return new Date(Date.now() + this.aheadMs).toISOString()
  }

  after(ms: number, call: () => void): () => void {
    if (!this.isHolding || ms < longMs) return systemClock.after(ms, call)
    const timer = { ms, call }
    this.held.add(timer)
    return () => void this.held.delete(timer)
  }
}

async function alone() {
  const house = new Household()
  const clock = new HoldingClock()
  const dir = await house.newDir()
  const laptop = await house.start('Laptop', dir, { clock })
  const closeChannel = publishChannel(laptop, dir)
  onTestFinished(async () => {
    clock.isHolding = false
    await closeChannel()
    await house.close()
  })
  const desktop = await house.start('Desktop')
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  await house.stop(desktop)
  const { majority } = await laptop.member()
  await until('the peer is missed', () => majority.isMissing)
  clock.isHolding = true
  const passMinute = async () => {
    clock.aheadMs += absenceMs
    await until('the device is cut off', () => majority.isLongMissing)
  }
  const api = await until('the channel', () => findRunningDevice(dir))
  return { laptop, clock, dir, api, passMinute }
}

test('after a minute alone, the command and an assistant get their answer without a wait', async () => {
  const { dir, passMinute } = await alone()
  await passMinute()
  for (const args of [
    ['add', 'Shopping'],
    ['append', 'Shopping', 'Milk'],
    ['today', 'Called the bank'],
  ]) {
    const { code, stdout } = await quire(['--data-dir', dir, ...args, '--json'])
    expect([code, JSON.parse(stdout)]).toMatchObject([0, { committed: false }])
  }
  const assistant = await connectAssistant(dir, ['--write'])
  const { status } = await assistant.call('create_note', { text: 'From an assistant' })
  expect(status).toBe('Saved on this device. It will sync when the other devices are online.')
  await assistant.close()
  expect(await quire(['--data-dir', dir, 'mcp', '--undo'])).toMatchObject({ code: 0 })
})

test('the API waits by default, and with the header during the first minute', async () => {
  const { api, clock, passMinute } = await alone()
  const expectWait = async (client: ApiClient, ms: number, params: { wait?: number }) => {
    const writing = client.call('POST /v1/notes', params, { body: 'Waits' })
    const timer = await until('the wait', () => [...clock.held].find((each) => each.ms === ms))
    timer.call()
    expect(await writing).toMatchObject({ state: 'saved' })
  }
  await expectWait(api.waitingUnlessAlone(), 7_777, { wait: 7_777 })
  await passMinute()
  clock.held.clear()
  await expectWait(api, waitMsDefault, {})
  const confused = new ApiClient(api.address, { [waitHeader]: 'never' })
  await expect(confused.call('POST /v1/notes', {}, { body: 'No' })).rejects.toThrow('unless-alone')
})

test('an import with attachments waits for no commit, from the moment the peer is off', async () => {
  const { laptop } = await alone()
  const zip = rawZip([
    { name: 'Trip/Plan.md', data: '# Plan\n\n![[ticket.png]]\n' },
    { name: 'Trip/Packing.md', data: '# Packing\n\nSee [[Plan]].\n' },
    { name: 'Trip/ticket.png', data: 'Seat 12' },
  ])
  const importing = await laptop.transfer.importing()
  const report = value(
    await importing.upload(Readable.from([zip]), { source: 'Trip.zip', isConfirmed: true }),
  )
  expect(report.imported).toBe(2)
  expect(await laptop.files.list({ note: null, unused: null })).toHaveLength(1)
})
