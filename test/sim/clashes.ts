/** `npm run sim -- clashes --runs N [--seed N] [--without A,B] …`: links among three names. README.md has the options. */
import { drawPlan, type Feature, features, type Plan } from './clashes/plan.ts'
import { describeOutcome, minimize, playClashes } from './clashes/run.ts'
import { firstSeed } from './group.ts'

const listOf = (option: string | undefined) => option?.split(',') ?? []

/** Exit code 0 when nothing went wrong. */
export async function clashes(options: ReadonlyMap<string, string>): Promise<number> {
  const named = [...listOf(options.get('without')), ...listOf(options.get('only'))]
  const unknown = named.find((name) => name !== 'none' && !features.includes(name as Feature))
  if (unknown !== undefined) {
    console.error(`There is no "${unknown}" to switch. There are: ${features.join(', ')}.`)
    return 2
  }
  const runs = Number(options.get('runs') ?? (options.has('seed') ? 1 : 30))
  const first = firstSeed(options, Date.now())
  console.log(`clashes: first seed: ${first}`)
  const totals: Record<string, number> = {}
  const seedsByFault: Record<string, number[]> = {}
  let failed = 0
  for (let seed = first; seed < first + runs; seed++) {
    const { faults, counts } = await playAndPrint(seed, options)
    for (const [what, count] of Object.entries(counts)) totals[what] = (totals[what] ?? 0) + count
    for (const kind of new Set(faults.map((fault) => fault.kind)))
      seedsByFault[kind] = [...(seedsByFault[kind] ?? []), seed]
    if (faults.length > 0) failed++
    if (counts['only reported'] > 0) console.log(`seed ${seed}: a link is only reported`)
  }
  for (const [kind, seeds] of Object.entries(seedsByFault))
    console.log(`${kind}: ${seeds.length} of ${runs} seeds (${seeds.join(' ')})`)
  for (const what of ['only reported', 'reported for Trash']) {
    const share = ((100 * totals[what]) / Math.max(1, totals.links)).toFixed(1)
    console.log(`${what}: ${totals[what]} of ${totals.links} links (${share} %)`)
  }
  console.log(JSON.stringify({ runs, failed, ...totals }))
  return failed === 0 ? 0 : 1
}

async function playAndPrint(seed: number, options: ReadonlyMap<string, string>) {
  const plan = drawPlan(seed, givenPlan(options))
  const outcome = await playClashes(seed, plan, options.has('trace') ? console.log : undefined)
  const kinds = [...new Set(outcome.faults.map(({ kind }) => kind))]
  if (kinds.length === 0 && !options.has('tell')) return outcome
  console.log(`seed ${seed}: ${kinds.join(', ') || 'no fault'}`)
  if (options.has('minimise') && kinds.length > 0) {
    const wanted = kinds.find((kind) => kind.includes(options.get('minimise'))) ?? kinds[0]
    const least = await minimize(seed, plan, wanted)
    console.log(`  with --skip ${least.skip.toSorted((one, other) => one - other)}`)
    console.log(describeOutcome(await playClashes(seed, least)))
  } else if (!options.has('brief')) console.log(describeOutcome(outcome))
  return outcome
}

function givenPlan(options: ReadonlyMap<string, string>): Partial<Plan> {
  const isLeftOut = (feature: Feature) =>
    listOf(options.get('without')).includes(feature) ||
    (options.has('only') && !listOf(options.get('only')).includes(feature))
  return {
    ...(options.has('devices') && { devices: Number(options.get('devices')) }),
    ...(options.has('steps') && { steps: Number(options.get('steps')) }),
    without: features.filter(isLeftOut),
    skip: listOf(options.get('skip')).map(Number),
    isStrict: options.has('strict'),
  }
}
