/**
 * A parcel is a pending command that was sealed (made immutable), so that other devices can hold it, show it and propose it. This is
 * how devices sync without a majority. A replay merges the parcels with the committed text for display, one run at a time; a run is a
 * series of parcels that were each typed on the result of the one before. See README.md.
 */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Changes } from '../../../../src-shared/notes/replicated/splice.ts'

export interface Parcel {
  /** Never changes [G4]. A text change fits the text that it was typed on; its `base` means nothing. */
  readonly command: NoteCommand
  /** A logical clock. It orders the parcel after every parcel that its author held, and tells where a run begins (runs.ts). */
  readonly clock: number
  /** The committed revision that it was typed on; absent if that text had other pending edits. */
  readonly rev?: number
  /** Another command took its seq, as after a data folder was restored. */
  readonly isDisplaced?: true
  /** The change from the previous parcel's result to the text that this one was typed on. Absent if they are equal. */
  readonly from?: Changes
}

/** In the order of `byOrder`. Only the first text is stored whole. */
export interface ParcelList {
  readonly start: string
  readonly parcels: readonly Parcel[]
}

/** The parcels of a pending note. There is at least one. */
export interface Carried extends ParcelList {
  /** This many leading commands of the queue only show the parcels' effect. They are never sent. */
  readonly shownCount: number
  /** The other devices that have confirmed all of these parcels. */
  readonly holders: readonly DeviceId[]
}

/** Identifies a command, also if its seq was used twice. */
export type Stamp = Pick<NoteCommand, 'client' | 'seq' | 'at'>

export function keyOf({ client, seq, at }: Stamp): string {
  return `${client}/${seq}/${at}`
}

export function byOrder(one: Parcel, other: Parcel): number {
  const first = one.command
  const second = other.command
  return (
    one.clock - other.clock ||
    Number(first.client) - Number(second.client) ||
    first.seq - second.seq ||
    Number(first.at > second.at) - Number(first.at < second.at)
  )
}

/** Whether the command may have to be withdrawn, and so must not be sealed: a purge, a deletion of history, or a rename's move. */
export function isWithdrawable({ kind, replaces }: NoteCommand): boolean {
  return kind === 'note.purge' || kind === 'note.forget' || replaces !== undefined
}

/** A merge of the parcels before `at` with the committed text, from which a replay can go on. */
export interface Checkpoint {
  readonly at: number
  readonly parcel: Parcel
  /** The text that `parcel` was typed on. */
  readonly before: string
  readonly text: string
  readonly conflicts: readonly Span[]
}

/** The inputs of the merge of a run, whose parcels are being committed one by one. */
export interface RunMerge {
  readonly base: string
  /** The committed revision that a review shows as the base of a conflict; null if none is known. */
  readonly origin: { readonly rev: number; readonly text: string } | null
  readonly theirs: string
  readonly theirsRev: number
  /** The merged text after the parcels so far. */
  readonly merged: string
  /** The revision that holds the run's provisional conflict record; null if there was no conflict so far. */
  readonly reportedRev: number | null
}

/** The first parcel as a command for the committed note. */
export interface Proposal {
  readonly parcel: Parcel
  readonly command: NoteCommand
  /** The run's merge state after the command is applied. */
  readonly run: RunMerge | null
}

/** The results of replaying the parcels, besides the text. */
export interface ReplayResult {
  readonly checkpoints: readonly Checkpoint[]
  /** The conflicts, as ranges of the merged text. */
  readonly conflicts: readonly Span[]
  /** The last run had to be merged with concurrent edits. */
  readonly endsInMerge: boolean
}

/** The state that a document has computed from its parcels. It is never stored. */
export interface Replay extends ReplayResult {
  /** The displayed text was kept although a new replay might give another, as happens while parcels are being applied. */
  readonly isKept: boolean
  readonly next: Proposal | null
  /** The merge state of the run that the first parcel continues; null if it begins a run. */
  readonly run: RunMerge | null
}
