/** `npm run sim -- mutants [--seeds N] [--only WORDS]`: plants each known bug in a private copy and checks that a test detects it. */
import { availableParallelism } from 'node:os'
import { mutants as all } from './mutants/list.ts'
import { type Mutant, plant } from './mutants/mutant.ts'
import { privateCopy } from './mutants/private-copy.ts'
import { seedsMax, tryMutant, trySeeds, tryTests, type Verdict } from './mutants/trial.ts'

/** Seeds that must find nothing before any mutant is planted. */
const controlSeeds = 20

interface Row extends Verdict {
  readonly mutant: Mutant
  readonly seconds: number
}

/** Exit code 0 when no bug survives. */
export async function mutants(options: ReadonlyMap<string, string>): Promise<number> {
  const seeds = Number(options.get('seeds') ?? seedsMax)
  const only = options.get('only') ?? ''
  const waiting = all.filter(({ name, file }) => `${name} ${file}`.includes(only))
  const rows: Row[] = []
  if (!(await isSound(waiting))) return 1
  const work = async (): Promise<void> => {
    const copy = privateCopy()
    try {
      for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
        const row = await attempt(copy.directory, next, seeds)
        rows.push(row)
        console.log(formatRow(row))
      }
    } finally {
      copy.remove()
    }
  }
  const started = performance.now()
  const workers = Number(options.get('workers') ?? availableParallelism())
  await Promise.all(Array.from({ length: workers }, work))
  const survivors = rows.filter(({ killedBy }) => killedBy === null)
  for (const { mutant } of survivors) console.log(`survives: ${mutant.name}`)
  const minutes = ((performance.now() - started) / 60_000).toFixed(1)
  console.log(`mutants: ${rows.length}, minutes: ${minutes}, survivors: ${survivors.length}`)
  return survivors.length === 0 && rows.length > 0 ? 0 : 1
}

/** Checks that the tests pass without a mutant, so that a detection is no false positive. */
async function isSound(chosen: readonly Mutant[]): Promise<boolean> {
  const copy = privateCopy()
  const files = [...new Set(chosen.flatMap(({ tests }) => tests ?? []))]
  try {
    const worlds = new Set(chosen.map(({ world = 'group' }) => world))
    const verdicts: Verdict[] = []
    for (const world of worlds) {
      verdicts.push(await trySeeds(copy.directory, controlSeeds, world))
    }
    // One by one, because all together take longer than the limit for a hanging test.
    for (const file of files) verdicts.push(await tryTests(copy.directory, [file]))
    const alarms = verdicts.flatMap(({ killedBy }) => killedBy ?? [])
    for (const alarm of alarms) console.log(`without any mutant: ${alarm}`)
    return alarms.length === 0
  } finally {
    copy.remove()
  }
}

async function attempt(directory: string, mutant: Mutant, seeds: number): Promise<Row> {
  const started = performance.now()
  const restore = plant(directory, mutant)
  try {
    const verdict = await tryMutant(directory, mutant, seeds)
    return { mutant, ...verdict, seconds: (performance.now() - started) / 1_000 }
  } finally {
    restore()
  }
}

function formatRow({ mutant, killedBy, seconds }: Row): string {
  const time = `${seconds.toFixed(0)} s`.padStart(6)
  return `${time}  ${mutant.name.padEnd(74)}  ${killedBy?.slice(0, 110) ?? 'SURVIVES'}`
}
