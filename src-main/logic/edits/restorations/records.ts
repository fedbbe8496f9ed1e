/**
 * Records which edits of a note restored an old version, so that a merge can recognize two devices restoring the same text [D7]. The
 * records are note fields, which the state machine stores and replicates without understanding them.
 */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { FieldMap, FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { deviceField } from '../rewrites/records.ts'

export interface Restoration {
  /** The field that holds the record. Each device has its own, so that concurrent restorations do not overwrite each other's. */
  readonly field: string
  /** The time of its text change, which identifies that command. */
  readonly at: string
  /** The `shortHash` of the restored text. */
  readonly hash: string
  /** The times of the restorations that its device knew of. */
  readonly seen: readonly string[]
}

/** Keeps a record within `fieldLengthMax`. The oldest are dropped. */
export const seenRestorationsMax = 100
/** In a note that was created from a backup, this field holds the `shortHash` of its first text. */
export const backupField = 'backupText'

const prefix = 'restored'
const version = '1'
const hashLength = 8

/** Records hold a hash instead of the text, so that deleting a note's history leaves none of its text behind. */
export function shortHash(text: string): string {
  return textHash(text).slice(0, hashLength)
}

/** The restorations of all devices, with those in commands that are still pending. */
export function restorationsIn(
  fields: FieldMap = {},
  pending: readonly NoteCommand[] = [],
): readonly Restoration[] {
  const settings = [
    ...Object.entries(fields).map(([field, value]) => ({ field, value })),
    ...pending.filter((command) => command.kind === 'note.set'),
  ]
  return settings.flatMap(({ field, value }) => {
    if (!field.startsWith(prefix)) return []
    const [format, at = '', hash = '', ...seen] = String(value).split(' ')
    return format === version ? [{ field, at, hash, seen }] : []
  })
}

export function restorationFields(fields: FieldMap): FieldMap {
  return Object.fromEntries(Object.entries(fields).filter(([field]) => field.startsWith(prefix)))
}

/** The field setting that records a restoration of `text`. Queue it just before the text change, with the same time. */
export function restorationRecord(
  fields: FieldMap,
  device: DeviceId,
  text: string,
  at: string,
): FieldSetting {
  const times = restorationsIn(fields).map((each) => each.at)
  const seen = times.sort().slice(-seenRestorationsMax)
  const value = [version, at, shortHash(text), ...seen].join(' ')
  return { field: deviceField(prefix, device), value }
}

/** Undefined if the command is an ordinary edit. */
export function restorationOf(
  command: NoteCommand,
  all: readonly Restoration[],
): Restoration | undefined {
  if (command.kind !== 'note.change') return undefined
  const found = all.filter(({ at }) => at === command.at)
  // If the device has joined another group since, its field has the name of its former id. The time alone decides then.
  return found.findLast(({ field }) => field === deviceField(prefix, command.client)) ?? found[0]
}

/** The restorations of other devices that neither knew of `own` nor were known to it. */
export function concurrentWith(own: Restoration, all: readonly Restoration[]): Restoration[] {
  return all.filter(
    ({ field, at, seen }) =>
      field !== own.field && !own.seen.includes(at) && !seen.includes(own.at),
  )
}
