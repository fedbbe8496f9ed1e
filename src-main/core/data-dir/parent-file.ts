import { z } from 'zod'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  type JsonFile,
  oneLine,
  readJsonFileOrNull,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'

const parentSchema = z.object({
  clusterId: z.string(),
  index: z.int().min(0),
  /** ISO 8601 UTC. */
  at: z.string(),
})

/** The group that this one was recovered from, and the last index that the recovering device knew to be committed. */
export type Parent = Readonly<z.infer<typeof parentSchema>>

/** Stored with the identity, so that both move together. */
export const parentFile: JsonFile<Parent> = {
  path: 'identity/parent.json',
  version: 1,
  schema: parentSchema,
  stringify: oneLine,
}

export function writeParent(disk: Disk, parent: Parent): Promise<void> {
  return writeJsonFile(disk, parentFile, parent)
}

/** Null if the group was not recovered from another one, or the file is unreadable. */
export function readParent(disk: Disk): Promise<Parent | null> {
  return readJsonFileOrNull(disk, parentFile)
}
