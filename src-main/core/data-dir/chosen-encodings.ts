/** `encodings/chosen.json`: the encodings that the user has chosen for the sources of imports, and for the mirror's folder. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { makeDurableDir } from '../../storage/disk/durable.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'
import { encodingsDir } from './layout.ts'

/** Beyond this many, the oldest choice is forgotten, and the user is asked again. */
export const chosenEncodingsMax = 1_000

/** What a choice is for, and the name of the source or the token of the folder. */
export type ChoiceKey = readonly [use: 'texts' | 'names' | 'mirror', source: string]

const schema = z.object({ chosen: z.array(z.object({ key: z.string(), encoding: z.string() })) })

const file: JsonFile<z.infer<typeof schema>> = {
  path: `${encodingsDir}/chosen.json`,
  version: 1,
  schema,
  isCache: true,
}

/** An import and the mirror may write at the same time. */
const locks = new WeakMap<Disk, Lock>()

export async function readChosenEncoding(disk: Disk, key: ChoiceKey): Promise<string | null> {
  const hash = hashOf(key)
  const stored = await readJsonFileOrNull(disk, file)
  return stored?.chosen.find((each) => each.key === hash)?.encoding ?? null
}

export function saveChosenEncoding(disk: Disk, key: ChoiceKey, encoding: string): Promise<void> {
  const hash = hashOf(key)
  const lock = locks.get(disk) ?? new Lock()
  locks.set(disk, lock)
  return lock.run(async () => {
    const stored = await readJsonFileOrNull(disk, file)
    const others = stored?.chosen.filter((each) => each.key !== hash) ?? []
    const chosen = [...others, { key: hash, encoding }].slice(-chosenEncodingsMax)
    await makeDurableDir(disk, encodingsDir)
    await writeJsonFile(disk, file, { chosen })
  })
}

/** A file's name must not outlive its note. */
function hashOf(key: ChoiceKey): string {
  return createHash('sha256').update(JSON.stringify(key)).digest('base64url')
}
