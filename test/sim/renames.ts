/** `npm run sim -- renames --runs N [--seed N] …`: everything that named a thing still means it. README.md has the options. */
import { firstSeed } from './group.ts'
import { describeOutcome, playRenames, stepCount } from './renames/story.ts'

/** Exit code 0 when nothing went wrong. */
export async function renames(options: ReadonlyMap<string, string>): Promise<number> {
  const runs = Number(options.get('runs') ?? (options.has('seed') ? 1 : 30))
  const first = firstSeed(options, Date.now())
  console.log(`renames: first seed: ${first}`)
  const totals: Record<string, number> = {}
  const seedsByFault = new Map<string, number[]>()
  let failed = 0
  for (let seed = first; seed < first + runs; seed++) {
    const { faults, counts } = await playAndPrint(seed, options)
    for (const [what, count] of Object.entries(counts)) totals[what] = (totals[what] ?? 0) + count
    for (const kind of new Set(faults.map((fault) => fault.kind)))
      seedsByFault.getOrInsert(kind, []).push(seed)
    if (faults.length > 0) failed++
  }
  for (const [kind, seeds] of seedsByFault)
    console.log(`${kind}: ${seeds.length} of ${runs} seeds (${seeds.join(' ')})`)
  console.log(JSON.stringify({ runs, failed, ...totals }))
  return failed === 0 ? 0 : 1
}

async function playAndPrint(seed: number, options: ReadonlyMap<string, string>) {
  let skip = options.get('skip')?.split(',').map(Number) ?? []
  const outcome = await playRenames(seed, skip, options.has('trace') ? console.log : undefined)
  const [fault] = outcome.faults
  if (fault === undefined && !options.has('tell')) return outcome
  let shortest = outcome
  for (let number = stepCount; number > 0 && fault && options.has('minimise'); number--) {
    const shorter = await playRenames(seed, [number, ...skip])
    if (shorter.faults[0]?.kind !== fault.kind) continue
    skip = [number, ...skip]
    shortest = shorter
  }
  console.log(`seed ${seed}${skip.length > 0 ? ` --skip ${skip}` : ''}: ${fault?.kind ?? 'sound'}`)
  if (!options.has('brief')) console.log(describeOutcome(shortest))
  return outcome
}
