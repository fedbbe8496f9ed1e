/** Plays one seed, and puts a failure into words. */
import { Cast } from './cast.ts'
import type { Fault } from './judge.ts'
import { drawPlan, type Plan } from './plan.ts'
import { Story } from './story.ts'
import { ClashWorld } from './world.ts'

export interface Outcome {
  readonly told: readonly string[]
  readonly faults: readonly Fault[]
  readonly counts: Record<string, number>
}

export async function playClashes(
  seed: number,
  plan: Plan = drawPlan(seed),
  trace?: (line: string) => void,
): Promise<Outcome> {
  const world = new ClashWorld(seed, trace)
  const story = new Story(seed, plan)
  const { judge, told } = story
  await world
    .withMirrors(async () => story.play(await Cast.begin(world, plan.devices)))
    .catch((error) => judge.accuse('stuck', '', error.stack))
  return { told, faults: judge.faults, counts: { ...judge.counts, ...story.counts } }
}

/** Leaves out every step without which the first kind of fault still happens. */
export async function minimize(seed: number, plan: Plan, kind: Fault['kind']): Promise<Plan> {
  let least = plan
  for (let number = plan.steps; number > 0; number--) {
    if (least.skip.includes(number)) continue
    const shorter = { ...least, skip: [number, ...least.skip] }
    const { faults } = await playClashes(seed, shorter)
    if (faults.some((fault) => fault.kind === kind)) least = shorter
  }
  return least
}

export function describeOutcome({ told, faults }: Outcome): string {
  const lines = [...told, ...faults.map(({ kind, text }) => `FAULT ${kind}: ${text}`)]
  return lines.map((line) => `  ${line}`).join('\n')
}
