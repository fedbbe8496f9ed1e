/** [I18] What the new links in the files of one scan mean in the folder. Quire's names may differ, so the link keeper is told. */
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { deepCopy } from '../../../src-shared/links/note-links.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { nameKey, PathIndex } from '../../../src-shared/markdown/paths.ts'
import { pairLinks, type Site, sitesIn } from '../../core/link-keeping/anchors.ts'
import type { Meaning } from '../../core/link-keeping/meanings.ts'
import type { Layout } from './layout.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import type { Records } from './records.ts'

interface Session {
  readonly records: Records
  readonly notes: MirroredNotes
  readonly layout: Layout
  pause(): Promise<void>
}

interface SavedLink {
  /** As the note has it. */
  readonly site: Site
  /** As the file has it. */
  readonly inFile: Pick<MarkdownLink, 'kind' | 'path'>
}

/** A file's text, the note's text that it stands for, and the note's text that the save started from. */
interface SavedTexts {
  readonly inFile: string
  readonly inNote: string
  readonly base: string
}

export class SavedLinks {
  readonly #saves: {
    readonly id: NoteId
    readonly path: string
    readonly links: readonly SavedLink[]
  }[] = []

  readonly #session: Session
  #newPaths: ReadonlySet<string> = new Set()
  #newNames: ReadonlySet<string> = new Set()
  #files: PathIndex<string> | null = null

  constructor(session: Session) {
    this.#session = session
  }

  /** Call before the files of a scan are taken in. */
  begin(paths: readonly string[]): void {
    const added = paths.filter((path) => !this.#session.records.contents.has(path))
    this.#newPaths = new Set(added)
    this.#newNames = new Set(added.map(nameOf))
    this.#files = null
  }

  add(id: NoteId, path: string, kind: DataKind | null, texts: SavedTexts): void {
    const linksIn = (text: string) => sitesIn(asMarkdown(kind, text))
    const inNote = linksIn(texts.inNote)
    if (inNote.length === 0) return
    const inFile = texts.inFile === texts.inNote ? inNote : linksIn(texts.inFile)
    // A link that became one by id needs no keeping, but makes the others hard to pair.
    if (inFile.length !== inNote.length) return
    const known = pairLinks(linksIn(texts.base), inNote)
    const links = inNote.flatMap((site, at) => {
      const { kind, path } = (inFile[at] ?? site).link
      return known.has(site) ? [] : { site, inFile: { kind, path } }
    })
    if (links.length > 0) this.#saves.push({ id, path, links: deepCopy(links) })
  }

  /** Whether the link in the file at `from` leads to a file that is no note yet. */
  leadsToNew(link: MarkdownLink, from: string): boolean {
    const isNamed = spellingsOf(link).some((path) => this.#newNames.has(nameOf(path)))
    return isNamed && this.#newPaths.has(this.#find(link, from) ?? '')
  }

  /** Call when all files of the scan are taken in. */
  async declare(): Promise<void> {
    const session = this.#session
    for (const { id, path, links } of this.#saves.splice(0)) {
      const meanings = links.flatMap(({ site, inFile }) => {
        const found = this.#find(inFile, path)
        const meaning = found === null ? undefined : meaningAt(session, found)
        return meaning === undefined ? [] : { ...site, meaning }
      })
      await session.notes.declareLinks(id, meanings)
      await session.pause()
    }
    this.begin([])
  }

  /** The file that another editor finds. */
  #find(link: SavedLink['inFile'], from: string): string | null {
    if (this.#files === null) {
      this.#files = new PathIndex()
      for (const path of new Set([...this.#session.records.contents.keys(), ...this.#newPaths]))
        this.#files.add({ source: '', path }, path)
    }
    const order = link.kind === 'wiki' ? 'root-first' : 'folder-first'
    return this.#files.find(spellingsOf(link), { source: '', folder: folderOf(from) }, order)
  }
}

function spellingsOf({ path }: SavedLink['inFile']): readonly string[] {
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
