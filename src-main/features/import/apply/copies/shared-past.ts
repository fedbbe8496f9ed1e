/** How much of a note's history here a phone's copy of it has too. */

import type { NoteCommand } from '../../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../../src-shared/notes/replicated/note.ts'
import { lengthAfter, lengthBefore } from '../../../../../src-shared/notes/replicated/splice.ts'
import {
  type Fingerprint,
  type Lineage,
  shortHash,
} from '../../../../core/note-files/copies/lineage.ts'
import { stepsIn } from '../../../../core/notes/reading/note-state.ts'
import type { Document } from '../../../../logic/edits/document.ts'
import { authoredCommands } from '../../../../logic/edits/parcels/handover.ts'
import type { Stamp } from '../../../../logic/edits/parcels/parcel.ts'
import { aliasOf } from '../../../../logic/edits/parcels/slots.ts'
import { chainAfter, chainStart } from '../../../../logic/replicated/chain.ts'
import type { HistoryFrame } from '../../../../storage/history-files/frames.ts'
import { type NoteHistory, textAt } from '../../../../storage/history-files/note-history.ts'

/** Whether the phone has synced this note since it saved the copy. `news`: commands here that are not in the copy's log. */
export function hasArrived(copy: Lineage, news: readonly Stamp[]): boolean {
  const { phone, savedAt, unsent, versions } = copy
  const isHere = ([author, time]: readonly [string, string]): boolean => {
    const clients = [author, aliasOf(author)]
    return news.some(({ client, at }) => clients.includes(client) && at >= time)
  }
  const awaited = Object.entries(unsent)
  // To a host that was put back, a phone sends the lost versions with their own times.
  const hasLast =
    awaited.length > 0 ? awaited.every(isHere) : isHere([phone, versions[0]?.at || savedAt])
  return hasLast || isHere([phone, savedAt])
}

/** `shared`: see `sharedIndex`. */
export function newsFor(
  { seen }: Lineage,
  { note, pending }: Document,
  frames: readonly HistoryFrame[],
  shared: number,
): Stamp[] {
  const later = stepsIn(frames).filter(({ index }) => shared > 0 && index > shared)
  const unseen = [...lastCommandsOf(note), ...authoredCommands(pending)].filter(
    ({ client, seq }) => seq > (seen[client]?.seq ?? 0),
  )
  return [...later.map(({ command }) => command), ...unseen]
}

/** The log index up to which the copy has every command here; 0: none. It is `copy.index` if all of its committed ones are here. */
export function sharedIndex(copy: Lineage, note: Note, frames: readonly HistoryFrame[]): number {
  if (copy.index === 0 || hasChain(frames, copy.chain)) return copy.index
  const steps = stepsIn(frames).map(({ command, index }) => ({ ...command, index }))
  const forked = steps.find((step) => !mayBeRename(step) && !isSeen(step, copy))
  const end = Math.min(copy.index + 1, forked?.index ?? Number.POSITIVE_INFINITY)
  const last = [...steps, ...note.recent, ...lastCommandsOf(note)]
    .filter((command) => command.index < end && isSeen(command, copy))
    .reduce((highest, { index }) => Math.max(highest, index), 0)
  // Versions were forgotten, or are on another device. Then only the authors' last commands can tell.
  const isUntraceable = steps[0] === undefined || steps[0].index > copy.index
  const hasAll = Object.entries(copy.seen).every(
    ([client, { seq }]) => (note.seqs[client]?.seq ?? 0) >= seq,
  )
  return isUntraceable && hasAll ? copy.index : last
}

/** The rename of a notebook or tag stands in a history with seq 1, which it does not consume. */
function mayBeRename({ kind, seq }: NoteCommand): boolean {
  return seq === 1 && (kind === 'note.set' || kind === 'note.tags')
}

/** A folder that was put back uses its seqs again, at later times. */
function isSeen({ client, seq, at }: Stamp, { seen }: Lineage): boolean {
  const last = seen[client]
  return last !== undefined && (seq === last.seq ? at === last.at : seq < last.seq && at <= last.at)
}

function lastCommandsOf(note: Note | null) {
  return Object.entries(note?.seqs ?? {}).map(([client, last]) => ({ client, ...last }))
}

function hasChain(frames: readonly HistoryFrame[], wanted: string): boolean {
  let chain = chainStart
  for (const frame of frames) {
    if (frame.kind === 'text') continue
    chain = frame.kind === 'step' ? chainAfter(chain, frame.command, frame) : frame.chain
    if (chain === wanted) return true
  }
  return false
}

/** The note's revision at a log index; 0: unknown. */
export function revisionAt({ known, note }: NoteHistory, index: number): number {
  return [...Array.from(known.values(), ({ version }) => version), ...lastCommandsOf(note)]
    .filter((each) => each.index <= index)
    .reduce((highest, { rev }) => Math.max(highest, rev), 0)
}

/** The text of the first of these versions that the note has had, at a revision that `accepts`. An empty text proves nothing. */
export function findVersion(
  history: NoteHistory,
  versions: readonly Fingerprint[],
  accepts: (version: Fingerprint, rev: number) => boolean = () => true,
): string | null {
  const lengths = new Map(Array.from(history.texts, ([rev, { length }]) => [rev, length]))
  for (const [rev, { changes }] of history.known) {
    if (changes !== null) lengths.set(rev - 1, lengthBefore(changes)).set(rev, lengthAfter(changes))
  }
  for (const version of versions) {
    for (const [rev, length] of lengths) {
      const text = length === version.length && accepts(version, rev) && textAt(history, rev)
      if (text && shortHash(text) === version.hash) return text
    }
  }
  return null
}
