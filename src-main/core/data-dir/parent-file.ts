import { z } from 'zod'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  type JsonFile,
  oneLine,
  readJsonFileOrNull,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'

const ancestorSchema = z.object({
  clusterId: z.string(),
  index: z.int().min(0),
  /** When this device restored a backup of that group. Absent after a recovery. */
  restoredAt: z.string().optional(),
})
const parentSchema = ancestorSchema.extend({
  /** ISO 8601 UTC. */
  at: z.string(),
  /** The groups that the parent descends from, nearest first. */
  earlier: z.array(ancestorSchema).readonly().default([]),
})

/** A group that was recovered, and the last index that the recovering device knew to be committed. */
export type Ancestor = Readonly<z.infer<typeof ancestorSchema>>

/** The group that this one was recovered from. */
export type Parent = Readonly<z.infer<typeof parentSchema>>

/** Stored with the identity, so that both move together. Version 2 adds `earlier`, and 3 `restoredAt`. */
export const parentFile: JsonFile<Parent> = {
  path: 'identity/parent.json',
  version: 3,
  schema: parentSchema,
  migrations: { 1: parentSchema, 2: parentSchema },
  stringify: oneLine,
}

/** `ancestors`: nearest first. Writes nothing without any. */
export async function writeParent(
  disk: Disk,
  [parent, ...earlier]: readonly Ancestor[],
  at: string,
): Promise<void> {
  if (parent !== undefined) await writeJsonFile(disk, parentFile, { ...parent, at, earlier })
}

/** Null if the group was not recovered from another one, or the file is unreadable. */
export function readParent(disk: Disk): Promise<Parent | null> {
  return readJsonFileOrNull(disk, parentFile)
}

/** Nearest first. */
export function ancestorsOf(parent: Parent | null): readonly Ancestor[] {
  if (parent === null) return []
  const { at: _foundedAt, earlier, ...nearest } = parent
  return [nearest, ...earlier]
}
