/** A note's pending edits in a backup: JSON, with each command as its tuple. */
import { message } from '../../../src-shared/i18n/message.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Carried, Parcel } from '../../logic/edits/parcels/parcel.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import {
  commandFromTuple,
  commandToTuple,
  isNoteCommand,
} from '../../logic/replicated/command-tuple.ts'
import { checksumError } from './errors.ts'

interface StoredParcel extends Omit<Parcel, 'command'> {
  readonly command: unknown
  readonly seen?: number | undefined
}

interface StoredCarried extends Pick<Carried, 'start' | 'shownCount'> {
  readonly parcels: readonly StoredParcel[]
  /** Of the commands that show the parcels. It may be 0, which no tuple holds. */
  readonly shownSeq: number
}

interface StoredPending extends Omit<PendingNote, 'commands' | 'carried' | 'merges'> {
  readonly commands: readonly unknown[]
  readonly carried?: StoredCarried
}

export function toStoredPending({
  carried,
  merges: _merges,
  ...pending
}: PendingNote): StoredPending {
  const commands = pending.commands.map((each) => commandToTuple({ ...each, seq: each.seq || 1 }))
  if (carried === undefined) return { ...pending, commands }
  const { start, shownCount } = carried
  const parcels = carried.parcels.map(({ command, ...rest }) => {
    return { ...rest, command: commandToTuple(command), seen: command.seen }
  })
  const shownSeq = pending.commands[0]?.seq ?? 0
  return { ...pending, commands, carried: { start, parcels, shownCount, shownSeq } }
}

export function fromStoredPending({ carried, ...stored }: StoredPending): PendingNote {
  const commands = stored.commands.map(commandOf)
  if (carried === undefined) return { ...stored, commands }
  const { start, shownCount, shownSeq: seq } = carried
  const parcels = carried.parcels.map(({ command, seen, ...rest }) => {
    return { ...rest, command: { ...commandOf(command), ...(seen !== undefined && { seen }) } }
  })
  return {
    ...stored,
    commands: commands.map((command, at) => (at < shownCount ? { ...command, seq } : command)),
    carried: { start, parcels, shownCount, holders: [] },
  }
}

function commandOf(tuple: unknown): NoteCommand {
  const command = commandFromTuple(tuple)
  if (command === null || !isNoteCommand(command))
    throw checksumError(message('backup.part-edit', 'an unsynced edit'))
  return command
}
