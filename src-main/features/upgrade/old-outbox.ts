/** Reads the pending edits of release 7101224. Its outbox has today's frames, with other updates in them. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type {
  ChangeNote,
  CreateNote,
  NoteCommand,
  SetTitle,
} from '../../../src-shared/notes/replicated/command.ts'
import type { Origin } from '../../../src-shared/notes/replicated/note.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { listLogs } from '../../storage/outbox/outbox-files.ts'
import { framesIn } from '../../storage/outbox/outbox-reader.ts'
import { applySplice, type Splice } from '../../storage/outbox/text-splice.ts'
import { fieldsFrom, notebookFrom, originFrom, type TitleOf } from './old-commands.ts'

type Head = Pick<NoteCommand, 'noteId' | 'client' | 'seq' | 'at'>
type OldCreate = Omit<CreateNote, 'fields' | 'origin'> & {
  readonly pinned: boolean
  readonly origin: Omit<Origin, 'imported'> | null
}
type OldCommand =
  | Exclude<NoteCommand, CreateNote | SetTitle>
  | OldCreate
  | (Omit<SetTitle, 'before'> & Partial<Pick<SetTitle, 'before'>>)
  | (Head & { readonly kind: 'note.pin'; readonly pinned: boolean })
  | (Head & { readonly kind: 'note.notebook'; readonly notebook: string | null })

type OldPending = Omit<PendingNote, 'commands'> & { readonly commands: readonly OldCommand[] }

/** A range of the previous commands, a new command, or a previous one whose body or changes (as JSON) are spliced. */
type Step =
  | { readonly keep: readonly [from: number, count: number] }
  | { readonly command: OldCommand }
  | {
      readonly from: number
      readonly splice: Splice
      readonly rest: Omit<OldCreate, 'body'> | Omit<ChangeNote, 'changes'>
    }

interface Patch extends Pick<PendingNote, 'noteId' | 'base' | 'sentCount'> {
  readonly kind: 'patch'
  /** Sequence number of the frame with the state that this patch applies to. */
  readonly after: number
  readonly text: Splice
  readonly commands: readonly Step[]
}

type Update =
  | Patch
  | { readonly kind: 'whole'; readonly pending: OldPending }
  /** Nothing is pending; the base text stays known for later patches. */
  | { readonly kind: 'drop'; readonly noteId: NoteId }
  | { readonly kind: 'text'; readonly noteId: NoteId; readonly text: string }

export interface OldOutbox {
  readonly pending: readonly PendingNote[]
  /** Frames before the last one are unreadable, which no crash causes. */
  readonly isDamaged: boolean
}

export async function readOldOutbox(disk: Disk, titleOf: TitleOf): Promise<OldOutbox> {
  const [file] = (await listLogs(disk, 'outbox')).logs
  if (file === undefined) return { pending: [], isDamaged: false }
  const notes = new Map<NoteId, OldPending & { readonly sequence: number }>()
  let last = 0
  let isDamaged = false
  for await (const { frame } of framesIn(disk, file)) {
    if (frame === null || frame.sequence <= last) continue
    const { sequence, payload } = frame
    // No validation needed: the checksums show that the release wrote this JSON.
    const updates = JSON.parse(new TextDecoder().decode(payload)) as readonly Update[]
    isDamaged ||= sequence > last + 1
    last = sequence
    for (const update of updates) {
      const noteId = update.kind === 'whole' ? update.pending.noteId : update.noteId
      const before = notes.get(noteId)
      if (update.kind === 'patch' && update.after !== before?.sequence) continue
      const none = { noteId, base: 0, baseText: '', commands: [], sentCount: 0 }
      notes.set(noteId, { ...applyUpdate(before ?? none, update), sequence })
    }
  }
  const pending = [...notes.values()]
    .filter(({ commands }) => commands.length > 0)
    .map(({ sequence: _, commands, ...rest }) => ({
      ...rest,
      commands: commands.map((command) => currentCommand(command, titleOf)),
    }))
  return { pending, isDamaged }
}

function applyUpdate(before: OldPending, update: Update): OldPending {
  switch (update.kind) {
    case 'whole':
      return update.pending
    case 'drop':
      return { ...before, commands: [] }
    case 'text':
      return { ...before, baseText: update.text, commands: [] }
    case 'patch': {
      const { noteId, base, sentCount } = update
      const commands = update.commands.flatMap((step) => commandsOf(step, before.commands))
      return {
        noteId,
        base,
        sentCount,
        commands,
        baseText: applySplice(before.baseText, update.text),
      }
    }
  }
}

function commandsOf(step: Step, before: readonly OldCommand[]): readonly OldCommand[] {
  if ('command' in step) return [step.command]
  if ('keep' in step) return before.slice(step.keep[0], step.keep[0] + step.keep[1])
  const { rest, splice } = step
  const old = before[step.from]
  if (rest.kind === 'note.create') {
    return [{ ...rest, body: applySplice((old as OldCreate).body, splice) }]
  }
  const json = applySplice(JSON.stringify((old as ChangeNote).changes), splice)
  return [{ ...rest, changes: JSON.parse(json) as ChangeNote['changes'] }]
}

function currentCommand(command: OldCommand, titleOf: TitleOf): NoteCommand {
  const { noteId, client, seq, at } = command
  const set = { kind: 'note.set', noteId, client, seq, at, merge: 'last' } as const
  switch (command.kind) {
    case 'note.create': {
      const { pinned, origin: file, ...rest } = command
      const origin = file === null ? null : originFrom(file, command.body)
      return { ...rest, fields: fieldsFrom(pinned), origin }
    }
    case 'note.title':
      return { before: titleOf(noteId), ...command }
    case 'note.pin':
      return { ...set, field: 'pinned', value: command.pinned ? true : null }
    case 'note.notebook': {
      const value = command.notebook === null ? null : notebookFrom(command.notebook)
      return { ...set, field: 'notebook', value }
    }
    default:
      return command
  }
}
