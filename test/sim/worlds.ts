import { runGuests } from './guests/run.ts'
import { runYearAndStory } from './household/run.ts'
import { runCopied } from './joining/copied.ts'
import { runJoining } from './joining/run.ts'
import { runReturning } from './returning/run.ts'
import { runSeed } from './run.ts'

/** The simulations that share one runner and one report. */
export const worlds = {
  copied: runCopied,
  group: runSeed,
  guests: runGuests,
  joining: runJoining,
  returning: runReturning,
  traveling: runYearAndStory,
} as const

export type WorldName = keyof typeof worlds
