/** `npm run sim -- alone --runs N [--seed N] [--part story|reunion] [--calm] [--plan JSON] [--trace]`: devices that write without their group. */
import { calm, drawPlan } from './alone/reunion/plan.ts'
import { playReunion } from './alone/reunion/run.ts'
import { playTwice } from './alone/run.ts'
import { playSeeds } from './play-seeds.ts'

export async function alone(options: ReadonlyMap<string, string>): Promise<number> {
  const given = { ...(options.has('calm') && calm), ...JSON.parse(options.get('plan') ?? '{}') }
  const parts = {
    story: playTwice,
    reunion: (seed, trace) => playReunion(seed, trace, drawPlan(seed, given)),
  }
  const names = Object.keys(parts)
  const chosen = names.filter((name) => name === (options.get('part') ?? name))
  if (chosen.length === 0) {
    console.error(`--part takes one of: ${names.join(', ')}`)
    return 2
  }
  let exitCode = 0
  for (const name of chosen)
    exitCode = Math.max(exitCode, await playSeeds(`alone --part ${name}`, parts[name], options))
  return exitCode
}
