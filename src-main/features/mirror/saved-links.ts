/** [I18] What the new links in the files of one scan mean in the folder. Quire's names may differ, so the link keeper is told. */
import { pushTo } from '../../../src-shared/basics/collections.ts'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { nameKey, PathIndex } from '../../../src-shared/markdown/paths.ts'
import { pairLinks, sitesInNote } from '../../core/link-keeping/anchors.ts'
import type { Meaning } from '../../core/link-keeping/meanings.ts'
import type { Pin } from '../../core/link-keeping/pins.ts'
import { targetOf } from '../../core/link-keeping/targets.ts'
import type { Layout } from './layout.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import type { Records } from './records.ts'

interface Session {
  readonly records: Records
  readonly notes: MirroredNotes
  readonly layout: Layout
}

type Written = Pick<MarkdownLink, 'kind' | 'path'>

/** A file's text, the note's text that it stands for, and the note's text that the save started from. */
interface SavedTexts {
  readonly inFile: string
  readonly inNote: string
  readonly base: string
  readonly modifiedAt: string
}

/** A save's author has not seen what the mirror placed or removed up to this long after it. An older date may be that of a copy's original. */
export const unseenMsMax = 60_000

export class SavedLinks {
  readonly #session: Session
  #moved: ReadonlyMap<string, NoteId> = new Map()
  #newPaths: ReadonlySet<string> = new Set()
  #newNames: ReadonlySet<string> = new Set()
  #files: PathIndex<string> | null = null
  #removed: ReadonlyMap<string, readonly string[]> | null = null

  constructor(session: Session) {
    this.#session = session
  }

  /** Call before the notes of a scan are taken in, with their paths. Null: the file becomes a new note. */
  begin(files: ReadonlyMap<string, NoteId | null>): void {
    const added = [...files].filter(([path]) => !this.#session.records.contents.has(path))
    this.#moved = new Map(added.flatMap(([path, id]) => (id === null ? [] : [[path, id]])))
    this.#newPaths = new Set(added.map(([path]) => path))
    this.#newNames = new Set([...this.#newPaths].map(nameOf))
    this.#files = null
    this.#removed = null
  }

  /** Call when the note has the save, and before the save is recorded, so that a crash repeats it. */
  async declare(id: NoteId, path: string, kind: DataKind | null, texts: SavedTexts): Promise<void> {
    const linksIn = (text: string) => sitesInNote(kind, text)
    const inNote = linksIn(texts.inNote)
    if (inNote.length === 0) return
    const inFile = texts.inFile === texts.inNote ? inNote : linksIn(texts.inFile)
    // A link that became one by id needs no keeping, but makes the others hard to pair.
    if (inFile.length !== inNote.length) return
    const known = pairLinks(linksIn(texts.base), inNote)
    const links = inNote.flatMap((site, at): Omit<Pin, 'rank'> | [] => {
      const { link } = inFile[at] ?? site
      const found = known.has(site) ? null : this.#findSeen(link, path, texts.modifiedAt)
      if (found === null || this.#dependsOnRow(link, found)) return []
      const { mark, around } = site
      const meaning = this.#moved.get(found) ?? meaningAt(this.#session, found)
      if (meaning !== undefined) return { mark, around, target: targetOf(meaning) }
      if (this.#newPaths.has(found)) return { mark, around, target: null, awaited: found }
      const removed = this.#session.records.pasts.get(found)?.at(-1)?.noteId
      return removed ? { mark, around, target: removed } : []
    })
    if (links.length > 0) await this.#session.notes.declareLinks(id, links)
  }

  /** Whether the link in the file at `from` leads to a file that is no note yet. */
  leadsToNew(link: MarkdownLink, from: string): boolean {
    const isNamed = spellingsOf(link).some((path) => this.#newNames.has(nameOf(path)))
    return isNamed && this.#newPaths.has(this.#find(link, from) ?? '')
  }

  /** Each row of a view spec finds the nearest file of a name, so a name that files share has no one target. */
  #dependsOnRow(link: MarkdownLink, found: string): boolean {
    if (!link.inView?.isInSpec) return false
    const namesakes = [...(this.#files?.findByName(fileNameOf(found)) ?? [])]
    return namesakes.some(({ item: path }) => this.#find(link, path) !== found)
  }

  /** The file that another editor finds. */
  #find(link: Written, from: string): string | null {
    this.#files ??= indexOf(this.#paths())
    return findIn(this.#files, link, from)
  }

  /** The file that it found at the time of the save, or else now. */
  #findSeen(link: Written, from: string, modifiedAt: string): string | null {
    const { records } = this.#session
    const isAfterSave = (at = 0): boolean => {
      const laterMs = at - Date.parse(modifiedAt)
      return laterMs > 0 && laterMs <= unseenMsMax
    }
    const isUnseen = (path: string): boolean => isAfterSave(records.placedAt.get(path))
    this.#removed ??= removedByName(records)
    const removed = spellingsOf(link)
      .flatMap((path) => this.#removed?.get(nameOf(path)) ?? [])
      .filter((path) => isAfterSave(records.pasts.get(path)?.at(-1)?.until))
    const found = this.#find(link, from)
    if (removed.length === 0 && (found === null || !isUnseen(found))) return found
    const seen = [...this.#paths().filter((path) => !isUnseen(path)), ...removed]
    return findIn(indexOf(seen), link, from) ?? found
  }

  #paths(): readonly string[] {
    return [...new Set([...this.#session.records.contents.keys(), ...this.#newPaths])]
  }
}

/** The paths from which the mirror has removed a note's file, by their names. */
function removedByName({ contents, pasts }: Records): ReadonlyMap<string, readonly string[]> {
  const removed = new Map<string, string[]>()
  for (const [path, past] of pasts) {
    const last = past.at(-1)
    if (last?.isRemoved && last.noteId && !contents.has(path)) pushTo(removed, nameOf(path), path)
  }
  return removed
}

function indexOf(paths: readonly string[]): PathIndex<string> {
  const files = new PathIndex<string>()
  for (const path of paths) files.add({ source: '', path }, path)
  return files
}

function findIn(files: PathIndex<string>, link: Written, from: string): string | null {
  const order = link.kind === 'wiki' ? 'root-first' : 'folder-first'
  return files.find(spellingsOf(link), { source: '', folder: folderOf(from) }, order)
}

function spellingsOf({ path }: Written): readonly string[] {
  return [path, `${path}.md`]
}

function nameOf(path: string): string {
  return nameKey(fileNameOf(path))
}

function meaningAt({ records, notes, layout }: Session, path: string): Meaning | undefined {
  const { noteId, address } = records.contents.get(path) ?? {}
  if (noteId) return noteId
  const file = address === undefined ? layout.files.get(path) : notes.fileAt(address)
  return file?.note ?? file ?? undefined
}
