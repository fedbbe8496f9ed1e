/** Compares the links of one note with their pins, and respells or reports those that miss. README.md has the table. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { type FormerName, remembering } from '../../../src-shared/links/note-names.ts'
import { type Document, dataKindOfDocument } from '../../logic/edits/document.ts'
import { readDocument } from '../link-index/note-reader.ts'
import { settingEdit, withMetadataEdits } from '../notes/writes/metadata-edit.ts'
import { withRepairs } from '../notes/writes/rewrites.ts'
import { type Site, sitesIn } from './anchors.ts'
import { leadsTo } from './meanings.ts'
import type { Memory } from './memory.ts'
import { NameView } from './name-view.ts'
import { sitesOf, withNewPins } from './pinning.ts'
import type { Pin } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { type Respelling, respellingOf } from './respelling.ts'
import { destinationOf, isDeleted, isMergedInto, opens } from './targets.ts'

/** With unwritten pins for more notes, as after a large join, only the notes with a link that misses get theirs. */
export const pinnedNotesMax = 200

/** `waiting`: its target is in Trash or has not arrived, and it opens no other. `missing`: it can only be reported. */
type Verdict = { readonly kind: 'right' | 'waiting' | 'missing' } | Respelling

interface JudgedLink {
  readonly site: Site
  readonly pin: Pin | undefined
  readonly verdict: Verdict
}

/** `refused`: the note is full, or the new paths would be read as other Markdown. */
type WriteResult = 'done' | 'changed' | 'refused'

export class Repairs {
  readonly #ports: KeepingPorts
  readonly #memory: Memory
  readonly #written = new WeakSet<Document>()

  constructor(ports: KeepingPorts, memory: Memory) {
    this.#ports = ports
    this.#memory = memory
  }

  /** Whether a repair has made this document, which then has its pins. */
  hasWritten(document: Document): boolean {
    return this.#written.has(document)
  }

  /** Resolves to false if the note has changed meanwhile. */
  async check(id: NoteId): Promise<boolean> {
    const { notes } = this.#ports
    const { unwrittenPins, reported } = this.#memory
    const note = notes.note(id)
    if (note === null) for (const kept of [unwrittenPins, reported]) kept.delete(id)
    if (note === null || note.trashed) return true
    const markdown = (await notes.markdown(id)) ?? ''
    const sites = sitesIn(markdown)
    const found = this.#memory.pinsOf(id).find(sites)
    const links = sites.map((site) => {
      const pin = found.get(site)
      return { site, pin, verdict: this.#judge(id, markdown, site, pin) }
    })
    const unwritten = unwrittenPins.get(id) ?? []
    const needsWrite = ({ pin, verdict }: JudgedLink): boolean =>
      verdict.kind === 'respelled' ||
      (unwritten.includes(pin as Pin) &&
        (verdict.kind !== 'right' || unwrittenPins.size <= pinnedNotesMax))
    const result = links.some(needsWrite) ? await this.#write(id, note.stamp, links) : 'done'
    if (result === 'changed') return false
    for (const { verdict } of links)
      if (verdict.kind === 'named') await this.#name(verdict.id, verdict.name)
    const isMissing = ({ verdict: { kind } }: JudgedLink) =>
      kind === 'missing' || (kind === 'respelled' && result === 'refused')
    await this.#report(id, links.filter(isMissing))
    const isDone = (pin: Pin) => !(pin.awaited && [...found.values()].includes(pin))
    if (result === 'done') this.#memory.dropPins(id, unwritten.filter(isDone))
    return true
  }

  #judge(id: NoteId, markdown: string, { link }: Site, pin: Pin | undefined): Verdict {
    const ports = this.#ports
    const view = new NameView(ports)
    const now = view.meaning(id, link)
    if (!pin?.target || opens(ports, now, pin.target)) return { kind: 'right' }
    const to = destinationOf(ports, pin.target)
    if (to === undefined) {
      const isTaken = now !== undefined && isDeleted(ports, pin.target)
      return { kind: isTaken && !isMergedInto(ports, pin.target, now) ? 'missing' : 'waiting' }
    }
    // The link is the first line that names its own note. Rewriting it would replace what the user typed.
    const isFirstLine = !/\S.*\n/.test(markdown.slice(0, link.from))
    const isOwnName = now === id && isFirstLine && ports.index.get(id)?.names.isDerived
    if (isOwnName || leadsTo(now, to)) return { kind: 'right' }
    return respellingOf(markdown, link, to, view.place(id)) ?? { kind: 'missing' }
  }

  async #write(id: NoteId, stamp: number, links: readonly JudgedLink[]): Promise<WriteResult> {
    const ports = this.#ports
    const edits = links.flatMap(({ verdict }) =>
      verdict.kind === 'respelled' ? verdict.edits : [],
    )
    let result: WriteResult = 'changed'
    const edit = (document: Document, at: string) => {
      const note = ports.notes.note(id)
      result = 'changed'
      if (note?.stamp !== stamp || note.trashed) return ok(document)
      const inSource = sourceEdits(dataKindOfDocument(document), document.text, edits)
      const rewritten = edits.length === 0 ? ok(document) : withRepairs(document, inSource, at)
      const sites = rewritten.ok ? sitesOf(rewritten.value, rewritten.value.text) : []
      result = 'refused'
      if (!rewritten.ok || sites.length !== links.length) return ok(document)
      const named = ports.withFormerName(document, rewritten.value, at)
      const write = { before: document.text, isRewrite: true }
      const after = withNewPins(this.#memory, new NameView(ports), named, write, at)
      this.#written.add(after)
      result = 'done'
      return ok(after)
    }
    return (await ports.write(id, edit)).ok ? result : 'changed'
  }

  async #name(id: NoteId, name: FormerName): Promise<void> {
    await this.#ports.write(id, (document, at) => {
      const note = readDocument(document)
      if (note?.trashed !== false) return ok(document)
      return withMetadataEdits(document, remembering(note.fields, [name]).map(settingEdit), at)
    })
  }

  /** Once for each target, until the link has it again. */
  async #report(id: NoteId, links: readonly JudgedLink[]): Promise<void> {
    const { reported } = this.#memory
    const news = links.filter(({ pin }) => !reported.get(id)?.includes(pin?.target ?? ''))
    for (const mark of new Set(news.map(({ site }) => site.mark)))
      await this.#ports.report({ id, mark })
    if (links.length === 0) reported.delete(id)
    else
      reported.set(
        id,
        links.flatMap(({ pin }) => pin?.target ?? []),
      )
  }
}
