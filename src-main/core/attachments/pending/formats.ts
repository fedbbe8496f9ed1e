/** Reads and writes the files in `names/`, one format for each kind of pending change. See docs/formats.md. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { type DeviceId, isDeviceId } from '../../../../src-shared/basics/ids.ts'
import { isWallTime, writeJson } from '../../../../src-shared/basics/json.ts'
import type { AddFiles } from '../../../../src-shared/files/command.ts'
import { isHash, validateFile, validatePath } from '../../../../src-shared/files/file.ts'
import type { Replacement } from '../../../../src-shared/files/replacing.ts'
import { decodeEntry, encodeCommand } from '../../../logic/replicated/command-codec.ts'
import { logIndexMax } from '../../../network/transport/limits.ts'
import { readSmallFile, removeForGood, replaceFile } from '../../../storage/disk/durable.ts'
import {
  type JsonFile,
  memberOf,
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../../../storage/disk/json-file.ts'
import { listFile, namesDir } from '../../notes/stored-list.ts'
import type { Addition } from '../carried/addition.ts'
import type { FileChange } from '../changes/change.ts'
import type { QueueFormat } from './durable-queue.ts'

const clientSchema = z.custom<DeviceId>((id) => typeof id === 'string' && isDeviceId(id))

const namedFileSchema = z
  .object({
    source: z.string(),
    path: z.string(),
    hash: z.string(),
    size: z.int().min(0),
    type: z.string(),
  })
  .refine((file) => validateFile(file) === null)

/** `names/NUMBER` holds one `files.add`, encoded as a log entry. */
export const commandFiles: QueueFormat<AddFiles> = {
  numbersIn: (listing) => numbersAfter('', listing),
  pathOf: (number) => `${namesDir}/${number}`,
  async read(disk, number) {
    const bytes = await readSmallFile(disk, this.pathOf(number))
    const decoded = bytes === null ? null : decodeEntry(bytes)
    const command = decoded?.ok && decoded.value.kind === 'command' ? decoded.value.command : null
    return command?.kind === 'files.add' ? command : null
  },
  write(disk, number, command) {
    const entries = encodeCommand(command)
    if (!entries.ok) throw new Error('too many names for one command')
    return replaceFile(disk, this.pathOf(number), entries.value[0])
  },
  remove(disk, number) {
    return removeForGood(disk, this.pathOf(number))
  },
}

/** `names/replace-NUMBER` holds one new content for an existing name. */
export const replacementFiles = jsonFormat<Replacement>('replace-', {
  version: 1,
  schema: z.object({
    client: clientSchema,
    at: z.iso.datetime(),
    baseHash: z.string(),
    file: namedFileSchema,
  }),
})

const pathSchema = z.string().refine((path) => validatePath(path) === null)

/** `names/change-NUMBER` holds one rename, trashing or restoring. `FileChange` explains the fields. */
export const changeFiles = jsonFormat<FileChange>('change-', {
  version: 1,
  schema: z.object({
    at: z.iso.datetime(),
    source: z.string(),
    paths: z.array(pathSchema).min(1),
    hashes: z.array(z.string().refine(isHash)).min(1),
    action: z.discriminatedUnion('kind', [
      z.object({ kind: z.literal('rename'), to: pathSchema }),
      z.object({ kind: z.enum(['trash', 'restore']) }),
    ]),
    doneAt: z.int().min(0).optional(),
  }),
})

/** This many additions of maximum length fit into one stored file, and into one request to a peer. */
export const additionsPerBatch = 64

export const batchSchema = z
  .array(
    z.object({
      client: clientSchema,
      at: z.string().refine(isWallTime),
      base: z.int().min(0).max(logIndexMax),
      file: namedFileSchema,
    }),
  )
  .max(additionsPerBatch)

/** `names/carried-NUMBER` holds a batch of additions that other devices may hold too. */
export const batchFiles = jsonFormat<readonly Addition[]>('carried-', {
  version: 1,
  schema: z
    .object({ additions: z.array(z.unknown()), sha256: z.string() })
    .refine(({ additions, sha256 }) => sha256 === checksumOf(additions))
    .transform(({ additions }) => additions)
    .pipe(batchSchema),
  encode: (additions) => ({ additions, sha256: checksumOf(additions) }),
})

const trashItemSchema = z.object({ source: z.string(), path: z.string(), hash: z.string() })
export type TrashItem = z.infer<typeof trashItemSchema>

/** `names/brought-trash.json` lists what a join has brought from Trash. It goes back there once its names are committed. */
export const pendingTrashFile = listFile('brought-trash.json', trashItemSchema)

/** Those of the formats that have a version. */
export const pendingJsonFiles = [pendingTrashFile, batchFiles, replacementFiles, changeFiles]

/** Without a checksum, a damaged addition would be passed on to peers, and could take the name from an intact copy. */
function checksumOf(additions: unknown): string {
  return createHash('sha256').update(writeJson(additions)).digest('hex')
}

function jsonFormat<Item>(
  prefix: string,
  codec: Omit<JsonFile<Item>, 'path'>,
): JsonFile<Item> & QueueFormat<Item> {
  const family = { ...codec, path: `${namesDir}/${prefix}*` }
  return {
    ...family,
    numbersIn: (listing) => numbersAfter(prefix, listing),
    pathOf: (number) => memberOf(family, number).path,
    read: (disk, number) => readJsonFileOrNull(disk, memberOf(family, number)),
    write: (disk, number, item) => writeJsonFile(disk, memberOf(family, number), item),
    remove: (disk, number) => removeJsonFile(disk, memberOf(family, number)),
  }
}

function numbersAfter(prefix: string, listing: readonly string[]): number[] {
  const pattern = new RegExp(`^${prefix}(\\d+)$`)
  return listing
    .flatMap((name) => pattern.exec(name)?.[1] ?? [])
    .map(Number)
    .sort((a, b) => a - b)
}
