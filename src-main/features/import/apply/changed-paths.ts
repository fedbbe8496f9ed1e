/** [I21] [I48] The paths of an export that are others in Quire, and the rewriting of its links to them. */

import { fileNameOf, folderOf } from '../../../../src-shared/basics/paths.ts'
import { type Item, readCanvas, textOf, writeCanvas } from '../../../../src-shared/canvas/canvas.ts'
import { kindOf } from '../../../../src-shared/canvas/cards.ts'
import {
  eachTarget,
  type FileNames,
  homeOf,
  targetEdit,
} from '../../../../src-shared/files/links.ts'
import { fileLinkSource } from '../../../../src-shared/links/link-spelling.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { escapeForQuote } from '../../../../src-shared/markdown/front-matter-links.ts'
import { isFileValue } from '../../../../src-shared/markdown/link.ts'
import type { MarkdownLink } from '../../../../src-shared/markdown/links.ts'
import {
  nameKey,
  PathIndex,
  pathFrom,
  resolveInFolder,
  type VaultPath,
} from '../../../../src-shared/markdown/paths.ts'
import { isNoteFile } from '../../../../src-shared/notes/file-names.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { offloadedLinksOf } from '../../../core/derived/offloaded-links.ts'
import { type Offload, offloadFor } from '../../../logic/scheduling/offload.ts'
import { relativeLink } from '../text/note-paths.ts'
import type { HeldNote } from './held-items.ts'

interface FileLink {
  readonly link: MarkdownLink
  /** `placeKey` of the file that it means. */
  readonly target: string
  readonly folder: string
}

type Linking = VaultPath & Partial<Pick<HeldNote, 'converted'>>

export function placeKey({ source, path }: VaultPath): string {
  return `${source}\n${nameKey(path)}`
}

export class ChangedPaths {
  readonly #paths = new Map<string, string>()
  readonly #notes = new PathIndex<VaultPath>()
  readonly #offload: Offload
  readonly #attachments: FileNames | undefined

  /** With the export's `attachments`, only the links to them count, in any form that finds them. */
  constructor(offload: Offload, attachments?: FileNames) {
    this.#offload = offload
    this.#attachments = attachments
  }

  get isEmpty(): boolean {
    return this.#paths.size === 0
  }

  /** A wiki link may name this note of the export from any folder. */
  addNote(inExport: VaultPath): void {
    this.#notes.add(inExport, inExport)
  }

  set(inExport: VaultPath, path: string): void {
    if (path !== inExport.path) this.#paths.set(placeKey(inExport), path)
  }

  async linksIn(note: Linking, text: string): Promise<readonly FileLink[]> {
    if (this.#attachments?.mayBeLinkedFrom(text) === false) return []
    const links = await offloadedLinksOf(offloadFor(this.#offload, text.length), text)
    return eachTarget(links)
      .flatMap((link) => {
        const file =
          this.#attachments === undefined
            ? (this.#noteNamedBy(note, link) ?? fileBeside(note, link))
            : this.#attachments.resolve(link, homeOf(note.source, note.path))
        return file === null ? [] : [{ link, target: placeKey(file), folder: folderOf(file.path) }]
      })
      .toArray()
  }

  async relink(note: HeldNote): Promise<HeldNote> {
    if (this.isEmpty) return note
    const before = await note.text()
    const text = await this.#relinkText(note, before)
    if (text === before) return note
    const hash = await offloadFor(this.#offload, text.length).run(textHash, text)
    return { ...note, hash, text: async () => text }
  }

  /** Returns the same text if no card changes. */
  async relinkCanvas(place: VaultPath, text: string): Promise<string> {
    const canvas = readCanvas(text)
    if (canvas === null) return text
    const nodes: Item[] = []
    for (const card of canvas.nodes) {
      const isFile = kindOf(card) === 'file'
      const before = isFile ? `[[${textOf(card, 'file')}]]` : textOf(card, 'text')
      const after = await this.#relinkText(place, before)
      const change = isFile ? { file: after.slice(2, -2) } : { text: after }
      nodes.push(after === before ? card : { ...card, ...change })
    }
    const isSame = nodes.every((card, at) => card === canvas.nodes[at])
    return isSame ? text : writeCanvas({ ...canvas, nodes })
  }

  #noteNamedBy(note: Linking, link: MarkdownLink): VaultPath | null {
    if (link.kind !== 'wiki' || note.converted !== undefined || isFileValue(link)) return null
    const paths = [link.path, `${link.path}.md`]
    return this.#notes.find(paths, homeOf(note.source, note.path), 'root-first')
  }

  async #relinkText(note: Linking, text: string): Promise<string> {
    const edits = (await this.linksIn(note, text)).flatMap(({ link, target, folder }) => {
      const path = this.#paths.get(target)
      if (path === undefined) return []
      const { from, to } = link.pathSpan
      if (this.#attachments === undefined || folder !== folderOf(path))
        return { from, to, insert: formatLinkPath(link, note.path, path) }
      // Only the name changes, so that a renumbered link reads as it did at the last import.
      if (isFileValue(link)) {
        const renamed = link.path.slice(0, link.path.lastIndexOf('/') + 1) + fileNameOf(path)
        return targetEdit(link, fileLinkSource(link, renamed))
      }
      const nameAt = from + text.slice(from, to).lastIndexOf('/') + 1
      return { from: nameAt, to, insert: formatLinkPath(link, path, path) }
    })
    return applyEdits(text, edits)
  }
}

/** The file at the link's path, from the note's folder. */
function fileBeside(note: Linking, link: MarkdownLink): VaultPath | null {
  const written = resolveInFolder(folderOf(note.path), link.path)
  // Another app's wiki link names a title, which has no counter.
  const isByTitle = link.kind === 'wiki' && note.converted !== undefined && !isFileValue(link)
  if (isFileValue(link) && isNoteFile(link.path)) return null
  if (link.isExternal || link.path === '' || written === null || isByTitle) return null
  return { source: note.source, path: hasEnding(written) ? written : `${written}.md` }
}

function hasEnding(path: string): boolean {
  return /\.\w+$/.test(path)
}

function formatLinkPath(like: MarkdownLink, from: string, to: string): string {
  const path = hasEnding(like.path) ? to : to.replace(/\.md$/, '')
  if (like.kind !== 'wiki') return relativeLink(from, path)
  return escapeForQuote(pathFrom(folderOf(from), path), like.quote)
}
