/** Records what the links that this device writes mean when they are written. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { mayChangeLinks, pairLinks, type Site, sitesIn } from './anchors.ts'
import type { KeptSite } from './kept-links.ts'
import type { Meaning } from './meanings.ts'
import type { Memory } from './memory.ts'
import type { KeepingPorts } from './ports.ts'
import { opens, targetOf } from './targets.ts'
import { Timeline } from './timeline.ts'

/** An edit whose links are not recorded yet. Its result is the next one's `before`, or the note's text. */
interface Write {
  readonly step: number
  readonly before: string
  /** `resumed`: it was found in the outbox at a start, so some of its links may be recorded already. */
  readonly kind: 'edit' | 'rename' | 'resumed'
}

export interface DeclaredLink extends Site {
  readonly meaning?: Meaning
  /** In place of a meaning: the path of a file in the mirror that is about to become a note. */
  readonly awaited?: string
}

export class OwnLinks {
  readonly #ports: KeepingPorts
  readonly #memory: Memory
  readonly #writes = new Map<NoteId, Write[]>()
  readonly #lock = new Lock()
  /** Links that led nowhere have been tried with the changes up to this step. */
  #triedStep = 0
  #changedStep = 0
  /** The steps of the batches under way. Their links are recorded when all that they may lead to is there. */
  readonly openSteps = new Set<number>()
  readonly #takeTyped: () => void

  /** `takeTyped` adds the keys that a window has typed since the last call. */
  constructor(ports: KeepingPorts, memory: Memory, takeTyped: () => void) {
    this.#takeTyped = takeTyped
    this.#ports = ports
    this.#memory = memory
  }

  get isEmpty(): boolean {
    return this.#writes.size === 0
  }

  isUnrecorded(id: NoteId): boolean {
    this.#takeTyped()
    return this.#writes.has(id)
  }

  /** The note's text was `before` until an edit at this step. */
  add(id: NoteId, before: string, step: number, kind: Write['kind']): void {
    const writes = this.#writes.get(id) ?? []
    const last = writes.at(-1)
    // Only a change of names between two edits makes it necessary to tell them apart. A batch may yet make one at its own step.
    const beginsBatch = this.openSteps.has(step) && last?.step !== step
    const isAlike = last?.kind === kind && kind !== 'resumed' && !beginsBatch
    if (isAlike && last.step >= this.#changedStep && step > this.#changedStep) return
    this.#writes.set(id, [...writes, { before, step, kind }])
  }

  onNamesChanged(step: number): void {
    this.#changedStep = Math.max(this.#changedStep, step)
  }

  /** Forgets the edits that need no record. Returns whether `record` has anything to do. */
  prune(): boolean {
    const { documents, notes, attachments } = this.#ports
    const memory = this.#memory
    const isQuiet = memory.changes.size === 0
    const areAlone = [...memory.changes.values()].every(({ hasMetOthers }) => !hasMetOthers)
    for (const id of this.#dueIds()) {
      const [first, second] = this.#writes.get(id) ?? []
      // The links of a committed edit are the business of whoever changes a name next.
      // No comparison takes a new note's links for older than the note.
      const isNewest =
        areAlone &&
        second === undefined &&
        first?.step === this.#changedStep &&
        memory.creationOf(id) === first.step
      const isOver =
        (isQuiet || isNewest) && documents.pending(id) === null && memory.links.of(id).length === 0
      const text = attachments.dataFiles.of(id) === null ? notes.note(id)?.text : null
      const isLinkless =
        second === undefined &&
        typeof text === 'string' &&
        !mayChangeLinks(first?.before ?? '', text)
      if (isOver || isLinkless) this.#writes.delete(id)
    }
    const mayComeAlive = this.#triedStep < this.#changedStep && this.#memory.links.size > 0
    return mayComeAlive || this.#dueIds().length > 0
  }

  #dueIds(): readonly NoteId[] {
    const isDue = ({ step }: Write) => !this.openSteps.has(step)
    return [...this.#writes].flatMap(([id, writes]) => (writes.some(isDue) ? id : []))
  }

  /** Resolves when the edits so far are recorded in memory. It waits for the names, but neither for a rename nor for the group. */
  record(): Promise<void> {
    return this.#lock.run(async () => {
      this.#takeTyped()
      if (!this.prune()) return
      const { index, slices } = this.#ports
      const { links, changes } = this.#memory
      const changedStep = this.#changedStep
      const hasDead = (id: NoteId) => links.of(id).some(({ kept }) => kept?.target === null)
      const waiting = this.#triedStep < changedStep ? links.ids.filter(hasDead) : []
      const slice = slices()
      let timeline: Timeline | undefined
      let madeAt = -1
      for (const id of new Set([
        ...this.#dueIds(),
        ...waiting.filter((each) => !this.#writes.has(each)),
      ])) {
        if (this.#ports.isClosed()) return
        if (madeAt !== this.#changedStep) {
          madeAt = this.#changedStep
          timeline = undefined
          await index.waitForNames()
        }
        timeline ??= new Timeline(this.#ports, [...changes.keys()])
        await this.#recordNote(id, timeline)
        await slice()
      }
      this.#triedStep = changedStep
    })
  }

  /** Records the note's edits, with these meanings for their links. Resolves to false if each opens what it was written for. */
  declare(id: NoteId, declared: readonly DeclaredLink[], step: number): Promise<boolean> {
    return this.#lock.run(async () => {
      const { links } = this.#memory
      await this.#ports.index.waitForNames()
      const timeline = new Timeline(this.#ports, [])
      await this.#recordNote(id, timeline)
      const present = links.recognize(id, await links.sitesOf(id))
      const pairs = pairLinks(declared, present, links.rewritesOf(id))
      let isAnyMissing = false
      const sites = present.map((site) => {
        const { meaning, awaited } = pairs.get(site) ?? {}
        if (meaning === undefined && awaited === undefined) return site
        const target = targetOf(meaning)
        const now = timeline.meaning({ id, link: site.link })
        isAnyMissing ||= target === null ? now !== undefined : !opens(this.#ports, now, target)
        return { ...site, kept: { target, step, ...(awaited !== undefined && { awaited }) } }
      })
      links.set(id, sites)
      return isAnyMissing
    })
  }

  async #recordNote(id: NoteId, timeline: Timeline): Promise<void> {
    const { links } = this.#memory
    const present = await links.sitesOf(id)
    this.#takeTyped()
    const writes = this.#writes.get(id) ?? []
    this.#writes.delete(id)
    const dataKind = this.#ports.index.get(id)?.names.dataKind ?? null
    // One at a time, because each may have very many.
    const sitesBefore = (write: (typeof writes)[number] | undefined) =>
      write === undefined ? present : sitesIn(asMarkdown(dataKind, write.before))
    const first = sitesBefore(writes[0])
    let sites: readonly KeptSite[] =
      writes[0]?.kind === 'resumed' ? first : links.recognize(id, first)
    for (const [at, { step, kind }] of writes.entries()) {
      const next = sitesBefore(writes[at + 1])
      const pairs = pairLinks(sites, next, links.rewritesOf(id))
      const recorded = kind === 'resumed' ? links.recognize(id, next) : next
      sites = recorded.map((site: KeptSite) => {
        if (site.kept !== undefined) return site
        const earlier = pairs.get(site)
        const hasTarget = (earlier?.kept?.target ?? null) !== null
        // A rename goes by what a link opened when it was planned, which need not be the link's target.
        const isSame =
          earlier?.mark === site.mark ||
          (kind === 'rename' && hasTarget) ||
          earlier?.kept?.isReported
        if (isSame) return { ...site, kept: earlier?.kept }
        const followed =
          kind === 'rename' && earlier !== undefined
            ? timeline.followedAt(step, { id, link: site.link }, earlier.link)
            : undefined
        return { ...site, kept: { target: followed ?? null, step } }
      })
    }
    links.set(
      id,
      sites.map((site) => withTarget(id, site, timeline)),
    )
  }
}

/** A link that has led nowhere so far gets the first target that it has had since it was written. */
export function withTarget(id: NoteId, site: KeptSite, timeline: Timeline): KeptSite {
  const { link, kept } = site
  if (kept?.target !== null || kept.isTheirs) return site
  if (kept.awaited !== undefined) {
    const target = timeline.mirroredAt(kept.awaited)
    return target === undefined ? site : { ...site, kept: { target, step: kept.step } }
  }
  const later = timeline.changesFor({ id, link }).filter(({ step }) => step > kept.step)
  return {
    ...site,
    kept: { ...kept, target: targetOf(timeline.firstMeaning({ id, link }, later)) },
  }
}
