/** One round: record the new links, find the committed ones that this device's changes have redirected, repair, and forget. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { Site } from './anchors.ts'
import { Comparison, type RedirectedNote } from './comparison.ts'
import { maybeTrashedBy } from './log-commands.ts'
import type { Kept, NameChange } from './meanings-file.ts'
import type { Memory } from './memory.ts'
import { OtherKeepers, type OthersProgress } from './other-keepers.ts'
import type { OwnChanges } from './own-changes.ts'
import type { OwnLinks } from './own-links.ts'
import type { KeepingPorts } from './ports.ts'
import { type RepairPorts, Repairs } from './repairs.ts'
import { targetOf } from './targets.ts'
import { Timeline } from './timeline.ts'

/** The most notes whose links are kept only for a member that does not answer. The newest count. */
export const lateNotesMax = 200

export class Rounds {
  readonly #ports: KeepingPorts
  readonly #repairPorts: RepairPorts
  readonly #memory: Memory
  readonly #changes: OwnChanges
  readonly #links: OwnLinks
  readonly #others: OtherKeepers
  readonly #repaired = new WeakSet<Document>()
  /** For each note with kept links: its text and the names with which those were last found right. */
  #checked = new Map<NoteId, readonly unknown[]>()
  /**
   * The notes whose kept links were not committed at once, or are from before the start. Their place in the log need not show the
   * names that they were written for, so another device may infer wrongly.
   */
  #late: ReadonlySet<NoteId> | null = null
  /** How often notes or names have changed, and how many of those changes a round has checked the kept links with. */
  readonly #news = { arrived: 0, checked: 0 }

  constructor(ports: KeepingPorts, memory: Memory, changes: OwnChanges, links: OwnLinks) {
    this.#ports = ports
    this.#memory = memory
    this.#changes = changes
    this.#links = links
    this.#others = new OtherKeepers(ports, {
      links: memory.links,
      record: () => links.record(),
      isBusy: () => this.#isBusy(),
    })
    this.#repairPorts = {
      ...ports,
      report: (report) => this.#others.report(report),
      isUnrecorded: (id) => links.isUnrecorded(id),
      exempt: (document) => this.#repaired.add(document),
    }
  }

  isRepair(document: Document): boolean {
    return this.#repaired.has(document)
  }

  onNews(): void {
    this.#news.arrived++
  }

  #isBusy(): boolean {
    const { changes, links } = this.#memory
    if ([...changes.keys()].some((change) => !this.#isTyping(change))) return true
    const isUnchecked = this.#news.checked < this.#news.arrived
    return links.ids.some((id) => isUnchecked || this.#ports.documents.pending(id) !== null)
  }

  /** Forgets the committed changes that concern no link. */
  forgetHarmless(): void {
    const memory = this.#memory
    const isHarmless = (change: NameChange): boolean => {
      const { mayAffect, hasMetOthers } = memory.changes.get(change) ?? {}
      return change.index !== null && !mayAffect && !hasMetOthers && !this.#isTyping(change)
    }
    for (const change of memory.changes.keys()) {
      const together = change.kind === 'note' ? memory.changesOf(change.id) : [change]
      if (together.every(isHarmless)) memory.remove(change)
    }
  }

  /** Those up to the first note or step that is committed only in part. The names in between were never meant by a link. */
  #committedChanges(): readonly NameChange[] {
    const memory = this.#memory
    const made = [...memory.changes.keys()].filter((change) => !this.#isTyping(change))
    let end = Number.POSITIVE_INFINITY
    for (const change of made.filter(({ index }) => index === null)) {
      const [first = change] = change.kind === 'note' ? memory.changesOf(change.id) : []
      end = Math.min(end, first.step, change.step)
    }
    return made.filter(({ step }) => step < end)
  }

  /** Resolves to true if another round has to follow, even if nothing changes here. */
  async run(): Promise<boolean> {
    let others: OthersProgress = 'unheard'
    const news = this.#news.arrived
    const { index, machine, documents, isClosed, writeBlocker } = this.#ports
    const memory = this.#memory
    this.#changes.followAll()
    this.forgetHarmless()
    await this.#links.record()
    // Only what is committed by now is certain to be among the names that this round sees.
    const applied = machine.index
    const committed = this.#committedChanges()
    const settled = new Set(memory.links.ids.filter((id) => documents.pending(id) === null))
    this.#markLate()
    if (writeBlocker() === null && !memory.isEmpty) {
      await index.waitForNames()
      const areCompared = await this.#compare(committed)
      if (isClosed()) return false
      const isWaiting =
        !areCompared ||
        memory.changes.size > committed.length ||
        [...documents.withPending()].some(({ pending }) => pending.carried !== undefined)
      if (!isWaiting && settled.size > 0) others = await this.#others.progress(applied)
      const areOthersDone = (id: NoteId): boolean =>
        others === 'done' || (others === 'unheard' && !this.#late?.has(id))
      await this.#repair(
        (id) =>
          !isWaiting && areOthersDone(id) && settled.has(id) && documents.pending(id) === null,
      )
      this.#markLate()
      for (const change of areCompared ? committed : [])
        if (change.index !== null) memory.remove(change)
    }
    this.#news.checked = news
    await memory.save()
    return others === 'busy' || (writeBlocker()?.kind === 'stopped' && !memory.isEmpty)
  }

  #markLate(): void {
    const isLate = (id: NoteId): boolean =>
      this.#late === null || this.#late.has(id) || this.#ports.documents.pending(id) !== null
    this.#late = new Set(this.#memory.links.ids.filter(isLate).slice(-lateNotesMax))
  }

  #isTyping(change: NameChange): boolean {
    return change.kind === 'note' && this.#ports.index.heldNames.has(change.id)
  }

  /** Keeps the targets of the links that are redirected. False: a note has changed meanwhile, so the next round must look again. */
  async #compare(committed: readonly NameChange[]): Promise<boolean> {
    const { links, changes } = this.#memory
    const isFinal = new Set(committed)
    const due = [...changes].filter(([change, { mayAffect, isCompared, isUnderWay }]) => {
      const isMade = change.kind === 'note' ? !this.#isTyping(change) : !isUnderWay
      return isFinal.has(change) || (isMade && mayAffect && !isCompared)
    })
    if (due.length === 0) return true
    for (const [, progress] of due) Object.assign(progress, { isCompared: true, isUnderWay: false })
    const find = async () => {
      await this.#links.record()
      await this.#ports.index.waitForNames()
      return new Comparison(this.#ports, links, [...changes.keys()]).find(
        due.map(([change]) => change),
      )
    }
    let found = await find()
    const isAsked = found.length > 0 && this.#others.areConnected
    const keptByOthers = isAsked ? await this.#others.ask(found.map(({ id }) => id)) : () => []
    if (isAsked) found = await find()
    const step = due.reduce((last, [change]) => Math.max(last, change.step), 0)
    let areAllKept = true
    for (const note of found) {
      const theirs = new Set(keptByOthers(note.id, note.sites))
      if (!(await this.#keep(note, theirs, step))) areAllKept = false
    }
    if (!areAllKept) for (const [, progress] of due) progress.isCompared = false
    // The targets are durable before a link is rewritten, so a kill loses none of them.
    if (found.length > 0) await this.#memory.save()
    return areAllKept
  }

  /** `theirs`: the links that other devices keep. `step`: that of the last change that was compared. */
  async #keep(note: RedirectedNote, theirs: ReadonlySet<Site>, step: number): Promise<boolean> {
    const { id, sites, stamp, redirected } = note
    const kept = new Map<Site, Kept>()
    for (const { site, target } of redirected) {
      if (theirs.has(site)) kept.set(site, { target: null, step, isTheirs: true })
      else if (target !== null) kept.set(site, { target, step: 0 })
      else {
        if (!(await this.#others.report({ id, mark: site.mark }))) return false
        const now = new Timeline(this.#ports, []).meaning({ id, link: site.link })
        kept.set(site, { target: targetOf(now), step })
      }
    }
    if (this.#ports.notes.note(id)?.stamp !== stamp || this.#links.isUnrecorded(id)) return false
    this.#memory.links.set(
      id,
      sites.map((site) => ({ ...site, kept: kept.get(site) ?? site.kept })),
    )
    return true
  }

  async #repair(mayForget: (id: NoteId) => boolean): Promise<void> {
    const { index, notes, attachments, slices, isClosed } = this.#ports
    const { links, changes } = this.#memory
    const checked = new Map<NoteId, readonly unknown[]>()
    const slice = slices()
    let repairs: Repairs | undefined
    let madeFor: readonly unknown[] = []
    // A start may know less of the log to be committed than the run before it did.
    const trashed = maybeTrashedBy(this.#ports.unapplied(), this.#ports.selfId)
    for (const id of links.ids.filter((each) => !trashed.has(each))) {
      await index.waitForNames()
      if (isClosed()) return
      const names = [index.namesVersion, attachments.names, changes.size]
      if (!areSame(names, madeFor)) repairs = undefined
      madeFor = names
      const stateOf = () => [
        ...names,
        notes.note(id)?.stamp,
        links.of(id),
        mayForget(id),
        this.#others.areConnected,
      ]
      const state = stateOf()
      if (!areSame(state, this.#checked.get(id) ?? [])) {
        repairs ??= new Repairs(
          this.#repairPorts,
          links,
          new Timeline(this.#ports, [...changes.keys()]),
        )
        await repairs.check(id, () => mayForget(id))
      }
      checked.set(id, state)
      await slice()
    }
    this.#checked = checked
  }
}

function areSame(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((each, at) => each === other[at])
}
