/** The files in the data directory by which programs on this machine find a running device. */

import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { writeAtomically } from '../../storage/disk/durable.ts'
import {
  decodeJsonFile,
  encodeJsonFile,
  type JsonFile,
  type JsonFileError,
  oneLine,
  type Schema,
} from '../../storage/disk/json-file.ts'
import { retryWhileBusy } from '../../storage/host/busy-retry.ts'
import { withDisk } from '../../storage/host/node-disk.ts'

/** DIR/api.json: how a script on this machine finds the API of a running device. */
export interface ApiFile {
  readonly api: string
  readonly token: string
  readonly peer: string
  readonly deviceId: string
  readonly pid: number
}

/** DIR/channel.json: how the `quire` command finds the running desktop app. */
export interface ChannelAddress {
  /** A Unix socket, or a named pipe on Windows. */
  readonly socket: string
  /** The socket's owner; -1 on Windows. */
  readonly uid: number
  readonly token: string
}

/** Both files are caches: they describe one process, and whoever holds the directory's lock replaces them. */
const apiFile: JsonFile<ApiFile> = {
  path: 'api.json',
  version: 1,
  isCache: true,
  schema: schemaWith('api'),
  stringify: oneLine,
}

const channelFile: JsonFile<ChannelAddress> = {
  path: 'channel.json',
  version: 1,
  isCache: true,
  schema: schemaWith('socket'),
  stringify: oneLine,
}

/** Checks only the address, and without zod, which every `quire` command would have to load. A client probes the rest. */
function schemaWith<Content>(address: keyof Content & string): Schema<Content> {
  return {
    safeParse: (fields) => {
      const { version: _, ...content } = Object(fields)
      return { data: typeof content[address] === 'string' ? content : undefined }
    },
  }
}

export function writeApiFile(dataDir: string, content: ApiFile): Promise<void> {
  return write(dataDir, apiFile, content)
}

export function writeChannelFile(dataDir: string, address: ChannelAddress): Promise<void> {
  return write(dataDir, channelFile, address)
}

/** Replaces the file atomically. Only the owner may read it, because it holds the token. */
function write<Content>(dataDir: string, file: JsonFile<Content>, content: Content): Promise<void> {
  const bytes = encodeJsonFile(file, content)
  return withDisk(dataDir, (disk) => writeAtomically(disk, file.path, bytes))
}

async function read<Content>(
  dataDir: string,
  file: JsonFile<Content>,
): Promise<Outcome<Content | null, JsonFileError>> {
  const bytes = await readFile(join(dataDir, file.path)).catch(() => null)
  return bytes === null ? ok(null) : decodeJsonFile(file, bytes)
}

/** Null if the file is missing or damaged. */
export async function readApiFile(dataDir: string): Promise<ApiFile | null> {
  const content = await read(dataDir, apiFile)
  if (content.ok) return content.value
  if (content.error.kind !== 'newer') return null
  throw new Error('api.json was written by a newer version of Quire. Update Quire on this device.')
}

/** Null if the file is missing, damaged or of a newer version. */
export async function readChannelFile(dataDir: string): Promise<ChannelAddress | null> {
  const address = await read(dataDir, channelFile)
  return address.ok ? address.value : null
}

/** If the file stays, the next start replaces it. */
export async function removeApiFile(dataDir: string, name = 'api.json'): Promise<void> {
  await retryWhileBusy(() => rm(join(dataDir, name), { force: true })).catch(() => undefined)
}
