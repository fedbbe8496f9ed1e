import { z } from 'zod'
import { parseJson } from '../../../src-shared/base/json.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { readSmallFile, replaceFile } from '../../storage/disk/durable.ts'

/** Stored with the identity, so that both move together. */
const parentFile = 'identity/parent.json'
const parentSchema = z.object({
  clusterId: z.string(),
  index: z.int().min(0),
  /** ISO 8601 UTC. */
  at: z.string(),
})
const schema = parentSchema.extend({ version: z.literal(1) })

/** The group that this one was recovered from, and the last index that the recovering device knew to be committed. */
export type Parent = Readonly<z.infer<typeof parentSchema>>

export async function writeParent(disk: Disk, parent: Parent): Promise<void> {
  const text = JSON.stringify({ version: 1, ...parent })
  await replaceFile(disk, parentFile, new TextEncoder().encode(`${text}\n`))
}

/** Null if the group was not recovered from another one, or the file is unreadable. */
export async function readParent(disk: Disk): Promise<Parent | null> {
  const file = parseJson(await readSmallFile(disk, parentFile), schema)
  return file && { clusterId: file.clusterId, index: file.index, at: file.at }
}
