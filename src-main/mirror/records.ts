/** `mirror/` in the data directory: for each file of the mirror, what Quire last wrote there or took from there. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { isNoteId } from '../../src-shared/base/ids.ts'
import { parseJson, writeJson } from '../../src-shared/base/json.ts'
import { copyString } from '../../src-shared/notes/evicted-text.ts'
import { derivedTitle } from '../../src-shared/notes/title.ts'
import { mirrorDir } from '../data-dir/layout.ts'
import type { Disk } from '../disk/disk.ts'
import {
  makeDurableDir,
  readIfThere,
  removeIfThere,
  syncDirOrFail,
  writeAtomically,
} from '../disk/durable.ts'

export const mirrorVersion = 1

const contentSchema = z.object({
  /** SHA-256 of the file's bytes. */
  hash: z.string(),
  /** Size and time of the file: while they stay, it is not read. */
  stamp: z.string(),
  /** Null: an attachment. */
  noteId: z.string().refine(isNoteId).nullable(),
})

/** The note's text that the file stands for, which is the base when another program's change is merged. */
const baseSchema = z.object({
  text: z.string(),
  links: z.array(z.tuple([z.string(), z.string()])),
})

const entrySchema = contentSchema.extend({ base: baseSchema.nullable() })
const recordSchema = z.object({
  version: z.literal(mirrorVersion),
  path: z.string(),
  now: entrySchema,
  /** What the file holds if a crash came before `now` was in place. */
  before: entrySchema.nullable(),
})

export type Content = z.infer<typeof contentSchema>
export type Entry = z.infer<typeof entrySchema>
export type MirrorRecord = z.infer<typeof recordSchema>

export function sha256(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex')
}

/** Texts stay on the disk. A change is durable when its call resolves. */
export class Records {
  readonly #disk: Disk
  readonly contents = new Map<string, Content>()
  /** The title that the text of each note's file gives. */
  readonly titles = new Map<string, string>()

  constructor(disk: Disk) {
    this.#disk = disk
  }

  /** `wasPlaced` tells whether a record's last write reached its file. A record that cannot be read is left out. */
  async load(wasPlaced: (record: MirrorRecord) => Promise<boolean>): Promise<void> {
    await makeDurableDir(this.#disk, mirrorDir)
    for (const { name, size } of await this.#disk.list(mirrorDir)) {
      if (!name.endsWith('.record')) continue
      const record = parseJson(await this.#disk.read(`${mirrorDir}/${name}`, 0, size), recordSchema)
      if (record === null) continue
      const { path, now, before } = record
      if (await wasPlaced(record)) this.#remember(path, now)
      else await (before === null ? this.remove(path) : this.put(path, before))
    }
  }

  async entry(path: string): Promise<Entry | null> {
    const content = this.contents.get(path)
    if (content === undefined) return null
    // Most records are short, and a read allocates what it asks for.
    for (let size = 64 * 1024; ; size *= 16) {
      const bytes = await readIfThere(this.#disk, fileOf(path), 0, size)
      if (bytes?.length === size) continue
      return { ...content, base: parseJson(bytes, recordSchema)?.now.base ?? null }
    }
  }

  async put(path: string, now: Entry, before: Entry | null = null): Promise<void> {
    const record: MirrorRecord = { version: mirrorVersion, path, now, before }
    await writeAtomically(this.#disk, fileOf(path), writeJson(record))
    await syncDirOrFail(this.#disk, mirrorDir)
    this.#remember(path, now)
  }

  async remove(path: string): Promise<void> {
    await removeIfThere(this.#disk, fileOf(path))
    await syncDirOrFail(this.#disk, mirrorDir)
    this.contents.delete(path)
    this.titles.delete(path)
  }

  #remember(path: string, { hash, stamp, noteId, base }: Entry): void {
    if (base !== null) this.titles.set(path, copyString(derivedTitle(base.text)))
    this.contents.set(path, { hash, stamp, noteId })
  }
}

/** For a mirror that is turned off or moves to another folder. */
export async function forgetRecords(disk: Disk): Promise<void> {
  const names = (await disk.names(mirrorDir)).filter((name) => name.includes('.record'))
  for (const name of names) await removeIfThere(disk, `${mirrorDir}/${name}`)
  if (names.length > 0) await syncDirOrFail(disk, mirrorDir)
}

function fileOf(path: string): string {
  return `${mirrorDir}/${sha256(path)}.record`
}
