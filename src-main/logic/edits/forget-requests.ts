/**
 * "Delete older versions" at a version that is still pending. A `note.forget` names a revision and the hash of its text, and a merge can
 * change both. So the request names the version by its time, and waits in a note field until that version is committed. Older releases
 * store and replicate the field without understanding it.
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { FieldMap, FieldSetting } from '../../../src-shared/notes/replicated/field-map.ts'
import { deviceField } from './rewrites/records.ts'

export interface ForgetRequest {
  /** Each device has its own field. */
  readonly field: string
  readonly value: string
  /** The device that has asked, and that deletes the versions. */
  readonly client: DeviceId
  /** The time of the oldest version to keep. */
  readonly keptAt: string
}

const prefix = 'forget'
const version = '1'

export function forgetRequestSetting(client: DeviceId, keptAt: string): FieldSetting {
  return { field: deviceField(prefix, client), value: `${version} ${client} ${keptAt}` }
}

/** Null if the setting is no such request. */
export function readForgetRequest({ field, value }: FieldSetting): ForgetRequest | null {
  if (!field.startsWith(prefix) || typeof value !== 'string') return null
  const [format, client = '', keptAt = ''] = value.split(' ')
  return format === version ? { field, value, client, keptAt } : null
}

export function forgetRequestsIn(fields: FieldMap = {}): readonly ForgetRequest[] {
  return Object.entries(fields).flatMap(
    ([field, value]) => readForgetRequest({ field, value }) ?? [],
  )
}
