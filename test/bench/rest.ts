/** A group of three in which nobody writes and no window is open: what each device costs, all its threads counted. */
import { setTimeout as wait } from 'node:timers/promises'
import { startGroup } from '../support/headless-device.ts'
import { builds, forEachOf, inTurns } from './speed/turns.ts'
import { meter } from './speed/usage.ts'

const settlingMs = 20_000
const turnMs = 10_000
const names = ['Laptop', 'Desktop', 'NAS']

export async function benchRest(print: (line: object) => void): Promise<void> {
  const groups = await forEachOf(builds(), (build) => startGroup(names, build))
  try {
    await wait(settlingMs)
    const medians = await inTurns(groups, async ({ devices }) => {
      const used = meter(devices.map(({ pid }) => pid))
      await wait(turnMs)
      const { seconds, cpuMs, wakeUps } = used()
      const perSecond = (sum: number) => sum / seconds / names.length
      return { percentOfACore: perSecond(cpuMs) / 10, wakeUpsPerSecond: perSecond(wakeUps) }
    })
    print(medians)
  } finally {
    await forEachOf(groups, ({ close }) => close())
  }
}
