/** Which releases this one syncs with [N19]. */
import { isOlderVersion } from '../../../src-shared/basics/versions.ts'

/** A device or a phone of an earlier release is refused until it is updated. */
export const oldestRelease = '0.8.0'

/** The newest command format that 0.8.0 reads. No earlier release reads it. */
const formatOfOldestRelease = 6

export function isTooOld(version: string): boolean {
  return isOlderVersion(version, oldestRelease)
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
