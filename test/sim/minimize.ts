/** `npm run sim -- --seed N --minimise`: removes faults from a failing seed one by one, as long as it still fails. */
import { type Profile, quietProfile } from './profile.ts'
import { profileOf, runSeed } from './run.ts'

/** Returns the invariant that a run violates, or null. */
export type Breaks = (profile: Profile) => Promise<string | null>

/** Runs of one minimization; each takes a fraction of a second. */
export const runsMax = 200
/** A run is not made shorter than this. */
const faultMsMin = 100

/** The profile with the fewest faults that still violates the same invariant; null if the given one violates none. */
export async function minimized(given: Profile, breaks: Breaks): Promise<Profile | null> {
  const rule = await breaks(given)
  if (rule === null) return null
  let profile = given
  let runs = 0
  const isStill = async (candidate: Profile): Promise<boolean> =>
    ++runs <= runsMax && (await breaks(candidate)) === rule
  for (let before: Profile | null = null; before !== profile;) {
    before = profile
    for (const kinder of kinderThan(profile)) {
      const candidate = { ...profile, ...kinder }
      if (await isStill(candidate)) profile = candidate
    }
    const troubleMs = Math.floor(profile.troubleMs / 2)
    if (troubleMs >= faultMsMin && (await isStill({ ...profile, troubleMs }))) {
      profile = { ...profile, troubleMs }
    }
  }
  return profile
}

/** The profiles with one fault fewer. */
function kinderThan(profile: Profile): Partial<Profile>[] {
  const fixedKeys: ReadonlySet<string> = new Set(['kind', 'founders', 'troubleMs'])
  const fields = Object.keys(quietProfile) as (keyof Profile)[]
  return fields
    .filter((field) => !fixedKeys.has(field) && profile[field] !== quietProfile[field])
    .map((field) => ({ [field]: quietProfile[field] }))
}

/** The fields in which a profile differs from the fault-free one. */
export function faultsOf(profile: Profile): Partial<Profile> {
  const fields = Object.entries(profile) as [keyof Profile, unknown][]
  return Object.fromEntries(fields.filter(([field, value]) => value !== quietProfile[field]))
}

export async function minimizeSeed(seed: number): Promise<string> {
  const breaks: Breaks = async (profile) => {
    const { violations } = await runSeed(seed, undefined, profile)
    return violations[0]?.split(':')[0] ?? null
  }
  const profile = await minimized(profileOf(seed), breaks)
  if (profile === null) return `seed ${seed} breaks no rule`
  const { violations, events } = await runSeed(seed, undefined, profile)
  const again = `npm run sim -- --seed ${seed} --trace --profile '${JSON.stringify(faultsOf(profile))}'`
  return `seed ${seed}, ${events} events: ${violations[0]}\n${again}`
}
