import { sweepPartCount } from './table.ts'

/** What `npm run test:sweep` runs with these arguments. `next` is null if the stored number stays. */
export function choosePart(
  args: readonly string[],
  stored: string,
  count = sweepPartCount,
): { part: number | 'all'; next: number | null } {
  const isPart = (text: string) => /^[1-9]\d*$/.test(text) && Number(text) <= count
  const given = args.join(' ')
  if (given === 'all') return { part: 'all', next: null }
  if (isPart(given)) return { part: Number(given), next: null }
  if (given !== '')
    throw new Error(`The sweep takes “all” or a part from 1 to ${count}, not “${given}”.`)
  // The sweep may have had more parts when the number was stored.
  const part = isPart(stored.trim()) ? Number(stored) : 1
  return { part, next: (part % count) + 1 }
}
