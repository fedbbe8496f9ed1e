/** The links in a text that comes back from History were written for the names of that version. Its pins are in History too. */
import { type DataKind, dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import { isRewrite } from '../../logic/edits/rewrites/records.ts'
import {
  changesBetween,
  type NoteHistory,
  type PastSetting,
  textAt,
} from '../../storage/history-files/note-history.ts'
import { editsInNote, linkedText, pairLinks, type Site, sitesInNote } from './anchors.ts'
import { indexedNames } from './name-changes.ts'
import { NameView } from './name-view.ts'
import { holdsPin, isPinField, NotePins, type Pin } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { judge } from './repairs.ts'

/** The pin counts only if the link's spelling stood in all versions from `from` to `to`. */
interface PastPin {
  readonly pin: Pin
  readonly from: number
  readonly to: number
}

/** A link that does not open the target that it had. Without `edits`, no spelling reaches that. */
interface Miss {
  readonly pin: Omit<Pin, 'rank'>
  readonly edits: readonly Edit[]
}

/** What else comes back together with the text. */
export interface Surroundings {
  /** The notebook that the note returns to, from which its links will start. */
  readonly notebook?: string | null | undefined
  /** The notes that get their names of that time back. Links that are meant for one of them, or open one, stay as they are. */
  readonly restored?: ReadonlySet<NoteId>
}

type Declare = (links: readonly Omit<Pin, 'rank'>[]) => Promise<void>

export class ReturningLinks {
  readonly #ports: KeepingPorts
  readonly #history: NoteHistory
  readonly #rev: number
  readonly #declare: Declare
  readonly #surroundings: Surroundings
  readonly #kind: DataKind | null
  readonly #settings: readonly PastSetting[]
  /** The links of the last text that could not be respelled. */
  #missing: readonly Miss[] = []

  constructor(
    ports: KeepingPorts,
    history: NoteHistory,
    rev: number,
    declare: Declare,
    surroundings: Surroundings,
  ) {
    this.#surroundings = surroundings
    this.#ports = ports
    this.#history = history
    this.#rev = rev
    this.#declare = declare
    this.#kind = dataKindOf(ports.notes.note(history.note.id)?.fields ?? {})
    this.#settings = history.settings?.filter(({ setting }) => isPinField(setting.field)) ?? []
  }

  /**
   * `text` with the links from the version spelled for their targets. It is about to replace `current`, whose links
   * stay as they are. Write both as one edit: a window's undo could not take back a text that was repaired afterwards.
   */
  respelled(text: string, current = ''): string {
    const misses = this.#missesIn(text, current)
    const edits = editsInNote(
      this.#kind,
      text,
      misses.flatMap((each) => each.edits),
    )
    const respelled = applyEdits(text, edits)
    const countLinks = (each: string): number => sitesInNote(this.#kind, each).length
    // A new path may turn links into code.
    const isWhole = edits.length === 0 || countLinks(respelled) === countLinks(text)
    this.#missing = isWhole ? misses.filter((each) => each.edits.length === 0) : misses
    return isWhole ? respelled : text
  }

  get hasMissing(): boolean {
    return this.#missing.length > 0
  }

  /** Call when the text is written. A link that could not be respelled, as for a target in Trash, gets its pin back, so that a round reports it. */
  async pinMissing(): Promise<void> {
    if (this.hasMissing) await this.#declare(this.#missing.map(({ pin }) => pin))
  }

  #missesIn(text: string, current: string): readonly Miss[] {
    const version = this.#settings.length === 0 ? null : textAt(this.#history, this.#rev)
    if (version === null) return []
    const earlier = sitesInNote(this.#kind, version)
    const sites = text === version ? earlier : sitesInNote(this.#kind, text)
    const staying = pairLinks(text === version ? [] : sitesInNote(this.#kind, current), sites)
    const pins = this.#pinsOf(earlier)
    const note = { id: this.#history.note.id, markdown: linkedText(this.#kind, text) }
    const view = this.#viewAfter()
    const isRestored = (id: unknown) =>
      typeof id === 'string' && this.#surroundings.restored?.has(id)
    const stood = new Map<string, boolean>()
    const misses: Miss[] = []
    for (const [site, origin] of pairLinks(earlier, sites)) {
      const { link, mark, around } = site
      const past = staying.has(site) ? undefined : pins.get(origin)
      if (past === undefined) continue
      const verdict = judge(this.#ports, note, link, past.pin, view)
      if (verdict === 'right' || verdict === 'waiting') continue
      if ([past.pin.target, view.meaning(note.id, link)].some(isRestored)) continue
      const spelling = note.markdown.slice(link.pathSpan.from - 1, link.pathSpan.to)
      const key = `${past.from} ${past.to} ${spelling}`
      if (!stood.has(key)) stood.set(key, this.#hasSpelling(spelling, past))
      if (!stood.get(key)) continue
      const pin = { mark, around, target: past.pin.target }
      misses.push({ pin, edits: verdict === 'missing' ? [] : verdict })
    }
    return misses
  }

  /** Today's names, with the note in the notebook that it returns to. */
  #viewAfter(): NameView {
    const { id } = this.#history.note
    const { notebook } = this.#surroundings
    const view = new NameView(this.#ports)
    const own = indexedNames(this.#ports.index, id)
    if (own !== null && notebook !== undefined)
      view.set(id, { ...own, names: { ...own.names, folder: notebook ?? '' } })
    return view
  }

  /** A link that had no pin yet, as in an import, got one when Quire first rewrote it. */
  #pinsOf(sites: readonly Site[]): ReadonlyMap<Site, PastPin> {
    const { notes } = this.#ports
    const { known, note } = this.#history
    const rev = this.#rev
    const fields = notes.note(note.id)?.fields ?? {}
    const earlier = this.#settings.filter((each) => each.rev <= rev)
    const found = new Map<Site, PastPin>()
    for (const [site, pin] of this.#pinsIn(earlier).find(sites)) {
      const from = earlier.findLast(({ setting }) => holdsPin(setting.value, pin))?.rev
      if (pin.target !== null && from !== undefined) found.set(site, { pin, from, to: rev })
    }
    const leadsTo = new NotePins(fields, this.#ports.selfId).isRewrite
    const later = this.#settings.slice(earlier.length)
    for (const [next, settings] of Map.groupBy(later, (each) => each.rev)) {
      if (found.size === sites.length) break
      const { changes, removed = '' } = known.get(next) ?? {}
      if (!changes || !isRewrite({ changes, removed }, fields)) continue
      for (const [pin, site] of pairLinks(sites, this.#pinsIn(settings).all, leadsTo))
        if (!found.has(site)) found.set(site, { pin, from: rev, to: next - 1 })
    }
    return found
  }

  #pinsIn(settings: readonly PastSetting[]): NotePins {
    const fields = settings.reduce((all, { setting }) => withField(all, setting), {})
    return new NotePins(fields, this.#ports.selfId)
  }

  /** Otherwise the link was deleted and written again by one who sets no pins, or a version is missing here. */
  #hasSpelling(spelling: string, { from, to }: PastPin): boolean {
    let text = textAt(this.#history, from)
    const steps = changesBetween(this.#history, from, to)
    if (text === null || steps === null) return false
    for (const changes of steps) {
      if (!linkedText(this.#kind, text).includes(spelling)) return false
      text = splice(text, changes)
    }
    return linkedText(this.#kind, text).includes(spelling)
  }
}
