/** The reader and writer of all versioned JSON files. A module declares its file as a `JsonFile`, and handles no version itself. */
import { isFields, jsonIn } from '../../../src-shared/basics/json.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { fromUtf8, toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { type Disk, DiskFailed } from './disk.ts'
import { readWholeIfThere, removeForGood, replaceFile, temporarySuffix } from './durable.ts'

/** What a zod schema offers. The command line declares its files without loading zod. */
export interface Schema<Value> {
  safeParse(fields: unknown): {
    readonly data?: Value | undefined
    readonly error?: { readonly issues: readonly { readonly message: string }[] } | undefined
  }
}

export interface JsonFile<Value, Written = Value> {
  /** Relative to its disk. In a family of files, `*` stands for the part that differs. */
  readonly path: string
  /** The version that is written, and the highest that is read. */
  readonly version: number
  /** Reads the fields of that version. */
  readonly schema: Schema<Value>
  /** For each earlier version, what reads its fields into today's value. */
  readonly migrations?: Readonly<Record<number, Schema<Value>>>
  /** A file of a newer version may be replaced or removed. docs/formats.md must call it a cache. */
  readonly isCache?: boolean
  /** The fields that follow the version; by default the value's own. A `version` among them is written instead of the declared one. */
  encode?(value: Written): object
  /** The file's text; by default JSON without white space. */
  stringify?(fields: object): string
  /** The name of the field that holds the version, if it is not `version`. */
  readonly versionField?: string
  /** Version 1 has no such field. */
  readonly isFirstVersionImplied?: boolean
}

/** newer: a later release wrote it. unreadable: it is damaged. */
export type JsonFileError =
  | { readonly kind: 'newer'; readonly file: string; readonly version: number }
  | { readonly kind: 'unreadable'; readonly file: string; readonly message: string }

/** A file of a later release was in the way, and is unchanged. */
export class NewerFile extends DiskFailed {
  constructor({ file, version }: { readonly file: string; readonly version: number }) {
    const advice = 'update Quire on this device'
    super('broken', file, `format ${version} is from a newer version of Quire; ${advice}`)
  }
}

/** For a file that people may edit. */
export function formatIndented(fields: object): string {
  return `${JSON.stringify(fields, null, 2)}\n`
}

export function oneLine(fields: object): string {
  return `${JSON.stringify(fields)}\n`
}

/** One file of a family. */
export function memberOf<Value, Written>(
  family: JsonFile<Value, Written>,
  part: string | number,
): JsonFile<Value, Written> {
  return { ...family, path: family.path.replace('*', () => String(part)) }
}

/** Whether the file at `path` is the declared one, or one of the declared family. */
export function isDeclaredBy(file: { readonly path: string }, path: string): boolean {
  const [start = '', end] = file.path.split('*')
  if (end === undefined) return path === start
  return path.startsWith(start) && path.endsWith(end) && !path.endsWith(temporarySuffix)
}

export function encodeJsonFile<Written>(
  file: JsonFile<unknown, Written>,
  value: Written,
): Uint8Array {
  const { version, versionField = 'version', stringify = JSON.stringify } = file
  const head = version === 1 && file.isFirstVersionImplied ? {} : { [versionField]: version }
  return toUtf8(stringify({ ...head, ...(file.encode?.(value) ?? value) }))
}

/** The version is judged first, because a later release may have changed everything else, even a checksum. */
export function decodeJsonFile<Value>(
  file: JsonFile<Value, never>,
  bytes: Uint8Array,
): Outcome<Value, JsonFileError> {
  const unreadable = (message: string) =>
    fail<JsonFileError>({ kind: 'unreadable', file: file.path, message })
  const fields = fieldsIn(bytes)
  if (fields === null) return unreadable('it is not JSON')
  const version = versionIn(file, fields)
  if (version > file.version) return fail({ kind: 'newer', file: file.path, version })
  const schema = version === file.version ? file.schema : file.migrations?.[version]
  if (schema === undefined) return unreadable('it has no valid version')
  const { data, error } = schema.safeParse(fields)
  if (data === undefined) return unreadable(error?.issues[0]?.message ?? 'its contents are invalid')
  return ok(data)
}

/** Null if there is no file. Rejects when the disk fails. */
export async function readJsonFile<Value>(
  disk: Disk,
  file: JsonFile<Value, never>,
): Promise<Outcome<Value | null, JsonFileError>> {
  const bytes = await readWholeIfThere(disk, file.path)
  return bytes === null ? ok(null) : decodeJsonFile(file, bytes)
}

/** For a reader that can do without the file: null also if it is damaged or newer. */
export async function readJsonFileOrNull<Value>(
  disk: Disk,
  file: JsonFile<Value, never>,
): Promise<Value | null> {
  const read = await readJsonFile(disk, file)
  return read.ok ? read.value : null
}

/** Atomic, and as durable as `write` makes it. Rejects with `NewerFile` instead of replacing one. */
export async function writeJsonFile<Written>(
  disk: Disk,
  file: JsonFile<unknown, Written>,
  value: Written,
  write = replaceFile,
): Promise<void> {
  const bytes = encodeJsonFile(file, value)
  await refuseIfNewer(disk, file)
  await write(disk, file.path, bytes)
}

/** Durable. Rejects with `NewerFile` instead of removing one. */
export async function removeJsonFile(disk: Disk, file: JsonFile<unknown, never>): Promise<void> {
  await refuseIfNewer(disk, file)
  await removeForGood(disk, file.path)
}

/** The version of a later release's file; null for any other. A file that the disk cannot read counts as damaged. */
export async function newerVersionOf(
  disk: Disk,
  file: JsonFile<unknown, never>,
): Promise<number | null> {
  const bytes = await readWholeIfThere(disk, file.path).catch((cause: unknown) => {
    if (cause instanceof DiskFailed && cause.failure === 'broken') return null
    throw cause
  })
  const fields = bytes && fieldsIn(bytes)
  const version = fields === null ? 0 : versionIn(file, fields)
  return version > file.version ? version : null
}

async function refuseIfNewer(disk: Disk, file: JsonFile<unknown, never>): Promise<void> {
  const version = file.isCache ? null : await newerVersionOf(disk, file)
  if (version !== null) throw new NewerFile({ file: file.path, version })
}

type Fields = Readonly<Record<string, unknown>>

/** An editor may have added a byte order mark. */
function fieldsIn(bytes: Uint8Array): Fields | null {
  const fields = jsonIn(fromUtf8(bytes)?.replace(/^\ufeff/, '') ?? '')
  return isFields(fields) ? fields : null
}

/** 0: there is none. */
function versionIn(file: JsonFile<unknown, never>, fields: Fields): number {
  const version = fields[file.versionField ?? 'version'] ?? (file.isFirstVersionImplied ? 1 : 0)
  return typeof version === 'number' ? version : 0
}
