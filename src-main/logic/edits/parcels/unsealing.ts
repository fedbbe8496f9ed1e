/** Turns parcels back into ordinary pending commands, for a group that cannot take them as they are. Each stays a version. */
import type { DataKind } from '../../../../src-shared/basics/data-kind.ts'
import { guessDataKind } from '../../../../src-shared/merging/data-notes/readable.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { type Changes, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { mergeVersions } from '../merge-versions.ts'
import type { PendingNote } from '../pending.ts'
import { boundedDiff, changeOf, raisesRev, textAfter, unsealedOf } from '../queue.ts'
import type { Carried, Parcel } from './parcel.ts'
import { unpackParcels } from './parcel-list.ts'
import { mergeSecondCreation } from './replay.ts'
import { runEnd } from './runs.ts'
import { missingMetadataAfter } from './second-creation.ts'

/**
 * The commands keep their authors and times, and give the same text as the stand-ins. The caller numbers them. Use it only if no other
 * device can deliver the parcels. `note`: the one that the commands are for, if it exists.
 */
export function withoutParcels(queue: PendingNote, note: Note | null = null): PendingNote {
  const { carried, ...pending } = queue
  if (carried === undefined) return pending
  const shown = textAfter(pending.baseText, pending.commands.slice(0, carried.shownCount))
  const commands = commandsOf(carried, pending, note, guessDataKind(shown))
  // The screen also follows renames and restorations, and may have kept its text while earlier parcels were applied.
  if (textAfter(pending.baseText, commands) !== shown) {
    const at = Math.max(0, commands.findLastIndex(raisesRev))
    const last = commands[at] as NoteCommand
    const kept = last.kind === 'note.change' ? at : at + 1
    const changes = boundedDiff(textAfter(pending.baseText, commands.slice(0, kept)), shown)
    commands.splice(kept, at + 1 - kept, changeOf(last, changes))
  }
  return { ...pending, commands: [...commands, ...unsealedOf(queue)], sentCount: 0 }
}

/** Each run is merged with the text before it. The conflict records are left out, because they name another log's revisions. */
function commandsOf(
  carried: Carried,
  { base, baseText }: PendingNote,
  note: Note | null,
  kind: DataKind | null,
): NoteCommand[] {
  const { parcels } = carried
  const commands: NoteCommand[] = []
  let text = baseText
  let end = 0
  let merged = new Map<NoteCommand, Changes | undefined>()
  let at = 0
  for (const { parcel, before } of unpackParcels(carried)) {
    const { command } = parcel
    if (at === end) {
      end = runEnd(parcels, at)
      merged = mergeRun(parcels.slice(at, end), before, text, kind)
    }
    if (command.kind === 'note.create' && base === 0 && at === 0) {
      text = command.body
      commands.push(command)
    } else if (command.kind === 'note.create') {
      const both = mergeSecondCreation(text, null, command).text
      commands.push(...missingMetadataAfter(command, note, commands))
      commands.push(changeOf(command, boundedDiff(text, both)))
      text = both
    } else if (command.kind === 'note.change') {
      const { noteId, client, seq, resolves } = command
      if (resolves)
        commands.push({ kind: 'note.resolve', noteId, client, seq, at: command.at, ...resolves })
      const changes = merged.get(command) ?? command.changes
      text = splice(text, changes)
      commands.push(changeOf(command, changes))
    } else commands.push(command)
    at++
  }
  return commands
}

/** The changes that replace those of the run's commands. There are none if it was typed on `theirs`. */
function mergeRun(run: readonly Parcel[], before: string, theirs: string, kind: DataKind | null) {
  const versions = run.flatMap(({ command }) =>
    command.kind === 'note.change' ? [{ command, written: command.changes }] : [],
  )
  if (before === theirs || versions.length === 0) return new Map<NoteCommand, Changes>()
  const merged = mergeVersions(before, versions, theirs, { kind, rewrites: [] }).versions
  return new Map(versions.map(({ command }, at) => [command as NoteCommand, merged[at]?.result]))
}
