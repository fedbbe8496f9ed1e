/**
 * Puts a note's pending edits on top of its committed history [H18]. Each pending command that changes the text is a version, numbered on
 * from the committed revision. Nothing is stored: the commands in the outbox are these versions.
 */

import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { oldestRetainedRev } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { removedTextOf, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { type Document, shownNoteOf } from '../../logic/edits/document.ts'
import { forgetRequestsIn } from '../../logic/edits/forget-requests.ts'
import type { Carried } from '../../logic/edits/parcels/parcel.ts'
import { unpackParcels } from '../../logic/edits/parcels/parcel-list.ts'
import { runEnd } from '../../logic/edits/parcels/runs.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { raisesRev, textAfter, unsealedOf } from '../../logic/edits/queue.ts'
import { type Offload, offloadFor } from '../../logic/scheduling/offload.ts'
import {
  historyWith,
  type NoteHistory,
  type PendingStep,
  withPendingSteps,
} from '../../storage/history-files/note-history.ts'
import { oldestForgottenTo, requestedStart } from './forgotten-versions.ts'
import { mergeVersion } from './remerge.ts'

export interface PendingPorts {
  readonly offload: Offload
  readonly slice: Slice
}

/** The dialog asks for one version after the other, and a long queue takes a while to walk. */
const knownSteps = new WeakMap<PendingNote, { body: string; steps: readonly PendingStep[] }>()

/**
 * The history as this device shows it, without the versions whose deletion is pending. Its `note` has the revision and the text of the
 * newest version. `committed` is null for a note whose creation is pending. Resolves to null if there is no such note.
 */
export async function withPendingVersions(
  committed: NoteHistory | null,
  document: Document,
  ports: PendingPorts,
): Promise<NoteHistory | null> {
  const shown = shownNoteOf(document)
  if (shown === null || shown.purged) return null
  const { note, pending } = document
  const below = committedPart(committed, note, { id: document.noteId, fields: shown.fields })
  const { body } = below.note
  const known = knownSteps.get(pending)
  const steps = known?.body === body ? known.steps : await stepsOf(document, body, ports)
  knownSteps.set(pending, { body, steps })
  const whole = withPendingSteps(below, steps, steps.some(isVersion) ? document.text : body)
  return withoutForgotten(whole, document)
}

/** Leaves out the versions whose deletion is pending. A note without a `document` has no pending commands. */
export function withoutForgotten(history: NoteHistory, document?: Document): NoteHistory {
  const { note, committedRev = note.rev } = history
  const { fields } = (document && shownNoteOf(document)) ?? note
  const starts = forgetRequestsIn(fields).map((request) => requestedStart(history, request))
  const rev = Math.max(oldestForgottenTo(note, document), ...starts)
  if (rev === oldestRetainedRev(note)) return { ...history, committedRev }
  return historyWith({ ...history, committedRev }, { ...note, historyStart: { rev, text: '' } })
}

function isVersion({ changes, command }: PendingStep): boolean {
  return changes !== null || command.kind === 'note.create'
}

/** The history up to the document's note, which may be ahead of the file that was read, or behind it during a long merge. */
function committedPart(
  committed: NoteHistory | null,
  note: Note | null,
  uncreated: Pick<Note, 'id' | 'fields'>,
): NoteHistory {
  const nothing = { known: new Map(), texts: new Map(), isComplete: true }
  // The readers of a history use no other property of a note.
  if (note === null)
    return { ...nothing, note: { ...uncreated, rev: 0, body: '', recent: [] } as unknown as Note }
  const history = historyWith(committed ?? { ...nothing, note }, note)
  const upToNote = <Value>(byRev: ReadonlyMap<number, Value>) =>
    new Map([...byRev].filter(([rev]) => rev <= note.rev))
  return { ...history, known: upToNote(history.known), texts: upToNote(history.texts) }
}

/** The pending commands in the order in which they will be committed, each with its change of the text before it. */
async function stepsOf(
  document: Document,
  body: string,
  { offload, slice }: PendingPorts,
): Promise<readonly PendingStep[]> {
  const steps: PendingStep[] = []
  let text = body
  let isCreated = document.note !== null
  for await (const { command, before, after } of editsOf(document, offload)) {
    if (!raisesRev(command) || (command.kind === 'note.create' && !isCreated)) {
      steps.push({ command, changes: null, removed: '' })
    } else {
      // After a restart, or during a long merge, the pending commands are based on another text than the committed one.
      const changes =
        command.kind === 'note.change' && before === text ? command.changes : diff(text, after)
      steps.push({ command, changes, removed: removedTextOf(text, changes) })
    }
    if (raisesRev(command)) {
      text = after
      isCreated = true
    }
    const waiting = slice()
    if (waiting !== null) await waiting
  }
  return steps
}

interface PendingEdit {
  readonly command: NoteCommand
  /** The text that the command was made for; null if it had to be merged. */
  readonly before: string | null
  readonly after: string
}

async function* editsOf(document: Document, offload: Offload): AsyncIterable<PendingEdit> {
  const { pending } = document
  const { carried, baseText, commands } = pending
  let text = textAfter(baseText, commands.slice(0, carried?.shownCount ?? 0))
  if (carried !== undefined) yield* carriedEdits(document, carried, text, offload)
  for (const command of unsealedOf(pending)) {
    const before = text
    if (command.kind === 'note.create') text = command.body
    if (command.kind === 'note.change') text = splice(text, command.changes)
    yield { command, before, after: text }
  }
}

/** Each parcel is merged from the base of its run, as it will be when it is committed. The last one gives the `shown` text. */
async function* carriedEdits(
  document: Document,
  carried: Carried,
  shown: string,
  offload: Offload,
): AsyncIterable<PendingEdit> {
  const { parcels } = carried
  const kind = dataKindOf(shownNoteOf(document)?.fields)
  const last = parcels.findLastIndex(({ command }) => raisesRev(command))
  let text = document.pending.baseText
  let run = { end: 0, base: '', theirs: '' }
  let at = 0
  for (const { parcel, before, after } of unpackParcels(carried)) {
    const { command } = parcel
    if (at === run.end) {
      const base = command.kind === 'note.create' ? '' : before
      run = { end: runEnd(parcels, at), base, theirs: text }
    }
    const { base, theirs } = run
    if (at === last) text = shown
    else if (raisesRev(command)) {
      const thread = offloadFor(offload, after.length)
      text = base === theirs ? after : await thread.run(mergeVersion, base, theirs, after, kind)
    }
    yield { command, before: text === after ? before : null, after: text }
    at++
  }
}
