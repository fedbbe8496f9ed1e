/** Links find a data note by the rules for files, as they did while it was one. */

import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { type FileNames, linkTo } from '../../../src-shared/files/links.ts'
import { noteLink } from '../../../src-shared/ipc/note-link.ts'
import type { LinkName } from '../../../src-shared/links/name-table.ts'
import { wikiSpelling } from '../../../src-shared/markdown/wiki-spelling.ts'
import { homeOfNote } from '../notes/note-home.ts'
import type { NoteReader } from './note-reader.ts'

export interface DataLinksPorts {
  readonly notes: Pick<NoteReader, 'note'>
  fileNames(): FileNames
  fileOf(id: NoteId): FileRecord | null
}

export class DataLinks {
  readonly #ports: DataLinksPorts

  constructor(ports: DataLinksPorts) {
    this.#ports = ports
  }

  /** The data note outside the trash that a link in the note `from` means. */
  resolve(from: NoteId, { form, name }: LinkName): NoteId | undefined {
    if (dataKindOfPath(name) === null) return undefined
    const { notes, fileNames } = this.#ports
    const home = homeOfNote(notes.note(from)?.origin ?? null)
    const file = fileNames().find(form === 'wiki' ? `[[${name}]]` : linkTo(name), home)
    return file?.state === 'active' ? file.note : undefined
  }

  /** With a number, if another note had its name first. "": it is no data note. */
  pathOf(id: NoteId): string {
    return this.#ports.fileOf(id)?.path ?? ''
  }

  /** The shortest target for a new wiki link. */
  wikiLinkTo(from: NoteId, id: NoteId): string {
    const path = this.pathOf(id)
    const finds = (name: string): boolean =>
      wikiSpelling(name) === name && this.resolve(from, { form: 'wiki', name }) === id
    return [fileNameOf(path), path].find(finds) ?? noteLink(id)
  }
}
