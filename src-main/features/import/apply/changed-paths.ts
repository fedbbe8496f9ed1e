/** [I21] The paths of an export that are others in Quire, and the rewriting of its links to them. */
import { folderOf } from '../../../../src-shared/base/paths.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { escapeForQuote } from '../../../../src-shared/markdown/front-matter-links.ts'
import { linksOf, type MarkdownLink } from '../../../../src-shared/markdown/links.ts'
import {
  nameKey,
  pathFrom,
  resolveInFolder,
  type VaultPath,
} from '../../../../src-shared/markdown/paths.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { type Offload, offloadFor } from '../../../logic/scheduling/offload.ts'
import { relativeLink } from '../text/note-paths.ts'
import type { HeldNote } from './held-items.ts'

interface FileLink {
  readonly link: MarkdownLink
  /** `placeKey` of the file that it means. */
  readonly target: string
}

export function placeKey({ source, path }: VaultPath): string {
  return `${source}\n${nameKey(path)}`
}

export class ChangedPaths {
  readonly #paths = new Map<string, string>()
  readonly #offload: Offload

  constructor(offload: Offload) {
    this.#offload = offload
  }

  set(inExport: VaultPath, path: string): void {
    if (path !== inExport.path) this.#paths.set(placeKey(inExport), path)
  }

  async linksIn(note: HeldNote, text: string): Promise<readonly FileLink[]> {
    const links = await offloadFor(this.#offload, text.length).run(linksOf, text)
    // Reference links share their destination.
    const distinct = new Map(links.map((link) => [link.pathSpan.from, link]))
    return [...distinct.values()].flatMap((link) => {
      const written = resolveInFolder(folderOf(note.path), link.path)
      // Another app's wiki link names a title, which has no counter.
      const isByTitle = link.kind === 'wiki' && note.converted !== undefined
      if (link.isExternal || link.path === '' || written === null || isByTitle) return []
      const path = hasEnding(written) ? written : `${written}.md`
      return { link, target: placeKey({ source: note.source, path }) }
    })
  }

  async relink(note: HeldNote): Promise<HeldNote> {
    if (this.#paths.size === 0) return note
    const before = await note.text()
    const edits = (await this.linksIn(note, before)).flatMap(({ link, target }) => {
      const path = this.#paths.get(target)
      return path === undefined
        ? []
        : { ...link.pathSpan, insert: formatLinkPath(link, note.path, path) }
    })
    if (edits.length === 0) return note
    const text = applyEdits(before, edits)
    const hash = await offloadFor(this.#offload, text.length).run(textHash, text)
    return { ...note, hash, text: async () => text }
  }
}

function hasEnding(path: string): boolean {
  return /\.\w+$/.test(path)
}

function formatLinkPath(like: MarkdownLink, from: string, to: string): string {
  const path = hasEnding(like.path) ? to : to.replace(/\.md$/, '')
  if (like.kind !== 'wiki') return relativeLink(from, path)
  return escapeForQuote(pathFrom(folderOf(from), path), like.quote)
}
