import { firstSeed } from './group.ts'

/** Plays one seed, and throws if something goes wrong. Resolves to counts of what happened. */
type Play = (seed: number, trace?: (line: string) => void) => Promise<Record<string, number>>

/** Exit code 0 when nothing went wrong. */
export async function playSeeds(
  name: string,
  play: Play,
  options: ReadonlyMap<string, string>,
): Promise<number> {
  const runs = Number(options.get('runs') ?? (options.has('trace') ? 1 : 200))
  const first = firstSeed(options, Date.now())
  console.log(`${name}: first seed: ${first}`)
  const totals: Record<string, number> = {}
  let failed = 0
  for (let seed = first; seed < first + runs; seed++) {
    try {
      const counts = await play(seed, options.has('trace') ? console.log : undefined)
      for (const [what, count] of Object.entries(counts)) totals[what] = (totals[what] ?? 0) + count
    } catch (error) {
      failed++
      console.log(`seed ${seed}: ${options.has('trace') ? error.stack : error.message}`)
    }
  }
  console.log(JSON.stringify({ runs, failed, ...totals }))
  return failed === 0 ? 0 : 1
}
