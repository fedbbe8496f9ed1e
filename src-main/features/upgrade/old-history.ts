/** Converts a history file of release 7101224. Chains hash the encoded commands, so they are computed anew. */

import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { readIfThere } from '../../storage/disk/durable.ts'
import {
  type HistoryFrame,
  headerBytes,
  readFrame,
  type StepFrame,
  versionIn,
} from '../../storage/history-files/frames.ts'
import { chunkBytes, completeName, partName } from '../../storage/history-files/history-file.ts'
import { after, beginning, type Walk } from '../../storage/history-files/walk.ts'
import { commandFromOldTuple } from './old-commands.ts'

export interface ConvertedHistory {
  /** With the chain that the frames lead to. */
  readonly note: Note
  readonly frames: readonly HistoryFrame[]
  readonly walk: Walk
}

/** The history up to `note`, which is from the snapshot. Later commands come from the log. */
export async function convertHistory(disk: Disk, note: Note): Promise<ConvertedHistory> {
  const bytes =
    (await readWhole(disk, completeName('history', note.id))) ??
    (await readWhole(disk, partName('history', note.id)))
  const frames: HistoryFrame[] = []
  let walk = beginning
  const add = (frame: HistoryFrame): boolean => {
    const next = after(walk, frame)
    if (next === null || next.index > note.index) return false
    frames.push(frame)
    walk = next
    return true
  }
  for (const frame of bytes === null ? [] : framesIn(bytes)) if (!add(frame)) break
  if (frames.length > 0 && walk.index < note.index) stepsAfter(walk, note).every(add)
  if (walk.index !== note.index || walk.rev !== note.rev) return { note, frames, walk }
  const [first] = frames
  const isCreation = first?.kind === 'step' && first.command.kind === 'note.create'
  const origin = isCreation ? first.command.origin : note.origin
  return { note: { ...note, origin, chain: walk.chain }, frames, walk }
}

/** A file may end before the snapshot, after a crash. The note's recent changes complete it, if they reach back far enough. */
function stepsAfter(walk: Walk, note: Note): readonly StepFrame[] {
  const missing = note.recent.filter(({ rev }) => rev > walk.rev)
  if (missing.length < note.rev - walk.rev) return []
  const noteId = note.id
  const steps = missing.map(({ rev, index, term, removed, ...change }): StepFrame => {
    const command = { kind: 'note.change', noteId, base: rev - 1, ...change } as const
    return { kind: 'step', index, term, removed, command }
  })
  const last = Object.entries(note.seqs).find(([, { index }]) => index >= note.index)
  if (steps.at(-1)?.index === note.index || last === undefined) return steps
  // The last command changed no text. A chain must end at its index, so an empty command stands for it.
  const [client, { seq, at }] = last
  const command = { kind: 'note.tags', noteId, client, seq, at, add: [], remove: [] } as const
  return [...steps, { kind: 'step', index: note.index, term: 0, removed: '', command }]
}

async function readWhole(disk: Disk, name: string): Promise<Uint8Array | null> {
  for (let size = chunkBytes; ; size *= 8) {
    const bytes = await readIfThere(disk, name, 0, size)
    if (bytes === null || bytes.length < size) return bytes
  }
}

/** The valid prefix of a file. */
function* framesIn(bytes: Uint8Array): Iterable<HistoryFrame> {
  if (versionIn(bytes) === null) return
  for (let at = headerBytes; ;) {
    const read = readFrame(bytes, at, (tuple) => commandFromOldTuple(tuple, () => null))
    if (read.kind !== 'frame') return
    yield read.frame
    at += read.length
  }
}
