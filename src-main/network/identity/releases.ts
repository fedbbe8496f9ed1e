/** Which releases this one syncs with [N19]. */

/** A device or a phone of an earlier release is refused until it is updated. */
export const oldestRelease = '0.8.0'

/** The newest command format that 0.8.0 reads. No earlier release reads it. */
const formatOfOldestRelease = 6

export function isTooOld(version: string): boolean {
  return isOlderVersion(version, oldestRelease)
}

/** Compares numbers, so 0.10.0 is later than 0.8.0. A part that is missing or is no number counts as 0. */
export function isOlderVersion(version: string, than: string): boolean {
  const numbers = numbersOf(version)
  const differences = numbersOf(than).map((number, at) => (numbers[at] ?? 0) - number)
  return (differences.find((difference) => difference !== 0) ?? 0) < 0
}

function numbersOf(version: string): readonly number[] {
  return version.split('.').map((part) => Number.parseInt(part, 10) || 0)
}

/** What a device says in a pairing, or a phone in its greeting. Neither names its version before 0.9.0. */
interface Introduction {
  readonly version?: string | undefined
  /** Every device since 0.8.0 sends it. */
  readonly keepAlive?: true | undefined
  /** Tells only a phone's release: a host of 0.8.0 lowers its own to that of its phones. */
  readonly reads?: number | undefined
}

export function isFromOldRelease({ version, keepAlive, reads = 0 }: Introduction): boolean {
  if (version !== undefined) return isTooOld(version)
  return keepAlive === undefined && reads < formatOfOldestRelease
}
