/** The links whose targets this device keeps, note by note. */

import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import { isSameValue } from '../../../src-shared/basics/json.ts'
import { RewriteGraph, rewritesField, rewritesIn } from '../../logic/edits/rewrites/records.ts'
import type { NoteReader } from '../link-index/note-reader.ts'
import { type IsRewrite, pairLinks, type Site, sitesIn } from './anchors.ts'
import type { Kept, KeptLink, StoredItem } from './meanings-file.ts'

export interface KeptSite extends Site {
  readonly kept?: Kept | undefined
  /** It was spelled otherwise when it was last looked at. */
  readonly isRewritten?: boolean
}

export class KeptLinks {
  readonly #notes: NoteReader
  readonly #changed: () => void
  readonly #links = new Map<NoteId, readonly KeptLink[]>()
  /** Only of the notes in `#links`. */
  readonly #parsed = new Map<NoteId, { readonly stamp: number; readonly sites: readonly Site[] }>()

  /** The notes whose links are still as the file had them at the start. */
  readonly #loaded = new Set<NoteId>()
  readonly #selfId: DeviceId

  constructor(notes: NoteReader, selfId: DeviceId, changed: () => void) {
    this.#notes = notes
    this.#selfId = selfId
    this.#changed = changed
  }

  get ids(): readonly NoteId[] {
    return [...this.#links.keys()]
  }

  get size(): number {
    return this.#links.size
  }

  get items(): readonly StoredItem[] {
    return Array.from(this.#links, ([id, links]) => ({ kind: 'links', id, links }))
  }

  of(id: NoteId): readonly KeptLink[] {
    return this.#links.get(id) ?? []
  }

  load(id: NoteId, links: readonly KeptLink[]): void {
    this.#links.set(id, links)
    this.#loaded.add(id)
  }

  /** `links`: all that the note has. */
  set(id: NoteId, links: readonly KeptLink[]): void {
    this.#loaded.delete(id)
    const all = links.some(({ kept }) => kept !== undefined) ? links : []
    const needed = all.map(({ mark, around, kept }) => ({ mark, around, ...(kept && { kept }) }))
    if (isSameValue(needed, this.of(id))) return
    if (needed.length > 0) this.#links.set(id, needed)
    else {
      this.#links.delete(id)
      this.#parsed.delete(id)
    }
    this.#changed()
  }

  /** The links of the note's present text. */
  async sitesOf(id: NoteId): Promise<readonly Site[]> {
    const stamp = this.#notes.note(id)?.stamp
    const known = this.#parsed.get(id)
    if (stamp === undefined) return []
    if (known?.stamp === stamp) return known.sites
    const sites = sitesIn((await this.#notes.markdown(id)) ?? '')
    if (this.#notes.note(id)?.stamp !== stamp) return this.sitesOf(id)
    if (this.#links.has(id)) this.#parsed.set(id, { stamp, sites })
    return sites
  }

  /** Adds to the links of one of the note's texts what is kept for them. */
  recognize(id: NoteId, sites: readonly Site[]): readonly KeptSite[] {
    // What this device has rewritten after the last save may have another target on purpose, as after a merge of two notes.
    const ignored = this.#loaded.has(id) ? rewritesField(this.#selfId) : undefined
    const pairs = pairLinks(this.of(id), sites, this.rewritesOf(id, ignored))
    return sites.map((site) => {
      const known = pairs.get(site)
      return known?.kept
        ? { ...site, kept: known.kept, isRewritten: known.mark !== site.mark }
        : site
    })
  }

  /** `ignored`: a field whose records do not count. */
  rewritesOf(id: NoteId, ignored = ''): IsRewrite {
    const { [ignored]: _ignored, ...fields } = this.#notes.note(id)?.fields ?? {}
    const graph = new RewriteGraph(rewritesIn(fields))
    return (before, after) => graph.explains(before, after)
  }
}
