/**
 * Renames that are not finished, one file each. `N.json` is written before the first edit, so that a start after a crash can
 * make the rest. It becomes `N.saved.json` when all edits are in the outbox, and goes when the group has them.
 */

import { z } from 'zod'
import { isNoteId } from '../../../../src-shared/base/ids.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import {
  makeDurableDir,
  removeForGood,
  syncDirOrFail,
  temporarySuffix,
} from '../../../storage/disk/durable.ts'
import {
  type JsonFile,
  memberOf,
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../../../storage/disk/json-file.ts'
import type { RenamePlan } from './rename-plan.ts'

const renamesDir = 'renames'

const id = z.string().refine(isNoteId)
const path = z.object({ folder: z.string(), name: z.string() })
const written = z.tuple([z.enum(['wiki', 'markdown', 'tag']), z.string(), z.string().nullable()])
const metadataEditSchema = z.union([
  z.object({ kind: z.literal('title'), title: z.string().nullable() }),
  z.object({
    kind: z.literal('set'),
    field: z.string(),
    value: z.union([z.string(), z.number(), z.boolean(), z.null()]),
  }),
])
const schema = z.object({
  tag: z.object({ from: z.string(), to: z.string() }).optional(),
  witness: z.object({ id, filing: z.string() }).optional(),
  changes: z.array(
    z.object({
      id,
      from: path,
      to: path,
      wishes: z.array(metadataEditSchema),
      rivals: z.array(id),
    }),
  ),
  repairs: z.array(
    z.object({
      id,
      rewrites: z.array(
        z.object({ before: written, after: written, target: id.nullable(), around: z.string() }),
      ),
    }),
  ),
})

/** Version 1 had no tags. */
export const renameFiles: JsonFile<RenamePlan> = {
  path: `${renamesDir}/*.json`,
  version: 2,
  schema,
  migrations: { 1: schema },
  encode: ({ tag, witness, changes, repairs }) => ({ tag, witness, changes, repairs }),
}

export interface JournalEntry {
  readonly number: number
  readonly plan: RenamePlan
  readonly isSaved: boolean
}

export class RenameJournal {
  readonly #disk: Disk
  #last = 0

  constructor(disk: Disk) {
    this.#disk = disk
  }

  /** Call first. Oldest first. A damaged file is dropped: former names keep its links working. */
  async open(): Promise<readonly JournalEntry[]> {
    const entries: JournalEntry[] = []
    for (const name of await this.#disk.names(renamesDir)) {
      const path = `${renamesDir}/${name}`
      if (name.endsWith(temporarySuffix)) await removeForGood(this.#disk, path)
      const [, digits, saved] = /^(\d+)(\.saved)?\.json$/.exec(name) ?? []
      if (digits === undefined) continue
      const file = { ...renameFiles, path }
      const plan = await readJsonFileOrNull(this.#disk, file)
      if (plan === null) await removeJsonFile(this.#disk, file)
      else entries.push({ number: Number(digits), plan, isSaved: saved !== undefined })
    }
    entries.sort((a, b) => a.number - b.number)
    this.#last = entries.at(-1)?.number ?? 0
    return entries
  }

  async begin(plan: RenamePlan): Promise<number> {
    const number = ++this.#last
    await makeDurableDir(this.#disk, renamesDir)
    await writeJsonFile(this.#disk, begun(number), plan)
    return number
  }

  async saved(number: number): Promise<void> {
    await this.#disk.rename(begun(number).path, saved(number).path)
    await syncDirOrFail(this.#disk, renamesDir)
  }

  async end(number: number): Promise<void> {
    await removeJsonFile(this.#disk, begun(number))
    await removeJsonFile(this.#disk, saved(number))
  }
}

function begun(number: number): JsonFile<RenamePlan> {
  return memberOf(renameFiles, number)
}

function saved(number: number): JsonFile<RenamePlan> {
  return memberOf(renameFiles, `${number}.saved`)
}
