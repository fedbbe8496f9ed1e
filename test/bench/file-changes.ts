/**
 * The processor time of the attachments module alone for 200 and 2,000 offline changes, on a disk in memory. A busy machine hardly
 * changes it. `alone --part files` measures the same on a real device.
 */
import { fileOf, World } from '../core/attachments/carried/world.ts'
import { rounded } from './editing/stats.ts'

/** In this order, so that the changes of each kind wait on top of the earlier ones. */
const actions = {
  trash: () => ({ kind: 'trash' }),
  restore: () => ({ kind: 'restore' }),
  rename: (path: string) => ({ kind: 'rename', to: `Old/${path}` }),
}

export async function benchFileChanges(print: (line: object) => void): Promise<void> {
  await changeAll(200) // The compiler warms up.
  const few = await changeAll(200)
  const many = await changeAll(2_000)
  for (const action of Object.keys(actions)) {
    const times = rounded(many[action] / few[action])
    print({ action, fewCpuMs: few[action], manyCpuMs: many[action], times, goal: 12 })
  }
}

async function changeAll(count: number): Promise<Record<string, number>> {
  const world = await World.of(1)
  const [device] = world.devices
  const paths = Array.from({ length: count }, (_, n) => `scan-${n}.png`)
  for (const path of paths) world.add(fileOf(path, path))
  device.catchUpBy = 'snapshot'
  device.catchUp()
  const cpuMs: Record<string, number> = {}
  for (const [name, actionFor] of Object.entries(actions)) {
    const before = process.cpuUsage()
    for (const path of paths) {
      const outcome = await world.finish(
        device.attachments.changes.request(path, actionFor(path), { ms: 0 }),
      )
      if (outcome.value?.state !== 'saved') throw new Error(`${name} of ${path} was not queued`)
    }
    const { user, system } = process.cpuUsage(before)
    cpuMs[name] = rounded((user + system) / 1_000)
  }
  return cpuMs
}
