/** Groups a note's versions, of which typing makes one for every few keys, into the rows of the version history. */

import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { NoteVersion } from '../../../src-shared/ipc/history.ts'

/** A run of versions written without a long pause, by one device or by several at the same time. */
export interface VersionGroup {
  /** Newest first, without a gap. */
  readonly versions: readonly [NoteVersion, ...NoteVersion[]]
  readonly newest: NoteVersion
  readonly oldest: NoteVersion
  /** The device that edited last comes first. */
  readonly devices: readonly DeviceId[]
}

/** A longer pause ends a version group. Measured by the authors' clocks, which affect only this grouping for display. */
export const pauseMs = 5 * 60_000
/** Devices that alternate within this time count as editing simultaneously. */
export const togetherMs = 60_000
/** Consecutive deletions of this many UTF-16 units start a new version group, so that the text before them is easy to find. */
export const largeDeletionMin = 100
/** So does removing this share of the text, however short the note is, unless that is only a key or two. */
export const wipedShareMin = 0.75
export const wipedLengthMin = 3

/** `versions`, newest first, as version groups in the same order. */
export function groupVersions(versions: readonly NoteVersion[]): readonly VersionGroup[] {
  const versionGroups: VersionGroup[] = []
  let run: NoteVersion[] = []
  /** Units removed by the consecutive deletions at the oldest end of the run. */
  let deleted = 0
  versions.forEach((version, at) => {
    const later = run.at(-1)
    if (later !== undefined && isBoundary(versions, at, later, deleted)) {
      versionGroups.push(versionGroupOf(run))
      run = []
    }
    run.push(version)
    deleted = version.shrank > 0 ? deleted + version.shrank : 0
    if (run.length === 1) deleted = version.shrank
  })
  if (run.length > 0) versionGroups.push(versionGroupOf(run))
  return versionGroups
}

export interface FoundVersion {
  /** The position of `versionGroup`. */
  readonly chosen: number
  readonly versionGroup: VersionGroup | undefined
  readonly version: NoteVersion | undefined
}

/** The selected version. One that the dialog was opened at has no time yet. */
export type Choice = Pick<NoteVersion, 'rev'> & Partial<Pick<NoteVersion, 'at' | 'pending'>>

/** A merge renumbers pending versions, and leaves them their times. */
export function revOfChoice(
  versions: readonly NoteVersion[],
  { rev, at, pending }: Choice,
): number {
  if (!pending) return rev
  const same = versions.filter((each) => each.at === at)
  return (same.find((each) => each.rev === rev) ?? same[0])?.rev ?? rev
}

/** The newest version up to `rev`, or the oldest of all if there is none. */
export function findVersion(versionGroups: readonly VersionGroup[], rev: number): FoundVersion {
  const found = versionGroups.findIndex(({ oldest }) => oldest.rev <= rev)
  const chosen = found < 0 ? versionGroups.length - 1 : found
  const versionGroup = versionGroups[chosen]
  const version = versionGroup?.versions.find((each) => each.rev <= rev) ?? versionGroup?.oldest
  return { chosen, versionGroup, version }
}

/** Whether a version group ends between `versions[at]` and `later`. */
function isBoundary(
  versions: readonly NoteVersion[],
  at: number,
  later: NoteVersion,
  deleted: number,
): boolean {
  const version = versions[at] as NoteVersion
  if (version.isUndated || later.isUndated) return true
  if (version.isImported || version.pending !== later.pending) return true
  if (version.rev !== later.rev - 1 || gapMs(version, later) > pauseMs) return true
  if (deleted >= largeDeletionMin && version.shrank === 0) return true
  if (beginsWipe(version, later, deleted)) return true
  return version.deviceId !== later.deviceId && !areAlternating(versions, at, later)
}

/** Whether `later`, alone or with the deletions that follow it, removes nearly all the text of `version`. */
function beginsWipe(version: NoteVersion, later: NoteVersion, deleted: number): boolean {
  const { extent, shrank } = later
  const continuesDeletion = shrank > 0 && version.extent?.added === 0
  if (extent === undefined || continuesDeletion) return false
  const removed = Math.max(deleted, extent.removed)
  return removed >= wipedLengthMin && removed >= extent.length * wipedShareMin
}

/** Whether the devices alternate: the author of `later` also edited shortly before. */
function areAlternating(versions: readonly NoteVersion[], at: number, later: NoteVersion): boolean {
  for (let before = at + 1; before < versions.length; before++) {
    const version = versions[before] as NoteVersion
    if (gapMs(version, later) > togetherMs) break
    if (version.deviceId === later.deviceId) return true
  }
  return false
}

function gapMs(one: NoteVersion, other: NoteVersion): number {
  return Math.abs(Date.parse(other.at) - Date.parse(one.at))
}

function versionGroupOf(run: readonly NoteVersion[]): VersionGroup {
  const versions = run as VersionGroup['versions']
  const devices = [...new Set(versions.map(({ deviceId }) => deviceId))]
  return { versions, newest: versions[0], oldest: versions.at(-1) ?? versions[0], devices }
}
