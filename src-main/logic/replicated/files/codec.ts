/** Encodes file commands and snapshot records as JSON arrays. Part of the replicated format. */
import { type DeviceId, isDeviceId } from '../../../../src-shared/basics/ids.ts'
import { isCount, isWallTime } from '../../../../src-shared/basics/json.ts'
import {
  type FileCommand,
  filesPerCommandMax,
  type ReplaceFile,
} from '../../../../src-shared/files/command.ts'
import { type FileRecord, type NamedFile, validateFile } from '../../../../src-shared/files/file.ts'

export function fileCommandToTuple(command: FileCommand): readonly [string, ...unknown[]] {
  const { client, at } = command
  if (command.kind === 'files.add') return ['files', client, at, command.files.map(namedToTuple)]
  const { source, path, base, as } = command
  return ['file', client, at, source, path, base, storedStates[as]]
}

/** Null if malformed. */
export function fileCommandFrom(kind: unknown, fields: readonly unknown[]): FileCommand | null {
  const [client, at, ...rest] = fields
  if (!isClient(client) || !isWallTime(at)) return null
  if (kind === 'files') {
    const files = rest.length === 1 && Array.isArray(rest[0]) ? rest[0].map(namedFrom) : []
    if (files.length === 0 || files.length > filesPerCommandMax) return null
    if (files.some((file) => file === null)) return null
    return { kind: 'files.add', client, at, files: files as NamedFile[] }
  }
  const [source, path, base, as] = rest
  if (kind !== 'file' || rest.length !== 4) return null
  if (typeof source !== 'string' || typeof path !== 'string') return null
  return isCount(base) && isStoredState(as)
    ? { kind: 'files.mark', client, at, source, path, base, as: stateFrom(as) }
    : null
}

export function replaceToTuple({
  client,
  at,
  file,
  base,
  former,
}: ReplaceFile): readonly unknown[] {
  return ['replace', client, at, namedToTuple(file), base, former.path, storedStates[former.state]]
}

/** Null if malformed. */
export function replaceFrom(value: unknown): ReplaceFile | null {
  if (!Array.isArray(value) || value.length !== 7) return null
  const [kind, client, at, named, base, path, state] = value as readonly unknown[]
  const file = namedFrom(named)
  if (kind !== 'replace' || !isClient(client) || !isWallTime(at) || file === null) return null
  if (!isCount(base) || typeof path !== 'string') return null
  if (state !== 'kept' && state !== 'trashed') return null
  const former = { path, state: state === 'kept' ? 'active' : state } as const
  return { kind: 'files.replace', client, at, file, base, former }
}

/** Used both for the state digest and for snapshots. */
export function recordToTuple(record: FileRecord): readonly unknown[] {
  const { state, client, at, changedAt } = record
  return [...namedToTuple(record), storedStates[state], client, at, changedAt]
}

/** Null if malformed. */
export function recordFrom(value: unknown): FileRecord | null {
  if (!Array.isArray(value) || value.length !== 9) return null
  const named = namedFrom(value.slice(0, 5))
  const [state, client, at, changedAt] = value.slice(5) as readonly unknown[]
  if (named === null || !isStoredState(state) || validateFile(named) !== null) return null
  return isClient(client) && isWallTime(at) && isCount(changedAt) ? trustedRecordFrom(value) : null
}

/** Without validation, for a record that this device wrote and whose checksum matched. A start may read ten thousand. */
export function trustedRecordFrom(value: unknown): FileRecord | null {
  if (!Array.isArray(value)) return null
  return {
    source: value[0],
    path: value[1],
    hash: value[2],
    size: value[3],
    type: value[4],
    state: stateFrom(value[5]),
    client: value[6],
    at: value[7],
    changedAt: value[8],
  }
}

function namedToTuple({ source, path, hash, size, type }: NamedFile): readonly unknown[] {
  return [source, path, hash, size, type]
}

/** Checks only the types; `validateFile` validates the values. */
function namedFrom(value: unknown): NamedFile | null {
  if (!Array.isArray(value) || value.length !== 5) return null
  const [source, path, hash, size, type] = value as readonly unknown[]
  if (typeof source !== 'string' || typeof path !== 'string') return null
  if (typeof hash !== 'string' || !isCount(size) || typeof type !== 'string') return null
  return { source, path, hash, size, type }
}

/** How the log, snapshots and the window's calls spell a file's state. */
const storedStates = { active: 'kept', trashed: 'trashed', purged: 'purged' } as const
type StoredState = (typeof storedStates)[FileRecord['state']]

function isStoredState(value: unknown): value is StoredState {
  return value === 'kept' || value === 'trashed' || value === 'purged'
}

export function stateFrom(stored: StoredState): FileRecord['state'] {
  return stored === 'kept' ? 'active' : stored
}

function isClient(value: unknown): value is DeviceId {
  return typeof value === 'string' && isDeviceId(value)
}
