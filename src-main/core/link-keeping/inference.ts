/** Works out the target of a link without a pin: what it opened before this device's changes of names. */
import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { textAt, versionsOf } from '../../storage/history-files/note-history.ts'
import { pairLinks, type Site, sitesIn } from './anchors.ts'
import type { NameChange } from './meanings-file.ts'
import type { Memory } from './memory.ts'
import type { KeepingPorts } from './ports.ts'
import { opens, type Target, targetOf } from './targets.ts'
import type { PlacedLink } from './timeline.ts'

/** For the links of one text of a note. */
export class Inference {
  readonly #ports: KeepingPorts
  readonly #memory: Memory
  readonly #id: NoteId
  readonly #sites: readonly Site[]
  /** By a log index. */
  readonly #present = new Map<number, ReadonlySet<Site> | null>()

  constructor(ports: KeepingPorts, memory: Memory, id: NoteId, sites: readonly Site[]) {
    this.#ports = ports
    this.#memory = memory
    this.#id = id
    this.#sites = sites
  }

  /** Null: the changes have not redirected the link, or have given it its first target. */
  async targetOf(site: Site): Promise<Target | null> {
    const placed = { id: this.#id, link: site.link }
    const createdAt = this.#memory.creationOf(this.#id)
    const changes = this.#memory.timeline.changesFor(placed, createdAt ?? 0)
    if (changes.every((_change, at) => this.#missedTarget(placed, changes.slice(at)) === null))
      return null
    const later: NameChange[] = []
    for (const change of changes) {
      const isOlder = createdAt !== undefined || (await this.#isOlder(site, change))
      if (isOlder && !(await this.#isOfSameImport(change))) later.push(change)
    }
    return this.#missedTarget(placed, later)
  }

  #missedTarget(placed: PlacedLink, undone: readonly NameChange[]): Target | null {
    const { timeline } = this.#memory
    if (undone.length === 0) return null
    const now = timeline.meaning(placed)
    const wasDead = timeline.meaning(placed, undone) === undefined
    const awaited = wasDead ? timeline.trashedMeaning(placed, undone) : undefined
    const target = targetOf(awaited ?? timeline.firstMeaning(placed, undone))
    if (target === null || opens(this.#ports, now, target)) return null
    // A link to a note in Trash needs no pin if it will find that note again.
    const isWaiting =
      now === undefined && isNoteId(target) && timeline.trashedMeaning(placed, []) === target
    return isWaiting ? null : target
  }

  /** An import may come in several parts, and its links mean what they mean in its folder. */
  async #isOfSameImport(change: NameChange): Promise<boolean> {
    const { index, notes, attachments } = this.#ports
    const source = index.get(this.#id)?.names.source ?? ''
    if (source === '' || source === mirrorSource) return false
    const isAdded =
      change.kind === 'note'
        ? change.before === null && index.get(change.id)?.names.source === source
        : change.before.every(({ hash }) => hash !== change.hash) &&
          attachments.names
            .withName(change.name)
            .some((it) => it.hash === change.hash && it.source === source)
    const imported = notes.note(this.#id)?.origin?.imported.text
    return isAdded && imported === textHash((await notes.text(this.#id)) ?? '')
  }

  /** A link that was committed after a change was written with it in sight, or is its author's business. */
  async #isOlder(site: Site, { index }: NameChange): Promise<boolean> {
    const last = this.#ports.machine.state.notes.get(this.#id)?.index ?? 0
    if (index === null || index >= last) return true
    if (!this.#present.has(index)) this.#present.set(index, await this.#presentAt(index))
    return this.#present.get(index)?.has(site) ?? true
  }

  /** The links that the note had in this spelling at a log index. Null: that version is not to be had. */
  async #presentAt(index: number): Promise<ReadonlySet<Site> | null> {
    const history = await this.#ports.history(this.#id)
    const versions = history === null ? [] : versionsOf(history)
    const version = versions.find((each) => each.index <= index)
    if (history === null || version === undefined)
      return versions.at(-1)?.rev === 1 ? new Set() : null
    const text = textAt(history, version.rev)
    if (text === null) return null
    const kind = this.#ports.index.get(this.#id)?.names.dataKind ?? null
    return new Set(pairLinks(sitesIn(asMarkdown(kind, text)), this.#sites).keys())
  }
}
