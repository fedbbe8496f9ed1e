/** Two devices write in the same notes while they are apart, and then meet. Throws with all that went wrong. */
import { Dice } from '../../editing/dice.ts'
import { Desk } from '../desk.ts'
import { writeApart } from './apart.ts'
import { Judge } from './judge.ts'
import { Meetings } from './meetings.ts'
import { drawPlan, type Plan, type Role } from './plan.ts'
import { checkScreens } from './screens.ts'
import { drawTexts } from './texts.ts'
import { ReunionWorld } from './world.ts'

/** Versions may follow the last text. They get this many pauses before one counts as lost. */
const historyTriesMax = 4
const historyPauseMs = 5_000
/** The texts have dice of their own, so that they stay the same if a part of the plan is given. */
const textSeedOffset = 2 ** 30

/** Resolves to counts of what happened. */
export async function playReunion(
  seed: number,
  trace?: (line: string) => void,
  plan: Plan = drawPlan(seed),
): Promise<Record<string, number>> {
  trace?.(JSON.stringify(plan))
  const world = new ReunionWorld(seed, plan, trace)
  await world.assemble()
  const notes = await writeApart(world, drawTexts(new Dice(seed + textSeedOffset), plan.backlog))
  const judges = notes.map((note) => new Judge(note))

  const meetings = new Meetings(world)
  const wrongScreens = new Map<Judge, string>()
  world.afterStep = async () => {
    await checkScreens(world, judges, wrongScreens)
    meetings.strikeWhatIsDue()
  }
  const faults: string[] = []
  try {
    await meetings.play(notes.map(({ id }) => id))
    for (const judge of judges) {
      const found = [...(await faultsAtTheEnd(world, judge)), wrongScreens.get(judge) ?? []].flat()
      if (found.length > 0) faults.push(...found, `  of ${judge.inputs}`)
    }
  } catch (error) {
    faults.push(...wrongScreens.values(), `no end: ${trace ? error.stack : error.message}`)
  }
  if (faults.length > 0) throw new Error([JSON.stringify(plan), ...faults].join('\n  '))
  return {
    ...world.counts,
    [plan.cast]: 1,
    [plan.backlog]: 1,
    conflicts: judges.filter(({ hasConflict }) => hasConflict).length,
    versions: notes.flatMap(({ sides }) => sides.flatMap(({ versions }) => versions)).length,
  }
}

/** Those of the first computer that has any. The phone has the same state as its host by now. */
async function faultsAtTheEnd(world: ReunionWorld, judge: Judge): Promise<string[]> {
  for (const role of world.survivors.filter((each) => each !== 'phone')) {
    const faults = await faultsOn(world, role, judge)
    if (faults.length > 0) return faults.map((fault) => `${fault} (on the ${role})`)
  }
  return []
}

async function faultsOn(world: ReunionWorld, role: Role, judge: Judge): Promise<string[]> {
  const desk = new Desk(world, world.machineOf(role))
  const { id } = judge.note
  let inHistory: string | null
  for (let tries = 1; ; tries++) {
    inHistory = judge.faultInHistory(await desk.versionsOf(id, false), world.lost)
    if (inHistory === null || tries === historyTriesMax) break
    await world.run(historyPauseMs)
  }
  const reviews = await desk.call('notes/reviews', { id })
  const inResult = judge.faultInResult(await desk.textOf(id), reviews, world.lost)
  return [inResult, inHistory].filter((fault) => fault !== null)
}
