/**
 * "Delete older versions" at a version that is still pending. A `note.forget` names a revision and the hash of its text, and a merge can
 * change both. So the request names the version by its time, and waits in a note field until that version is committed. Older releases
 * store and replicate the field without understanding it.
 *
 * A request also deletes a version whose text the next one only repeats [H30]. One of version 2 asks for nothing else.
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { FieldMap, FieldSetting } from '../../../src-shared/notes/replicated/field-map.ts'
import { deviceField } from './rewrites/records.ts'

export interface ForgetRequest {
  /** Each device has its own field. */
  readonly field: string
  readonly value: string
  /** The device that has asked, and that deletes the versions. */
  readonly client: DeviceId
  /** The time of the oldest version to keep. Null: it is committed, and a `note.forget` names it. */
  readonly keptAt: string | null
}

const prefix = 'forget'

export function forgetRequestSetting(client: DeviceId, keptAt: string): FieldSetting {
  return { field: deviceField(prefix, client), value: `1 ${client} ${keptAt}` }
}

/** `at` tells it from the device's earlier requests. */
export function repeatRequestSetting(client: DeviceId, at: string): FieldSetting {
  return { field: deviceField(prefix, client), value: `2 ${client} ${at}` }
}

/** Null if the setting is no such request. */
export function readForgetRequest({ field, value }: FieldSetting): ForgetRequest | null {
  if (!field.startsWith(prefix) || typeof value !== 'string') return null
  const [format, client = '', keptAt = ''] = value.split(' ')
  if (format === '2') return { field, value, client, keptAt: null }
  return format === '1' ? { field, value, client, keptAt } : null
}

export function isForgetRequest(command: NoteCommand | undefined): boolean {
  return command?.kind === 'note.set' && readForgetRequest(command) !== null
}

export function forgetRequestsIn(fields: FieldMap = {}): readonly ForgetRequest[] {
  return Object.entries(fields).flatMap(
    ([field, value]) => readForgetRequest({ field, value }) ?? [],
  )
}
