/** Which edits of a note were restorations. The records are note fields, which every release stores and replicates without knowing them. */
import type { DeviceId } from '../../../../src-shared/base/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { FieldMap, FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { deviceField } from '../rewrites/records.ts'

export interface Restoration {
  /** Each device has its own, so that concurrent restorations keep their records. */
  readonly field: string
  /** The time of its text change, which identifies that command. */
  readonly at: string
  /** The `markOf` the restored text. */
  readonly mark: string
  /** The times of the restorations that its device knew of. */
  readonly seen: readonly string[]
}

/** Keeps a record within `fieldLengthMax`. The oldest are dropped. */
export const seenRestorationsMax = 100
/** Of a note that was created from a backup: the `markOf` its first text. */
export const backupField = 'backupText'

const prefix = 'restored'
const version = '1'
const markLength = 8

/** A short hash, so that no text outlives the versions that held it. */
export function markOf(text: string): string {
  return textHash(text).slice(0, markLength)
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
    const [format, at = '', mark = '', ...seen] = String(value).split(' ')
    return format === version ? [{ field, at, mark, seen }] : []
  })
}

export function restorationFields(fields: FieldMap): FieldMap {
  return Object.fromEntries(Object.entries(fields).filter(([field]) => field.startsWith(prefix)))
}

/** The setting that goes just before the change to `text`, with the same time. */
export function restorationRecord(
  fields: FieldMap,
  device: DeviceId,
  text: string,
  at: string,
): FieldSetting {
  const times = restorationsIn(fields).map((each) => each.at)
  const seen = times.sort().slice(-seenRestorationsMax)
  const value = [version, at, markOf(text), ...seen].join(' ')
  return { field: deviceField(prefix, device), value }
}

/** Undefined if the command is an ordinary edit. */
export function restorationOf(
  command: NoteCommand,
  all: readonly Restoration[],
): Restoration | undefined {
  if (command.kind !== 'note.change') return undefined
  const found = all.filter(({ at }) => at === command.at)
  // A device that has joined another group has a new id.
  return found.findLast(({ field }) => field === deviceField(prefix, command.client)) ?? found[0]
}

/** Those of other devices that neither knew of `own` nor were known to it. */
export function concurrentWith(own: Restoration, all: readonly Restoration[]): Restoration[] {
  return all.filter(
    ({ field, at, seen }) =>
      field !== own.field && !own.seen.includes(at) && !seen.includes(own.at),
  )
}
