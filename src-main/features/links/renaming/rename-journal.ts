/**
 * Renames that are not finished, one file each. `N.json` is written before the first edit, so that a start after a crash can
 * make the rest. It becomes `N.saved.json` when all edits are in the outbox, and goes when the group has them.
 */
import { z } from 'zod'
import { isNoteId } from '../../../../src-shared/base/ids.ts'
import { readJson, writeJson } from '../../../../src-shared/base/json.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import {
  makeDurableDir,
  readIfThere,
  removeForGood,
  replaceFile,
  syncDirOrFail,
} from '../../../storage/disk/durable.ts'
import type { RenamePlan } from './rename-plan.ts'

const renamesDir = 'renames'
/** Version 1 had no tags. */
const version = 2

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
  version: z.literal([1, version]),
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
    for (const { name, size } of await this.#disk.list(renamesDir)) {
      const file = `${renamesDir}/${name}`
      const [, digits, saved] = /^(\d+)(\.saved)?\.json$/.exec(name) ?? []
      const bytes = digits === undefined ? null : await readIfThere(this.#disk, file, 0, size)
      const plan = bytes === null ? undefined : schema.safeParse(readJson(bytes)).data
      if (plan === undefined) await removeForGood(this.#disk, file)
      else entries.push({ number: Number(digits), plan, isSaved: saved !== undefined })
    }
    entries.sort((a, b) => a.number - b.number)
    this.#last = entries.at(-1)?.number ?? 0
    return entries
  }

  async begin({ tag, witness, changes, repairs }: RenamePlan): Promise<number> {
    const number = ++this.#last
    await makeDurableDir(this.#disk, renamesDir)
    await replaceFile(
      this.#disk,
      begun(number),
      writeJson({ version, tag, witness, changes, repairs }),
    )
    return number
  }

  async saved(number: number): Promise<void> {
    await this.#disk.rename(begun(number), saved(number))
    await syncDirOrFail(this.#disk, renamesDir)
  }

  async end(number: number): Promise<void> {
    await removeForGood(this.#disk, begun(number))
    await removeForGood(this.#disk, saved(number))
  }
}

function begun(number: number): string {
  return `${renamesDir}/${number}.json`
}

function saved(number: number): string {
  return `${renamesDir}/${number}.saved.json`
}
