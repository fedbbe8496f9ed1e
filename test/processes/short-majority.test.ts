/** [E17] Two of three voters are nearly always off. The one that stays away runs the previous release. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { hoursFile } from '../../src-main/core/cluster/uptime.ts'
import { create, get, send } from '../features/upgrade/observe.ts'
import {
  type HeadlessDevice,
  here,
  leaderOf,
  startGroup,
  until,
} from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

const pastHours = 72

/** Rewrites the uptime record of a stopped device, as if three days had passed since it met the others. */
function age({ dataDir }: HeadlessDevice, { wasOn }: { readonly wasOn: boolean }): void {
  const path = join(dataDir, hoursFile.path)
  const record = JSON.parse(readFileSync(path, 'utf8'))
  const then = record.since - pastHours
  const on = Array.from({ length: wasOn ? pastHours : 1 }, (_, hour) => then + hour)
  const heard = Object.fromEntries(Object.keys(record.heard).map((id) => [id, then]))
  writeFileSync(path, JSON.stringify({ ...record, began: then, since: then, on, heard }))
}

async function votersOn(device: HeadlessDevice): Promise<string> {
  const { members } = await get(device, '/v1/status')
  const voters = members.filter(({ role }) => role === 'voter')
  return voters
    .map(({ name }) => name)
    .sort()
    .join()
}

test.for(['this build', 'the previous release'])(
  'a voter on %s that turns up and leads lets the two daily machines vote',
  async (visitorRuns, context) => {
    const released = await releaseOrSkip(context, previousRelease)
    const programs = {
      Attic: released,
      ...(visitorRuns === 'the previous release' && { Visitor: released }),
    }
    const group = await startGroup(['Work', 'Visitor', 'Attic', 'Home'], here, programs)
    onTestFinished(group.close)
    const [work, visitor, attic, home] = group.devices
    await until('three voters', async () => (await votersOn(home)) === 'Attic,Visitor,Work')
    for (const device of [home, attic, visitor, work]) await device.end('SIGTERM')
    for (const device of [work, home]) age(device, { wasOn: true })
    age(visitor, { wasOn: false })

    await Promise.all([work.start(), visitor.start()])
    if ((await leaderOf([work, visitor])) !== visitor)
      await send(work, 'POST', '/v1/leader', { deviceId: visitor.deviceId })
    await home.start()
    await until('the swap', async () => (await votersOn(home)) === 'Home,Visitor,Work')
    // An edit commits only after the entry that ends the joint configuration.
    await create(home, { body: 'Tea' }, '?wait=60000')
    await visitor.end('SIGKILL')

    const written = await home.call('POST', '/v1/notes?wait=60000', { body: 'Milk' })
    expect(written.status).toBe(201)
    await attic.start()
    await until('the old release to catch up', async () => {
      const { device, notes } = await get(attic, '/v1/status')
      return device.role === 'learner' && notes.total === 2
    })
  },
)
