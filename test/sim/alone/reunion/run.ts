/** Two devices write in the same notes while they are apart, and then meet. Throws with all that went wrong. */
import { Dice } from '../../editing/dice.ts'
import { Desk } from '../desk.ts'
import { writeApart } from './apart.ts'
import { type Judge, judgesOf } from './judge.ts'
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
  const judgesOfNotes = notes.map(judgesOf)

  const meetings = new Meetings(world)
  const wrongScreens = new Map<string, string>()
  world.afterStep = async () => {
    await checkScreens(world, judgesOfNotes, wrongScreens)
    meetings.strikeWhatIsDue()
  }
  const faults: string[] = []
  try {
    await meetings.play(notes.map(({ id }) => id))
    for (const judges of judgesOfNotes) {
      const [{ note, inputs }] = judges
      const found = [await faultsAtTheEnd(world, judges), wrongScreens.get(note.id) ?? []].flat()
      if (found.length > 0) faults.push(...found, `  of ${inputs}`)
    }
  } catch (error) {
    faults.push(...wrongScreens.values(), `no end: ${trace ? error.stack : error.message}`)
  }
  if (faults.length > 0) throw new Error([JSON.stringify(plan), ...faults].join('\n  '))
  return {
    ...world.counts,
    [plan.cast]: 1,
    [plan.backlog]: 1,
    conflicts: judgesOfNotes.filter(([{ hasConflict }]) => hasConflict).length,
    'proposed-at-the-cut': judgesOfNotes.filter(({ length }) => length > 1).length,
    versions: notes.flatMap(({ sides }) => sides.flatMap(({ versions }) => versions)).length,
  }
}

/** Those of the first computer that has any, by the judge that finds the fewest. The phone has the same state as its host by now. */
async function faultsAtTheEnd(world: ReunionWorld, judges: readonly Judge[]): Promise<string[]> {
  for (const role of world.survivors.filter((each) => each !== 'phone')) {
    let faults = await faultsOn(world, role, judges[0])
    for (const judge of judges.slice(1)) {
      const found = faults.length > 0 ? await faultsOn(world, role, judge) : faults
      if (found.length < faults.length) faults = found
    }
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
