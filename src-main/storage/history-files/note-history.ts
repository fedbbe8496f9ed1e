/** Queries on a note's history: the author and the text of each revision. */

import type { NoteCommand, SetField } from '../../../src-shared/notes/replicated/command.ts'
import { oldestRetainedRev } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note, TextConflictRecord } from '../../../src-shared/notes/replicated/note.ts'
import {
  type Changes,
  invert,
  lengthAfter,
  lengthBefore,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import { readForgetRequest } from '../../logic/edits/forget-requests.ts'
import type { AuthorOf } from '../../logic/edits/parcels/authors.ts'
import { raisesRev } from '../../logic/edits/queue.ts'
import { resolvedConflictOf } from '../../logic/edits/resolving.ts'
import { spliceAll } from '../../logic/edits/text.ts'
import { type Author, Authors } from './authors.ts'
import type { HistoryFrame } from './frames.ts'

export interface HistoryVersion extends Author {
  readonly rev: number
  readonly index: number
  readonly term: number
  /** Its author's wall clock. */
  readonly at: string
  /** How much shorter this revision made the text, in UTF-16 units; otherwise 0. */
  readonly shrank: number
  /** No majority has it yet. Its `index` and `term` are 0, and its `rev` may still change. */
  readonly pending?: true
}

interface Rename {
  readonly index: number
  readonly at: string
  readonly title: string | null
  readonly deviceId: Author['deviceId']
}

/** The change that made a revision. `changes` is null for the note's creation. */
interface Known {
  readonly version: HistoryVersion
  readonly changes: Changes | null
  readonly removed: string
}

/** `rev`: the revision that the note had when the field was set. */
export interface PastSetting {
  readonly rev: number
  readonly setting: SetField
}

interface PastRecord {
  readonly record: TextConflictRecord
  readonly isReviewed: boolean
}

/** Everything that is known of one note's revisions, from its file and from the ring in its record. */
export interface NoteHistory {
  readonly note: Note
  readonly known: ReadonlyMap<number, Known>
  /** Full texts, by revision. */
  readonly texts: ReadonlyMap<number, string>
  /** Every revision that is kept is known. */
  readonly isComplete: boolean
  /** Names the device behind an alias. */
  readonly authorOf?: AuthorOf | undefined
  /** The first version is an imported file. */
  readonly isImported?: boolean
  /** By the revision that the note had then. */
  readonly renames?: ReadonlyMap<number, readonly Rename[]>
  /** The revision that the note had at each request to delete older versions, by the request's value. */
  readonly forgetRequests?: ReadonlyMap<string, number>
  /** Oldest first. */
  readonly settings?: readonly PastSetting[]
  /** The conflict records of all merges in the file, oldest first, also those that the note no longer has. */
  readonly pastRecords?: readonly PastRecord[]
  /** Present if pending versions are included. Those up to this revision are committed. */
  readonly committedRev?: number
}

/** A pending command. `changes` is null if it leaves the text alone, or creates the note. */
export interface PendingStep extends Omit<Known, 'version'> {
  readonly command: NoteCommand
}

/** `frames` are in file order. Revisions newer than `note` are left out. */
export function historyOf(
  note: Note,
  frames: readonly HistoryFrame[],
  authorOf?: AuthorOf,
): NoteHistory {
  const known = new Map<number, Known>()
  const texts = new Map<number, string>([[note.rev, note.body]])
  const records: Records = { renames: new Map(), forgetRequests: new Map(), settings: [] }
  const authors = new Authors(authorOf)
  const merges: TextConflictRecord[] = []
  const reviewed = new Set<number | null>()
  let rev = 0
  let isImported = false
  /** The revisions behind which commands may be missing. */
  const ends: number[] = []
  for (const frame of frames) {
    if (frame.kind === 'gap' || frame.kind === 'start') {
      ends.push(rev)
      rev = frame.rev
      if (frame.kind === 'start') authors.resume(frame.author)
    } else if (frame.kind === 'text') texts.set(frame.rev, frame.body)
    else {
      const author = authors.of(frame.command)
      addRecord(records, frame.command, { rev, index: frame.index, deviceId: author.deviceId })
      if (frame.index <= note.index) reviewed.add(resolvedConflictOf(frame.command))
      if (!raisesRev(frame.command)) continue
      rev++
      if (rev > note.rev) break
      const { index, term, command, removed } = frame
      const changes = command.kind === 'note.change' ? command.changes : null
      const version = {
        rev,
        index,
        term,
        ...author,
        at: command.at,
        shrank: shrinkOf(changes ?? []),
      }
      known.set(rev, { version, changes, removed })
      if (command.kind === 'note.change' && command.receipt !== undefined) {
        const { client, at, receipt } = command
        merges.push({ kind: 'text', rev, index, client, at, ...receipt })
      }
      if (command.kind !== 'note.create') continue
      texts.set(rev, command.body)
      isImported = command.origin !== null
    }
  }
  const history = { note, known, texts, isComplete: false, isImported, ...records, authorOf }
  const pastRecords = merges.map((record) => ({ record, isReviewed: reviewed.has(record.index) }))
  return withTextsAt(historyWith({ ...history, pastRecords }, note), [...ends, rev])
}

/** A version before a gap cannot be undone from a later text, so it is built up from the last earlier one. */
function withTextsAt(history: NoteHistory, revs: readonly number[]): NoteHistory {
  if (history.isComplete) return history
  const texts = new Map(history.texts)
  for (const rev of revs) {
    const text = hasTextAt(history, rev) ? null : textFromEarlier(history, rev)
    if (text !== null) texts.set(rev, text)
  }
  return { ...history, texts }
}

function textFromEarlier(history: NoteHistory, rev: number): string | null {
  const from = Math.max(0, ...[...history.texts.keys()].filter((each) => each < rev))
  const text = history.texts.get(from)
  const changes = changesBetween(history, from, rev)
  return text === undefined || changes === null ? null : spliceAll(text, changes)
}

/** What a history tells of the commands that make no version. */
interface Records {
  readonly renames: Map<number, readonly Rename[]>
  readonly forgetRequests: Map<string, number>
  readonly settings: PastSetting[]
}

function addRecord(
  { renames, forgetRequests, settings }: Records,
  command: NoteCommand,
  { rev, index, deviceId }: Pick<HistoryVersion, 'rev' | 'index' | 'deviceId'>,
): void {
  if (command.kind === 'note.title') {
    const { at, title } = command
    renames.set(rev, [...(renames.get(rev) ?? []), { index, at, title, deviceId }])
  }
  if (command.kind !== 'note.set') return
  settings.push({ rev, setting: command })
  const request = readForgetRequest(command)
  if (request !== null) forgetRequests.set(request.value, rev)
}

/** Continues the history with pending commands, after which the note has the text `body`. */
export function withPendingSteps(
  history: NoteHistory,
  steps: readonly PendingStep[],
  body: string,
): NoteHistory {
  const known = new Map(history.known)
  const texts = new Map(history.texts)
  const records: Records = {
    renames: new Map(history.renames),
    forgetRequests: new Map(history.forgetRequests),
    settings: history.settings?.filter(({ rev }) => rev <= history.note.rev) ?? [],
  }
  const authors = new Authors(history.authorOf)
  let { rev } = history.note
  let { isImported = false } = history
  for (const { command, changes, removed } of steps) {
    const author = authors.of(command)
    addRecord(records, command, { rev, index: 0, deviceId: author.deviceId })
    if (changes === null && command.kind !== 'note.create') continue
    rev++
    const position = { rev, index: 0, term: 0, pending: true } as const
    const version = { ...position, ...author, at: command.at, shrank: shrinkOf(changes ?? []) }
    known.set(rev, { version, changes, removed })
    if (changes !== null || command.kind !== 'note.create') continue
    texts.set(rev, command.body)
    isImported = command.origin !== null
  }
  const note = { ...history.note, rev, body }
  const committedRev = history.note.rev
  return historyWith({ ...history, known, texts, isImported, ...records, committedRev }, note)
}

/** Adds the recent changes from the note's record, which may be newer than `history`. */
export function historyWith(history: NoteHistory, note: Note): NoteHistory {
  const known = new Map(history.known)
  for (const { rev, index, term, client, at, changes, removed } of note.recent) {
    const inFile = known.get(rev)?.version
    if (inFile?.index === index && rev > oldestRetainedRev(note)) continue
    const deviceId = history.authorOf?.({ client, at }) ?? client
    // Only the file knows a replayed version's author.
    const named = inFile?.index === index && inFile.deviceName !== undefined ? inFile : null
    const version = named ?? { rev, index, term, deviceId, at, shrank: shrinkOf(changes) }
    known.set(rev, { version, changes, removed })
  }
  const texts = new Map(history.texts).set(note.rev, note.body)
  const from = oldestRetainedRev(note)
  for (const rev of known.keys()) if (rev < from) known.delete(rev)
  for (const rev of texts.keys()) if (rev < from) texts.delete(rev)
  return { ...history, note, known, texts, isComplete: known.size === note.rev - from + 1 }
}

function shrinkOf(changes: Changes): number {
  return Math.max(0, lengthBefore(changes) - lengthAfter(changes))
}

/** Newest first. */
export function versionsOf({ known }: NoteHistory): readonly HistoryVersion[] {
  return [...known.values()].map(({ version }) => version).sort((a, b) => b.rev - a.rev)
}

/** Null: not known here, or forgotten. */
export function textAt(history: NoteHistory, rev: number): string | null {
  const reverse = reverseChangesTo(history, rev)
  return reverse && spliceAll(reverse.text, reverse.undoing)
}

/** Each try rebuilds a text, so only this many versions of the right length are compared. */
const revisionTriesMax = 16

/** The newest revision that has this text; null: none was found. */
export function revisionOf(history: NoteHistory, text: string): number | null {
  const candidates = [...history.known]
    .filter(([, { changes }]) => changes !== null && lengthBefore(changes) === text.length)
    .map(([rev]) => rev - 1)
    .sort((a, b) => b - a)
  const revs = [history.note.rev, ...candidates.slice(0, revisionTriesMax)]
  return revs.find((rev) => textAt(history, rev) === text) ?? null
}

export function hasTextAt(history: NoteHistory, rev: number): boolean {
  return reverseChangesTo(history, rev) !== null
}

/** The nearest later text that is known in full, and the changes that lead from it to `rev`. */
function reverseChangesTo(
  history: NoteHistory,
  rev: number,
): { text: string; undoing: Changes[] } | null {
  if (rev === 0) return { text: '', undoing: [] }
  if (rev < oldestRetainedRev(history.note)) return null
  const undoing: Changes[] = []
  for (let at = rev; ; at++) {
    const text = history.texts.get(at)
    if (text !== undefined) return { text, undoing: undoing.reverse() }
    const step = history.known.get(at + 1)
    if (at >= history.note.rev || step === undefined || step.changes === null) return null
    undoing.push(invert(step.changes, step.removed))
  }
}

/** Every older text that is known, newest first: each undone from the one after it. */
export function* textsBefore(history: NoteHistory): Iterable<string> {
  let text: string | null = history.note.body
  for (let rev = history.note.rev; rev > oldestRetainedRev(history.note); rev--) {
    const { changes = null, removed = '' }: Partial<Known> = history.known.get(rev) ?? {}
    const undone: string | null =
      text === null || changes === null ? null : splice(text, invert(changes, removed))
    text = history.texts.get(rev - 1) ?? undone
    if (text !== null) yield text
  }
}

/** Whether an earlier version had this text. */
export function hadText(history: NoteHistory, text: string): boolean {
  return Iterator.from(textsBefore(history)).some((older) => older === text)
}

/** The changes that lead from one revision to a later one; null where one of them is not known here. */
export function changesBetween(
  history: NoteHistory,
  from: number,
  to: number,
): readonly Changes[] | null {
  const found: Changes[] = []
  for (let rev = from + 1; rev <= to; rev++) {
    const step = history.known.get(rev)
    if (step === undefined) return null
    const first = history.texts.get(1)
    // A review treats the creation as a change that inserts the whole text.
    if (step.changes === null && first === undefined) return null
    found.push(step.changes ?? creationOf(first as string))
  }
  return found
}

function creationOf(text: string): Changes {
  return text === '' ? [] : [[0, ...text.split('\n')]]
}
