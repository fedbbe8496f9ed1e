import { pushTo } from '../../../src-shared/basics/collections.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { FileRecord, NamedFile } from '../../../src-shared/files/file.ts'
import { nameKey } from '../../../src-shared/markdown/paths.ts'

/** The import source of the notes and attachments that the mirror found in its folder. */
export const mirrorSource = 'Mirror'

/** The id of the note that this one was folded into. It stays when a user restores the note, which is then left alone. */
export const originalField = 'foldedInto'

/** The same path with the same content, under the mirror's source and under an import's, is one attachment. */
export class MirrorCounterparts {
  readonly #byName = new Map<string, FileRecord[]>()

  constructor(records: Iterable<FileRecord>) {
    for (const record of records) {
      if (record.state === 'active') pushTo(this.#byName, nameKey(fileNameOf(record.path)), record)
    }
  }

  /** Whether a record can stand in for the file. Not if a link that finds nothing in its own source could find a third file. */
  has(file: NamedFile): boolean {
    return this.#has(file, (path, other) => path === other)
  }

  /** The same, where one of the two paths has one more folder at its start. */
  hasApartFromTop(file: NamedFile): boolean {
    return this.#has(file, differsByTop)
  }

  /** The records that would be the file's counterparts if they had its content. Those with exactly its path come first. */
  candidatesFor(file: Pick<NamedFile, 'source' | 'path'>): readonly FileRecord[] {
    const key = nameKey(file.path)
    const alike = (this.#byName.get(nameKey(fileNameOf(file.path))) ?? []).filter(
      ({ source }) => (source === mirrorSource) !== (file.source === mirrorSource),
    )
    return [
      ...alike.filter(({ path }) => nameKey(path) === key),
      ...alike.filter(({ path }) => nameKey(path) !== key && differsByTop(nameKey(path), key)),
    ]
  }

  #has(file: NamedFile, fits: (path: string, other: string) => boolean): boolean {
    const alike = this.#byName.get(nameKey(fileNameOf(file.path))) ?? []
    const counterpart = alike.find(
      ({ source, path, hash }) =>
        hash === file.hash &&
        fits(nameKey(path), nameKey(file.path)) &&
        (source === mirrorSource) !== (file.source === mirrorSource),
    )
    return (
      counterpart !== undefined &&
      alike.every(({ source, hash }) => source === counterpart.source || hash === file.hash)
    )
  }
}

function differsByTop(path: string, other: string): boolean {
  const below = (whole: string): string => whole.slice(whole.indexOf('/') + 1)
  return below(path) === other || below(other) === path
}
