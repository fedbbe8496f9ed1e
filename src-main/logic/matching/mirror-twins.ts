import { pushTo } from '../../../src-shared/base/collections.ts'
import type { FileRecord, NamedFile } from '../../../src-shared/files/file.ts'
import { nameKey } from '../../../src-shared/markdown/paths.ts'
import { nameOf } from '../../../src-shared/notes/file-path.ts'

/** The import source of the notes and attachments that the mirror found in its folder. */
export const mirrorSource = 'Mirror'

/** The same path with the same content, under the mirror's source and under an import's, is one attachment. */
export class MirrorTwins {
  readonly #byName = new Map<string, FileRecord[]>()

  constructor(records: Iterable<FileRecord>) {
    for (const record of records) {
      if (record.state === 'active') pushTo(this.#byName, nameKey(nameOf(record.path)), record)
    }
  }

  /** Whether a record can stand in for the file. Not if a link that finds nothing in its own source could find a third file. */
  has(file: NamedFile): boolean {
    return this.#has(file, (path, other) => path === other)
  }

  /** The same, where one of the two paths has one more folder at its start. */
  hasApartFromTop(file: NamedFile): boolean {
    const below = (path: string) => path.slice(path.indexOf('/') + 1)
    return this.#has(file, (path, other) => below(path) === other || below(other) === path)
  }

  #has(file: NamedFile, fits: (path: string, other: string) => boolean): boolean {
    const alike = this.#byName.get(nameKey(nameOf(file.path))) ?? []
    const twin = alike.find(
      ({ source, path, hash }) =>
        hash === file.hash &&
        fits(nameKey(path), nameKey(file.path)) &&
        (source === mirrorSource) !== (file.source === mirrorSource),
    )
    return (
      twin !== undefined &&
      alike.every(({ source, hash }) => source === twin.source || hash === file.hash)
    )
  }
}
