import { posix } from 'node:path'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames, homeOf, joinedPath, linkTo, relinked } from '../../../src-shared/files/links.ts'
import { homeOfNote } from '../attachments/note-home.ts'
import { type ExportedFile, isAsBrought, partsOfLink } from './export-files.ts'
import type { ExportedNote, ExportPath } from './export-paths.ts'

/** One link, as the export writes it and as the note has it. */
export type ChangedLink = [written: string, original: string]

/** Changes the links that would lead to another file, or to none, in an export. All other text stays as it is. */
export class ExportLinks {
  readonly #inQuire: FileNames
  readonly #inExport: FileNames
  readonly #paths: ReadonlyMap<FileRecord, string>

  constructor(files: readonly ExportedFile[]) {
    this.#paths = new Map(files.map(({ path, file }) => [file, path]))
    this.#inQuire = new FileNames(this.#paths.keys())
    this.#inExport = new FileNames(files.map(({ path, file }) => ({ ...file, source: '', path })))
  }

  /** The text to export, and what `withOriginalLinks` needs to undo the changes. */
  textOf(exported: ExportPath<ExportedNote>): { text: string; links: ChangedLink[] } {
    const { body } = exported.note
    if (this.#paths.size === 0) return { text: body, links: [] }
    const all: ChangedLink[] = []
    const text = relinked(body, (link, from) => {
      const written = this.#changed(link, exported, body.endsWith('[[', from))
      all.push([written ?? link, link])
      return written
    })
    const changed = new Set(all.filter(([a, b]) => a !== b).map(([written]) => written))
    return { text, links: all.filter(([written]) => changed.has(written)) }
  }

  #changed(link: string, { path, note }: ExportPath<ExportedNote>, isWiki: boolean): string | null {
    const file = this.#inQuire.find(link, homeOfNote(note.origin))
    if (file === null) return null
    const home = homeOf('', path)
    const { said, fragment } = partsOfLink(link, file)
    const found = this.#inExport.find(link, home)
    if (found?.hash === file.hash) {
      // Other programs need the exact path, unless the link works as it did before the import.
      const isAsBefore = found.path === file.path && isAsBrought(path, note, file)
      if (isAsBefore || found.path.normalize() === joinedPath(home.folder.normalize(), said))
        return null
    }
    const target = posix.relative(`/${home.folder}`, `/${this.#paths.get(file)}`)
    const isPlain = isWiki && !/[[\]|#]/.test(target)
    return (isPlain ? target : linkTo(target).replaceAll("'", '%27')) + fragment
  }
}

/** Undoes the changes of an export, also in a text that was edited since. */
export function withOriginalLinks(text: string, links: readonly ChangedLink[]): string {
  if (links.length === 0) return text
  const originals = new Map<string, string[]>(links.map(([written]) => [written, []]))
  for (const [written, original] of links.toReversed()) originals.get(written)?.push(original)
  return relinked(text, (link) => {
    const left = originals.get(link) ?? []
    return (left.length > 1 ? left.pop() : left[0]) ?? null
  })
}
