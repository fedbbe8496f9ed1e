/** Names arriving notes so that they take over no link, day or week of the notes that are here. */
import { dataKindField } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { withinBytes } from '../../../src-shared/basics/utf8.ts'
import { linkTo } from '../../../src-shared/files/links.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { unpackLink } from '../../../src-shared/links/note-links.ts'
import { type NoteNames, namesOf, remembering } from '../../../src-shared/links/note-names.ts'
import { noTextNames, textNamesOf } from '../../../src-shared/links/text-names.ts'
import { toStoredFields } from '../../../src-shared/notes/fields.ts'
import {
  type FieldMap,
  inOrder,
  withField,
} from '../../../src-shared/notes/replicated/field-map.ts'
import { foldName } from '../../../src-shared/notes/scope.ts'
import { fileStemOf, titleBytesMax } from '../../core/note-files/export-paths.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { ArrivingNote } from './arriving-note.ts'
import type { MovingParts } from './parts.ts'

export interface NamedNote {
  readonly note: ArrivingNote
  readonly names: NoteNames
  readonly fields: FieldMap
}

/** Whether the note would be opened in place of this collection's own daily or weekly note. */
export type TakesPeriod = (
  note: Pick<NoteSummary, 'id' | 'title' | 'notebook' | 'trashed'>,
) => boolean

/** Leaves room for a number in a title, and in the file name that is made of it. */
const stemBytesMax = titleBytesMax - 10

/** The link index must be current. */
export class Naming {
  readonly #parts: MovingParts
  readonly #arriving: ReadonlySet<NoteId>
  readonly #takesPeriod: TakesPeriod
  /** The file names of the arriving canvases and view specs, folded. */
  readonly #fileNames = new Set<string>()

  constructor(parts: MovingParts, arriving: ReadonlySet<NoteId>, takesPeriod: TakesPeriod) {
    this.#parts = parts
    this.#arriving = arriving
    this.#takesPeriod = takesPeriod
  }

  /** A copy that an earlier request has made keeps its name. */
  name(note: ArrivingNote, id: NoteId): NamedNote {
    const present = this.#parts.links.index.names.get(id)
    if (present !== undefined) return { note, names: present, fields: {} }
    let named = this.#withTitle(note, id, note.title)
    const stem = withinBytes(note.title, stemBytesMax)
    for (let number = 2; this.#isTaken(named.names); number++)
      named = this.#withTitle(note, id, `${stem} ${number}`.trim())
    this.#fileNames.add(foldName(fileNameOf(named.names)))
    return named
  }

  /** The note has its path only since now, however old it is. So one that is here with the same path goes first. */
  #withTitle(note: ArrivingNote, id: NoteId, title: string): NamedNote {
    const { dataKind, formerName = '', createdAt } = note
    const since = this.#parts.clock.wall()
    const paths = [formerName, title].map((name) => ({ folder: note.notebook ?? '', name, since }))
    const own = inOrder({ ...toStoredFields(note), ...(dataKind && { [dataKindField]: dataKind }) })
    const fields = remembering(own, paths).reduce(withField, own)
    const inText = dataKind ? noTextNames : textNamesOf(note.body)
    return { note, fields, names: namesOf({ id, title, fields, origin: null, createdAt }, inText) }
  }

  /** A canvas or a view spec needs a free name, like any file. Another note may share its name, as long as no link, day or week prefers it. */
  #isTaken(names: NoteNames): boolean {
    if (names.dataKind === undefined) {
      const note = { ...names, notebook: names.folder || null, trashed: false }
      return this.#takesPeriod(note) || this.#takesLink(names)
    }
    const name = fileNameOf(names)
    const found = this.#parts.attachments.names.find(linkTo(name), homeOfNote(null))
    return found !== null || this.#fileNames.has(foldName(name))
  }

  /** Only by its title, since no number changes its other names. */
  #takesLink(names: NoteNames): boolean {
    const { index } = this.#parts.links
    const titled = { ...names, ...noTextNames, formerNames: [] }
    const after = index.names.with([titled])
    return [...index.linkersOf([titled])].some((id) => {
      const from = this.#arriving.has(id) ? undefined : index.get(id)
      return from?.text?.links.map(unpackLink).some((link) => {
        const meant = index.names.resolve(from.names, link)?.note.id
        return meant !== undefined && after.resolve(from.names, link)?.note.id !== meant
      })
    })
  }
}

function fileNameOf({ title, ending }: NoteNames): string {
  return fileStemOf({ title, body: '' }) + ending
}
