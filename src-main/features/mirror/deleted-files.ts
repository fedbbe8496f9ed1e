/** [I25] `mirror/deleted.json`: the files that another program has deleted and the mirror writes again, until the user decides. */
import { z } from 'zod'
import { addressOf } from '../../../src-shared/files/file.ts'
import type { DeletedFile } from '../../../src-shared/ipc/backups.ts'
import { mirrorDir } from '../../core/data-dir/layout.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'
import type { Layout } from './layout.ts'
import type { Records } from './records.ts'

/** The next ones are listed when these are decided. */
export const deletedListedMax = 1_000

/** The paths are hashed, because a file's name must not outlive its note. */
const schema = z.object({ token: z.string(), hashes: z.array(z.string()) })

const file: JsonFile<z.infer<typeof schema>> = {
  path: `${mirrorDir}/deleted.json`,
  version: 1,
  schema,
  isCache: true,
}

export class DeletedFiles {
  readonly #disk: Disk
  readonly #token: string
  #paths: readonly string[] = []

  /** `token`: that of the mirror's folder. */
  constructor(disk: Disk, token: string) {
    this.#disk = disk
    this.#token = token
  }

  async load({ contents, pasts }: Records): Promise<this> {
    const stored = await readJsonFileOrNull(this.#disk, file)
    if (stored?.token !== this.#token || stored.hashes.length === 0) return this
    const hashes = new Set(stored.hashes)
    const recorded = new Set([...contents.keys(), ...pasts.keys()])
    this.#paths = [...recorded].filter((path) => hashes.has(sha256(path))).sort()
    return this
  }

  listedIn(layout: Layout): DeletedFile[] {
    return this.#paths.slice(0, deletedListedMax).flatMap((path): DeletedFile[] => {
      const note = layout.noteAt(path)
      if (note !== undefined) return [{ path, note }]
      const attachment = layout.files.get(path)
      return attachment === undefined ? [] : [{ path, attachment: addressOf(attachment) }]
    })
  }

  add(paths: readonly string[]): Promise<void> {
    return this.#save([...new Set([...this.#paths, ...paths])])
  }

  drop(isDropped: (path: string) => boolean): Promise<void> {
    return this.#save(this.#paths.filter((path) => !isDropped(path)))
  }

  async #save(paths: string[]): Promise<void> {
    if (paths.length === this.#paths.length) return
    const hashes = paths.map((path) => sha256(path))
    await writeJsonFile(this.#disk, file, { token: this.#token, hashes })
    this.#paths = paths.sort()
  }
}
