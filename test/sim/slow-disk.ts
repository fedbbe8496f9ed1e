import type { Call, Fault } from '../support/lying-disk.ts'
import type { Incarnation } from './agenda.ts'
import type { Dice } from './editing/dice.ts'
import type { Profile } from './profile.ts'
import type { Schedule } from './schedule.ts'

export interface Slowness {
  readonly schedule: Schedule
  readonly dice: Dice
  readonly profile: Profile
  readonly incarnation: Incarnation
  /** False once the world is healed. */
  injectsFaults(): boolean
  /** The power goes, at this very verb. */
  crash(): void
}

const reading: ReadonlySet<string> = new Set(['read', 'list'])
const million = 1_000_000

/** Delays a process's disk calls, and sometimes fails them. A call of a dead process never returns. */
export function slowness(options: Slowness): (call: Call) => Promise<Fault | null> {
  const { schedule, dice, profile, incarnation } = options
  return (call) =>
    new Promise((resolve) => {
      if (!incarnation.isAlive) return
      const isChange = !reading.has(call.verb)
      if (isChange && options.injectsFaults() && dice.below(million) < profile.crashAtVerb) {
        return options.crash()
      }
      const mayFail = options.injectsFaults() && call.verb !== 'list'
      const fault = mayFail ? faultOf(call, dice, profile) : null
      schedule.after(latency(call, dice, profile), call.verb, incarnation, () => resolve(fault))
    })
}

function faultOf({ verb }: Call, dice: Dice, profile: Profile): Fault | null {
  if (dice.below(million) < profile.brokenVerb) return { kind: 'fail', failure: 'broken' }
  if (verb === 'write' && dice.chance(profile.shortWritePercent)) {
    return { kind: 'short', bytes: 1 + dice.below(300) }
  }
  return null
}

/** Most calls are quick; a few take up to the maximum. */
function latency({ verb }: Call, dice: Dice, profile: Profile): number {
  const isSync = verb === 'sync' || verb === 'syncDir'
  const max = isSync ? profile.syncMsMax * 1_000 : profile.verbUsMax
  return 1 + dice.below(dice.chance(10) ? max : Math.ceil(max / 8))
}
