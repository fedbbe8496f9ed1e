import { withCommand } from '../../seeds.ts'
import { drawPlan, type Plan } from './plan.ts'
import { playReunion } from './run.ts'

/** Plays a seed in a test. `given` replaces parts of its plan. */
export function play(seed: number, given: Partial<Plan> = {}): Promise<Record<string, number>> {
  const args = `alone --part reunion --seed ${seed} --runs 1 --plan '${JSON.stringify(given)}'`
  return withCommand(args, () => playReunion(seed, undefined, drawPlan(seed, given)))
}
