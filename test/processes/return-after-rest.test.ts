/** A device that has rested alone meets a released app again, whichever of them can dial. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import {
  HeadlessDevice,
  here,
  type StatusBody,
  startGroup,
  until,
} from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'
import { unassignedPort } from '../support/tcp-proxy.ts'

/** Longer than it takes to come to rest. */
const restMs = 6_000

test.for(['Laptop', 'Desktop'])(
  '[E19] a resting device and the previous release meet when only the %s knows the other’s address',
  async (dialer, context) => {
    const program = await releaseOrSkip(context, previousRelease)
    const group = await startGroup(['Laptop', 'Desktop'], here, { Desktop: program })
    const restarted = async ({ name, dataDir }: HeadlessDevice) => {
      const moved = name === dialer ? ['--peer-port', String(await unassignedPort())] : []
      return new HeadlessDevice(name, dataDir, moved)
    }
    for (const device of group.devices) await device.end('SIGTERM')
    const laptop = await restarted(group.device(0))
    const desktop = (await restarted(group.device(1))).use(program)
    onTestFinished(async () => {
      await Promise.all([laptop.end('SIGKILL'), desktop.end('SIGKILL')])
      await group.close()
    })
    const log = () => readFileSync(join(laptop.dataDir, 'logs/quire.log'), 'utf8')
    const earlier = log().length

    await laptop.start()
    const made = await laptop.call<{ id: string }>('POST', '/v1/notes?wait=0', { body: 'Alone' })
    await until('a campaign', () => log().slice(earlier).includes('became pre-candidate'))
    await wait(restMs)
    const lines = log().slice(earlier).split('\n')
    const attempts = lines.filter((line) => /election|MsgPreVote|cannot connect/.test(line))
    const withoutTimes = attempts.map((line) => line.slice(line.indexOf(' ')))
    expect(withoutTimes).toEqual([...new Set(withoutTimes)])

    await desktop.start()
    await until('the edit to be committed', async () => {
      return (await laptop.call<StatusBody>('GET', '/v1/status')).body.outbox.pending === 0
    })
    await until('the edit to arrive', async () => {
      return (await desktop.call('GET', `/v1/notes/${made.body.id}`)).body.body === 'Alone'
    })
  },
)
