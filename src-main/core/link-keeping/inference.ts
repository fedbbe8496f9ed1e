/** Gives a pin to each link that has lost its target since the last round, and has none that counts. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { textAt, versionsOf } from '../../storage/history-files/note-history.ts'
import { pairLinks, type Site, sitesIn } from './anchors.ts'
import type { Baseline } from './baseline.ts'
import type { Meaning } from './meanings.ts'
import type { Memory } from './memory.ts'
import { NameView } from './name-view.ts'
import { inferred, type Pin } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { isStale } from './stale-pins.ts'
import { destinationOf, isMergedInto, opens, type Target, targetOf } from './targets.ts'

export class Inference {
  readonly #ports: KeepingPorts
  readonly #baseline: Baseline
  readonly #id: NoteId
  #sites: readonly Site[] = []
  #older: Promise<ReadonlySet<Site>> | undefined

  constructor(ports: KeepingPorts, baseline: Baseline, id: NoteId) {
    this.#ports = ports
    this.#baseline = baseline
    this.#id = id
  }

  async addPins(memory: Memory): Promise<void> {
    const ports = this.#ports
    const id = this.#id
    const markdown = (await ports.notes.markdown(id)) ?? ''
    this.#sites = sitesIn(markdown)
    const pins = memory.pinsOf(id)
    const found = pins.find(this.#sites)
    const added: Pin[] = []
    for (const site of this.#sites) {
      const { mark, around, link } = site
      const pin = found.get(site)
      const now = new NameView(ports).meaning(id, link)
      if (pin?.awaited || (pin?.target && opens(ports, now, pin.target))) continue
      const spelling = markdown.slice(link.pathSpan.from - 1, link.pathSpan.to)
      const isVoid =
        pin?.target && pin.mark === mark && isStale(await ports.frames(id), pin, spelling)
      if (pin?.target && !isVoid && !this.#isGone(pin.target, now)) continue
      const target = (await this.#missedTarget(site)) ?? (isVoid ? targetOf(now) : undefined)
      if (target !== undefined)
        added.push({ mark, around, target, rank: pin ? pins.nextRank : inferred })
    }
    if (added.length > 0) memory.addPins(id, added)
  }

  #isGone(target: Target, now: Meaning | undefined): boolean {
    const ports = this.#ports
    const isPurged = ports.machine.state.purged.has(target) && !destinationOf(ports, target)
    return isPurged || isMergedInto(ports, target, now)
  }

  /** Null: the link has kept its target, or has got its first one. */
  async #missedTarget(site: Site): Promise<Target | null> {
    const ports = this.#ports
    const { view, groupView, arrived } = this.#baseline
    const now = new NameView(ports).meaningWithTrash(this.#id, site.link)
    const missedIn = (earlier: NameView | null): Target | null => {
      const target = earlier && targetOf(earlier.meaningWithTrash(this.#id, site.link))
      return target && !opens(ports, now, target) ? target : null
    }
    const isForeign = arrived.has(this.#id) && groupView?.notes.get(this.#id) !== null
    const authorsView = isForeign ? groupView : null
    if ((missedIn(view) ?? missedIn(authorsView)) === null) return null
    this.#older ??= this.#olderLinks()
    const earlier = (await this.#older).has(site) ? view : authorsView
    const target = missedIn(earlier)
    if (earlier === null || target === null || isMergedInto(ports, target, now)) return null
    // The name may have been half of a word. Only the device on which it was typed can tell.
    if (now === undefined && arrived.has(target)) return null
    return (await this.#awaitsImport(target, now, earlier)) ? null : target
  }

  /** Those that the note had at the last round. If that version is not to be had, all count. */
  async #olderLinks(): Promise<ReadonlySet<Site>> {
    const { view, arrived, seen } = this.#baseline
    // A note that has changed without this run seeing it is from before the start.
    const isWritten = arrived.has(this.#id) || !view.notes.has(this.#id)
    const isNewer = (this.#ports.machine.state.notes.get(this.#id)?.index ?? 0) > seen
    const history = isWritten && isNewer ? await this.#ports.history(this.#id) : null
    const versions = history === null ? [] : versionsOf(history)
    const version = versions.find(({ index }) => index <= seen)
    if (view.notes.get(this.#id) === null || (!version && versions.at(-1)?.rev === 1))
      return new Set()
    const text = history && version && textAt(history, version.rev)
    if (typeof text !== 'string') return new Set(this.#sites)
    const kind = this.#ports.index.get(this.#id)?.names.dataKind ?? null
    return new Set(pairLinks(sitesIn(asMarkdown(kind, text)), this.#sites).keys())
  }

  /** An import may come in several parts. Its links mean what they mean in its folder, and not what they open until the rest is there. */
  async #awaitsImport(
    target: Target,
    now: Meaning | undefined,
    earlier: NameView,
  ): Promise<boolean> {
    const { index, notes } = this.#ports
    const source = index.get(this.#id)?.names.source ?? ''
    const imported = notes.note(this.#id)?.origin?.imported.text
    if (source === mirrorSource || imported !== textHash((await notes.text(this.#id)) ?? ''))
      return false
    if (earlier !== this.#baseline.view)
      return destinationOf(this.#ports, target)?.source !== source
    if (typeof now === 'string')
      return index.get(now)?.names.source === source && earlier.notes.get(now) === null
    const namesakes = earlier.files.withName(fileNameOf(now?.path ?? ''))
    return now?.source === source && namesakes.every(({ hash }) => hash !== now.hash)
  }
}
