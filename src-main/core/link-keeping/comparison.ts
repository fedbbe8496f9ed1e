/** Finds the committed links that changes of names have redirected, by resolving them with and without those changes. */
import { pushTo } from '../../../src-shared/basics/collections.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { keysOf } from '../../../src-shared/links/name-table.ts'
import { textAt, versionsOf } from '../../storage/history-files/note-history.ts'
import { filesOf } from '../attachments/linked-files.ts'
import { pairLinks, type Site, sitesIn } from './anchors.ts'
import type { KeptLinks, KeptSite } from './kept-links.ts'
import type { NameChange, NoteNameChange, Target } from './meanings-file.ts'
import { inferredChange, keysOfChange, losesName, nameKeyOf, sharesName } from './name-changes.ts'
import { noteAt } from './past-notes.ts'
import type { KeepingPorts } from './ports.ts'
import { opens, targetOf } from './targets.ts'
import { isMove, type PlacedLink, Timeline, undoings } from './timeline.ts'

export interface Redirected {
  readonly site: Site
  /** Null: unknown, or a note that was in Trash already. The link can only be reported. */
  readonly target: Target | null
}

export interface RedirectedNote {
  readonly id: NoteId
  /** Of the text that was compared. */
  readonly stamp: number | undefined
  /** All its links. */
  readonly sites: readonly KeptSite[]
  readonly redirected: readonly Redirected[]
}

export class Comparison {
  readonly #ports: KeepingPorts
  readonly #links: KeptLinks
  readonly #timeline: Timeline
  /** The step at which this device created each of these notes. */
  readonly #created = new Map<NoteId, number>()
  #changed?: { seen: number; until: number; byKey: ReadonlyMap<string, readonly NoteId[]> }

  /** The names must be current. `changes`: all that may be undone. */
  constructor(ports: KeepingPorts, links: KeptLinks, changes: readonly NameChange[]) {
    this.#ports = ports
    this.#links = links
    this.#timeline = new Timeline(ports, changes)
    for (const change of changes) {
      if (change.kind === 'note' && change.before === null)
        this.#created.set(change.id, change.step)
    }
  }

  /** Leaves out the links whose targets this device keeps. It waits for the link index only if a name is shared or lost. */
  async find(changes: readonly NameChange[]): Promise<readonly RedirectedNote[]> {
    const found: RedirectedNote[] = []
    const slice = this.#ports.slices()
    const lastStep = changes.reduce((last, { step }) => Math.max(last, step), 0)
    for (const id of await this.#linkersFor(changes)) {
      if (this.#ports.isClosed()) break
      if ((this.#created.get(id) ?? 0) >= lastStep) continue
      const sites = this.#links.recognize(id, await this.#links.sitesOf(id))
      const stamp = this.#ports.notes.note(id)?.stamp
      const redirected = await this.#redirectedIn(id, sites)
      if (redirected.length > 0) found.push({ id, stamp, sites, redirected })
      await slice()
    }
    return found
  }

  async #linkersFor(changes: readonly NameChange[]): Promise<ReadonlySet<NoteId>> {
    const { index, notes, slices } = this.#ports
    const linkers = new Set<NoteId>()
    const noteKeys = new Set<string>()
    const fileKeys = new Set<string>()
    for (const change of changes) {
      if (change.kind === 'note') {
        const now = index.get(change.id)
        if (isMove(change.before, now) || (change.before?.trashed && now?.trashed))
          linkers.add(change.id)
      }
      const isFile = change.kind === 'file' || this.#isDataNote(change)
      const keys = this.#mayConcernOthers(change) ? keysOfChange(index, change) : []
      for (const key of keys) (isFile ? fileKeys : noteKeys).add(key)
    }
    if (noteKeys.size > 0) await index.read()
    for (const id of index.linkersWith(noteKeys)) linkers.add(id)
    const slice = slices()
    for (const id of fileKeys.size > 0 ? new Set(notes.ids()) : []) {
      const files = filesOf(this.#ports, id, () => notes.note(id)?.origin ?? null)
      const paths = files.flatMap(({ path, formerPaths = [] }) => [path, ...formerPaths])
      if (paths.some((path) => fileKeys.has(nameKeyOf(path)))) linkers.add(id)
      await slice()
    }
    return linkers
  }

  #isDataNote({ id, before }: Extract<NameChange, { kind: 'note' }>): boolean {
    return (before ?? this.#ports.index.get(id))?.names.dataKind !== undefined
  }

  #mayConcernOthers(change: NameChange): boolean {
    const { index, attachments } = this.#ports
    if (change.kind === 'file') {
      const namesakes = [...change.before, ...attachments.names.withName(change.name)]
      return namesakes.some(({ hash }) => hash !== change.hash)
    }
    const now = index.get(change.id) ?? null
    if (now?.trashed && isMove(change.before, now)) return true
    return losesName(change.before, now) || sharesName(index, change.before, now)
  }

  async #redirectedIn(id: NoteId, sites: readonly KeptSite[]): Promise<readonly Redirected[]> {
    const timeline = this.#timeline
    const createdAt = this.#created.get(id) ?? 0
    const versions = new Map<number | null, Promise<ReadonlySet<Site> | null>>()
    const presentAt = (at: number | null) => {
      const last = this.#ports.machine.state.notes.get(id)?.index ?? 0
      const index = at === null || at >= last ? null : at
      const present = versions.get(index) ?? this.#presentAt(id, sites, index)
      versions.set(index, present)
      return present
    }
    const redirected: Redirected[] = []
    for (const site of sites.filter(({ kept }) => kept === undefined || kept.isTheirs)) {
      const placed = { id, link: site.link }
      const since = Math.max(createdAt, site.kept?.step ?? 0)
      const changes = timeline.changesFor(placed).filter((change) => change.step > since)
      if (!undoings(changes).some((undone) => this.#compare(id, site, undone) !== null)) continue
      // A link that was committed after a change is its author's business.
      const later: NameChange[] = []
      let isKnown = true
      for (const change of changes) {
        const present = await presentAt(change.index)
        isKnown &&= present !== null
        if (present === null || present.has(site)) later.push(change)
      }
      // A link meant what it did when this device made the changes, whatever other devices have named since. If this device did not know
      // it then, the moment before the first one was committed counts.
      const [first] = later
      if (first !== undefined && (await presentAt(first.seen))?.has(site))
        later.unshift(...(await this.#changesSince(first, placed)))
      else if (first !== undefined && first.index !== null) {
        const since = await this.#changesSince({ step: first.step, seen: first.index - 1 }, placed)
        const own = new Set(later.flatMap((change) => (change.kind === 'note' ? change.id : [])))
        later.unshift(...since.filter((change) => !own.has(change.id)))
      }
      const found = this.#compare(id, site, later)
      if (found !== null) redirected.push(isKnown ? found : { site, target: null })
    }
    return redirected
  }

  /** What the log has done to the notes that may concern the link, after the index `seen`. */
  async #changesSince(
    { seen, step }: Pick<NameChange, 'seen' | 'step'>,
    { id, link }: PlacedLink,
  ): Promise<NoteNameChange[]> {
    const { notes } = this.#ports.machine.state
    const changes: NoteNameChange[] = []
    for (const each of new Set([
      ...(this.#changedSince(seen).get(nameKeyOf(link.path)) ?? []),
      id,
    ])) {
      const index = notes.get(each)?.index ?? 0
      // This device's own creation is among the changes already.
      const past =
        index > seen && this.#created.get(each) !== step
          ? await noteAt(this.#ports, each, seen)
          : undefined
      if (past !== undefined)
        changes.push(inferredChange(each, past?.named ?? null, { step, index }))
    }
    return changes
  }

  /** The notes that have changed after a log index, by the keys of their names. */
  #changedSince(seen: number): ReadonlyMap<string, readonly NoteId[]> {
    const { index, machine } = this.#ports
    if (this.#changed?.seen === seen && this.#changed.until === machine.index)
      return this.#changed.byKey
    const byKey = new Map<string, NoteId[]>()
    for (const note of machine.state.notes.values()) {
      const names = note.index > seen ? index.get(note.id)?.names : undefined
      for (const key of names === undefined ? [] : keysOf(names))
        pushTo(byKey, nameKeyOf(key), note.id)
    }
    this.#changed = { seen, until: machine.index, byKey }
    return byKey
  }

  /** Null: the link has kept its target, or has got its first one. */
  #compare(id: NoteId, site: Site, undone: readonly NameChange[]): Redirected | null {
    if (undone.length === 0) return null
    const timeline = this.#timeline
    const placed = { id, link: site.link }
    const now = timeline.meaning(placed)
    const target = targetOf(timeline.firstMeaning(placed, undone))
    const wasDead = timeline.meaning(placed, undone) === undefined
    const awaited = wasDead ? timeline.trashedMeaning(placed, undone) : undefined
    if (awaited !== undefined && now !== undefined)
      return now === awaited ? null : { site, target: null }
    // After a move, the link may no longer find its note when that returns.
    if (typeof awaited === 'string')
      return timeline.awaits(placed, awaited) ? null : { site, target: awaited }
    if (target === null || opens(this.#ports, now, target)) return null
    if (now === undefined && timeline.awaits(placed, target)) return null
    // In Trash, a link may have been left on another note that is there too. Only the device that moved that one knows.
    const wasInTrash =
      this.#ports.notes.note(id)?.trashed ||
      timeline.changesFor(placed).some((change) => isReturnOf(id, change))
    const rival = wasInTrash ? timeline.trashedMeaning(placed, undone) : undefined
    const isRival = typeof rival === 'string' && rival !== id && rival !== target
    return { site, target: isRival ? null : target }
  }

  /** Those of the note's links that it had in this spelling at a log index. One that was respelled since must not pass for a new one like it. */
  async #presentAt(
    id: NoteId,
    sites: readonly Site[],
    index: number | null,
  ): Promise<ReadonlySet<Site> | null> {
    const earlier = await this.#committedSites(id, index)
    if (earlier === null) return null
    const pairs = pairLinks(earlier, sites, this.#links.rewritesOf(id))
    return new Set(sites.filter((site) => pairs.get(site)?.mark === site.mark))
  }

  /** The note's links at a log index, or without its pending edits. Null: that version is not to be had. */
  async #committedSites(id: NoteId, index: number | null): Promise<readonly Site[] | null> {
    const { machine, documents, history } = this.#ports
    const note = machine.state.notes.get(id)
    if (note === undefined) return []
    const kind = this.#ports.index.get(id)?.names.dataKind ?? null
    if (index === null || note.index <= index) {
      const text = documents.pending(id)?.pending.baseText
      return text === undefined ? this.#links.sitesOf(id) : sitesIn(asMarkdown(kind, text))
    }
    const known = await history(id)
    if (known === null) return []
    const versions = versionsOf(known)
    const version = versions.find((each) => each.index <= index)
    if (version === undefined) return versions.at(-1)?.rev === 1 ? [] : null
    const text = textAt(known, version.rev)
    return text === null ? null : sitesIn(asMarkdown(kind, text))
  }
}

function isReturnOf(id: NoteId, change: NameChange): boolean {
  return change.kind === 'note' && change.id === id && change.before?.trashed === true
}
