/**
 * Walks a queue of pending commands through the revisions that were committed since its base, for advance.ts. A revision that this
 * device made confirms a command, which leaves the queue. On any other revision, the remaining commands are rebased.
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { type TextStep, unknownAuthor } from '../../../src-shared/ipc/steps.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { AppliedChange, Note } from '../../../src-shared/notes/replicated/note.ts'
import {
  areEqual,
  type Changes,
  isIdle,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import type { EditMethod } from '../../../src-shared/rebasing/decision.ts'
import { type Document, noneOffline } from './document.ts'
import type { EarlierMerge } from './earlier-merge.ts'
import { type RemoteChange, rebaseOnRemote } from './merge-offline.ts'
import { textAfter } from './queue.ts'
import { rewritesIn } from './rewrites/records.ts'
import { composeAll } from './text.ts'

/** The mutable state of one `advance`. `text` is the committed text at `base`. */
export interface Walk {
  readonly note: Note
  readonly client: DeviceId
  readonly offlineUpTo: number
  readonly method: EditMethod
  text: string
  base: number
  commands: readonly NoteCommand[]
  /** The seq that the first of `commands` must have. */
  firstSeq: number
  sentCount: number
  /** How many pending commands were found to be applied. */
  confirmed: number
  /** The commands may have changed, so those that were sent must be proposed again. */
  isMapped: boolean
  /** The changes that the windows must make to their text. */
  readonly steps: TextStep[]
  offlineMerges: readonly EarlierMerge[]
}

export function newWalk(document: Document, note: Note, offlineUpTo: number): Walk {
  const { commands, base, baseText } = document.pending
  return {
    note,
    client: document.client,
    // A pending merge result is merged again, not mapped: the next remote change may contain the same lines.
    offlineUpTo: Math.max(offlineUpTo, document.offlineUpTo),
    method: document.pendingMethod ?? 'typing',
    text: baseText,
    base,
    commands,
    firstSeq: commands[0]?.seq ?? 1,
    sentCount: document.pending.sentCount,
    confirmed: 0,
    isMapped: false,
    steps: [],
    offlineMerges: document.pending.merges ?? [],
  }
}

/** The changes that lead from revision `base` to the note's revision, or null if one is missing. */
export function pathTo(
  note: Note,
  base: number,
  received: readonly AppliedChange[],
): readonly AppliedChange[] | null {
  const path: AppliedChange[] = []
  for (let rev = base + 1; rev <= note.rev; rev++) {
    const change = changeTo(rev, note.recent) ?? changeTo(rev, received)
    if (change === undefined) return null
    path.push(change)
  }
  return path
}

/** The change that made `rev`. A list holds consecutive revisions, so its place is known by counting back from the newest. */
function changeTo(rev: number, changes: readonly AppliedChange[]): AppliedChange | undefined {
  const newest = changes.at(-1)
  if (newest === undefined) return undefined
  const guess = changes[changes.length - 1 - (newest.rev - rev)]
  return guess?.rev === rev ? guess : changes.find((change) => change.rev === rev)
}

/** Moves the walk to the note's revision, along the result of `pathTo`. */
export function walkPath(walk: Walk, path: readonly AppliedChange[] | null): void {
  if (path === null) rebaseByDiff(walk)
  else for (const run of runsOf(path, walk.client)) applyRun(walk, run)
}

type Run = readonly [AppliedChange, ...AppliedChange[]]

/** Groups consecutive remote changes into runs. Each of our own changes is a run by itself. */
function runsOf(path: readonly AppliedChange[], client: DeviceId): readonly Run[] {
  const runs: [AppliedChange, ...AppliedChange[]][] = []
  for (const change of path) {
    const last = runs.at(-1)
    if (last === undefined || change.client === client || last[0].client === client) {
      runs.push([change])
    } else last.push(change)
  }
  return runs
}

function applyRun(walk: Walk, run: Run): void {
  const [first] = run
  if (first.client === walk.client && confirmLocal(walk, first)) return
  const foreign = composeAll([first.changes, ...run.slice(1).map((change) => change.changes)])
  const last = (run.at(-1) as AppliedChange).rev
  const remote = remoteChangeOf(walk, foreign, [first.rev, last])
  const isLocal = first.client === walk.client
  applyRemote(walk, first.client, isLocal ? { ...remote, offlineUpTo: noneOffline } : remote)
  walk.text = splice(walk.text, foreign)
  walk.base = last
}

/** Confirms our next pending change if `change` is its applied form. Returns false if it is another command, and ours is still pending. */
function confirmLocal(walk: Walk, change: AppliedChange): boolean {
  const at = walk.commands.findIndex((command) => command.kind === 'note.change')
  const local = walk.commands[at]
  if (local?.kind !== 'note.change' || local.seq !== change.seq || local.at !== change.at)
    return false
  confirm(walk, at + 1)
  const text = splice(walk.text, change.changes)
  if (!areEqual(local.changes, change.changes)) {
    // Another app version mapped the command again after it was sent. The applied form wins.
    const expected = splice(walk.text, local.changes)
    const remote = remoteChangeOf(walk, diff(expected, text), [change.rev, change.rev])
    applyRemote(walk, walk.client, { ...remote, text: expected, offlineUpTo: noneOffline })
  }
  walk.text = text
  walk.base = change.rev
  return true
}

export function applyRemote(walk: Walk, author: string, remote: RemoteChange): void {
  const { commands, foreign, offlineMerges } = rebaseOnRemote(
    walk.commands,
    walk.sentCount,
    remote,
    walk.offlineMerges,
  )
  walk.commands = commands
  walk.offlineMerges = offlineMerges
  addStep(walk, foreign, author)
}

export function remoteChangeOf(
  walk: Walk,
  foreign: Changes,
  over: readonly [number, number],
): RemoteChange {
  const { text, base, offlineUpTo, method, note, commands } = walk
  const rewrites = commands.length === 0 ? [] : rewritesIn(note.fields, commands)
  return { text, base, foreign, over, offlineUpTo, method, isGuess: false, rewrites, note }
}

export function addStep(walk: Walk, changes: Changes, author: string): void {
  walk.isMapped = true
  if (!isIdle(changes)) walk.steps.push({ author, changes })
}

/** The changes in between are unknown. Assumes that our confirmed commands were applied unchanged, and diffs the rest. */
function rebaseByDiff(walk: Walk): void {
  const last = walk.note.seqs[walk.client]
  const at = walk.commands.findIndex(({ seq, at }) => seq === last?.seq && at === last.at)
  const text = textAfter(walk.text, walk.commands.slice(0, at + 1))
  confirm(walk, at + 1)
  const foreign = diff(text, walk.note.body)
  const known = remoteChangeOf(walk, foreign, [walk.base + 1, walk.note.rev])
  applyRemote(walk, unknownAuthor, { ...known, text, isGuess: at >= 0 })
  walk.text = walk.note.body
  walk.base = walk.note.rev
}

/** Confirms applied metadata commands, and renumbers the queue if other commands used its seqs. */
export function confirmMetadata(walk: Walk): void {
  const last = walk.note.seqs[walk.client]
  if (last === undefined) return
  const at = walk.commands.findIndex(({ seq, at }) => seq === last.seq && at === last.at)
  const applied = walk.commands.slice(0, at + 1)
  if (applied.every((command) => command.kind !== 'note.change')) confirm(walk, at + 1)
  if (walk.commands.length > 0 && walk.firstSeq <= last.seq) {
    walk.firstSeq = last.seq + 1
    walk.isMapped = true
  }
}

/** Removes the first `count` commands from the queue because they were applied. */
export function confirm(walk: Walk, count: number): void {
  walk.commands = walk.commands.slice(count)
  walk.firstSeq = walk.commands[0]?.seq ?? 1
  walk.sentCount = Math.max(0, walk.sentCount - count)
  walk.confirmed += count
}
