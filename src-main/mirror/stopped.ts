/** Which note each file stood for when mirroring stopped. It holds no names and no text, so deleting a note leaves nothing to erase. */
import { z } from 'zod'
import { isNoteId, type NoteId } from '../../src-shared/base/ids.ts'
import { parseJson, writeJson } from '../../src-shared/base/json.ts'
import { mirrorDir } from '../data-dir/layout.ts'
import type { Disk } from '../disk/disk.ts'
import { replaceFile } from '../disk/durable.ts'
import { type Content, sha256 } from './records.ts'

const name = 'stopped.json'
const schema = z.object({
  version: z.literal(1),
  /** By the SHA-256 of the path. */
  files: z.record(z.string(), z.object({ noteId: z.string().refine(isNoteId), hash: z.string() })),
})

export type StoppedFiles = (
  path: string,
) => { readonly noteId: NoteId; readonly hash: string } | undefined

export async function saveStopped(
  disk: Disk,
  contents: ReadonlyMap<string, Content>,
): Promise<void> {
  const files = [...contents].flatMap(([path, { noteId, hash }]) =>
    noteId === null ? [] : [[sha256(path), { noteId, hash }]],
  )
  if (files.length === 0) return
  const stored = { version: 1, files: Object.fromEntries(files) }
  await replaceFile(disk, `${mirrorDir}/${name}`, writeJson(stored))
}

export async function loadStopped(disk: Disk): Promise<StoppedFiles> {
  if (!(await disk.names(mirrorDir)).includes(name)) return () => undefined
  const size = (await disk.list(mirrorDir)).find((entry) => entry.name === name)?.size ?? 0
  const stored = parseJson(await disk.read(`${mirrorDir}/${name}`, 0, size), schema)
  return (path) => stored?.files[sha256(path)]
}
