/** Compares the links of one note with their targets, and respells or reports those that miss. README.md has the table. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { type FormerName, remembering } from '../../../src-shared/links/note-names.ts'
import { type Document, dataKindOfDocument } from '../../logic/edits/document.ts'
import { type ReadNote, readDocument } from '../link-index/note-reader.ts'
import { settingEdit, withMetadataEdits } from '../notes/writes/metadata-edit.ts'
import { withRepairs } from '../notes/writes/rewrites.ts'
import { type Site, sitesIn } from './anchors.ts'
import { Inference } from './inference.ts'
import { leadsTo } from './meanings.ts'
import type { NameChange, UnwrittenPin } from './meanings-file.ts'
import type { Memory } from './memory.ts'
import { sitesOf, withPins } from './pinning.ts'
import { inferred, NotePins, type Pin } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { type Respelling, respellingOf } from './respelling.ts'
import { isStale } from './stale-pins.ts'
import { destinationOf, isMergedInto, opens } from './targets.ts'

interface JudgedLink {
  readonly site: Site
  /** Its pin, or the one that it needs. Undefined: it means what it opens. */
  readonly pin: UnwrittenPin | undefined
  /** `waiting`: it opens nothing, or is another device's to repair. `missing`: it can only be reported. */
  readonly verdict: { readonly kind: 'right' | 'waiting' | 'missing' } | Respelling
}

export interface CheckPorts extends KeepingPorts {
  /** The edit that made this document has its pins already. */
  exempt(document: Document): void
  /** Whether the unwritten pins of links that are right go into their notes too. */
  readonly writesAllPins: boolean
}

/** Resolves to false if the note or the names have changed meanwhile, so that it must be checked again. */
export async function checkNote(ports: CheckPorts, memory: Memory, id: NoteId): Promise<boolean> {
  const note = ports.notes.note(id)
  if (note !== null) return new NoteCheck(ports, memory, note).run()
  // The notes of a join may be on their way still.
  if (ports.machine.state.purged.has(id) || memory.changes.size === 0)
    memory.unwrittenPins.delete(id)
  memory.reported.delete(id)
  return true
}

class NoteCheck {
  readonly #ports: CheckPorts
  readonly #memory: Memory
  readonly #note: ReadNote
  readonly #pins: NotePins
  readonly #unwritten: readonly UnwrittenPin[]
  #markdown = ''

  constructor(ports: CheckPorts, memory: Memory, note: ReadNote) {
    this.#ports = ports
    this.#memory = memory
    this.#note = note
    this.#unwritten = (memory.unwrittenPins.get(note.id) ?? []).map((pin) => {
      const target = pin.awaited === undefined ? undefined : memory.timeline.mirroredAt(pin.awaited)
      return target === undefined ? pin : { ...pin, target, awaited: undefined }
    })
    this.#pins = new NotePins(note.fields, ports.selfId, this.#unwritten)
  }

  async run(): Promise<boolean> {
    const { id, trashed } = this.#note
    const { timeline } = this.#memory
    this.#markdown = (await this.#ports.notes.markdown(id)) ?? ''
    const sites = sitesIn(this.#markdown)
    const pins = this.#pins.find(sites)
    const inference = new Inference(this.#ports, this.#memory, id, sites)
    let links: JudgedLink[] = []
    for (const site of sites) {
      let pin = await this.#validPin(site, pins.get(site))
      const target = pin?.target || pin?.awaited ? null : await inference.targetOf(site)
      if (target !== null) pin = { mark: site.mark, around: site.around, target, rank: inferred }
      links.push({ site, pin, verdict: this.#judge(site, pin) })
    }
    if (!this.#isUnchanged() || this.#memory.timeline !== timeline) return false
    if (!trashed) {
      const outcome = await this.#write(links)
      if (outcome === 'changed') return false
      if (outcome === 'refused') links = links.map(withoutRespelling)
      await this.#report(links)
    }
    this.#remember(links)
    return true
  }

  #isUnchanged(): boolean {
    const { stamp, trashed, fields } = this.#ports.notes.note(this.#note.id) ?? {}
    const note = this.#note
    return (
      stamp === note.stamp &&
      trashed === note.trashed &&
      JSON.stringify(fields) === JSON.stringify(note.fields)
    )
  }

  /** Undefined: the pin says nothing about the link. */
  async #validPin(
    { link }: Site,
    pin: UnwrittenPin | undefined,
  ): Promise<UnwrittenPin | undefined> {
    const ports = this.#ports
    const { id } = this.#note
    if (!pin?.target) return pin
    const now = this.#memory.timeline.meaning({ id, link })
    if (opens(ports, now, pin.target)) return pin
    if (ports.machine.state.purged.has(pin.target) && !destinationOf(ports, pin.target))
      return undefined
    if (isMergedInto(ports, pin.target, now)) return undefined
    const isKnown = destinationOf(ports, pin.target) ?? ports.notes.note(pin.target)
    if (!isKnown) return this.#pins.own.includes(pin) ? pin : undefined
    const spelling = this.#markdown.slice(link.pathSpan.from - 1, link.pathSpan.to)
    return isStale(await ports.frames(id), pin, spelling) ? undefined : pin
  }

  #judge({ link }: Site, pin: Pin | undefined): JudgedLink['verdict'] {
    const ports = this.#ports
    const { timeline } = this.#memory
    const { id } = this.#note
    const now = timeline.meaning({ id, link })
    if (!pin?.target || opens(ports, now, pin.target)) return { kind: 'right' }
    const to = destinationOf(ports, pin.target)
    if (to === undefined) {
      const isTaken = now !== undefined && ports.notes.note(pin.target) !== null
      return { kind: isTaken ? 'missing' : 'waiting' }
    }
    // The link is the first line that names its own note. Rewriting it would replace what the user typed.
    const isOwnName =
      now === id &&
      ports.index.get(id)?.names.isDerived &&
      !/\S.*\n/.test(this.#markdown.slice(0, link.from))
    if (isOwnName || leadsTo(now, to)) return { kind: 'right' }
    const respelling = respellingOf(this.#markdown, link, to, timeline.place({ id, link }))
    if (respelling === null) return { kind: 'missing' }
    const isOurs = this.#pins.own.includes(pin) || timeline.changesFor({ id, link }).length > 0
    return isOurs || ports.isLeader() ? respelling : { kind: 'waiting' }
  }

  /** Whether the pin is this device's, or is to be. */
  #isOwn(pin: Pin): boolean {
    return this.#pins.own.includes(pin) || !this.#pins.all.includes(pin)
  }

  /** `refused`: the note is full, or the new paths would be read as other Markdown. */
  async #write(links: readonly JudgedLink[]): Promise<'done' | 'changed' | 'refused'> {
    const ports = this.#ports
    const edits = links.flatMap(({ verdict }) =>
      verdict.kind === 'respelled' ? verdict.edits : [],
    )
    const claimOf = (_site: Site, position: number): Pin | undefined => {
      const { pin, verdict } = links[position] as JudgedLink
      const isOurs = pin !== undefined && (this.#isOwn(pin) || verdict.kind === 'respelled')
      return isOurs && pin.awaited === undefined ? pin : undefined
    }
    let outcome = 'done' as 'done' | 'changed' | 'refused'
    const edit = (document: Document, at: string) => {
      if (!this.#isUnchanged()) outcome = 'changed'
      if (outcome === 'changed') return ok(document)
      const inSource = sourceEdits(dataKindOfDocument(document), document.text, edits)
      const rewritten = edits.length === 0 ? ok(document) : withRepairs(document, inSource, at)
      const sites = rewritten.ok ? sitesOf(rewritten.value, rewritten.value.text) : []
      if (!rewritten.ok || sites.length !== links.length) outcome = 'refused'
      if (!rewritten.ok || outcome === 'refused') return ok(document)
      const after = withPins(
        ports.withFormerName(document, rewritten.value, at),
        sites,
        claimOf,
        at,
      )
      ports.exempt(after)
      return ok(after)
    }
    if (edits.length > 0 || links.some((link) => this.#needsWriting(link))) {
      const written = await ports.write(this.#note.id, edit, this.#assistantOf(links))
      if (!written.ok) return 'changed'
    }
    for (const { verdict } of links)
      if (verdict.kind === 'named') await this.#name(verdict.id, verdict.name)
    return outcome
  }

  #needsWriting({ pin, verdict }: JudgedLink): boolean {
    if (pin === undefined || pin.awaited !== undefined) return false
    if (!this.#unwritten.includes(pin)) return !this.#pins.all.includes(pin)
    return verdict.kind !== 'right' || this.#ports.writesAllPins
  }

  /** A repair after an assistant's change is undone with it. */
  #assistantOf(links: readonly JudgedLink[]): NameChange['by'] {
    const { link } = links.find(({ verdict }) => verdict.kind === 'respelled')?.site ?? {}
    return link && this.#memory.timeline.changesFor({ id: this.#note.id, link }).at(-1)?.by
  }

  async #name(id: NoteId, name: FormerName): Promise<void> {
    await this.#ports.write(id, (document, at) => {
      const note = readDocument(document)
      if (note?.trashed !== false) return ok(document)
      return withMetadataEdits(document, remembering(note.fields, [name]).map(settingEdit), at)
    })
  }

  /** Once for each target, until the link has it again. */
  async #report(links: readonly JudgedLink[]): Promise<void> {
    const { id } = this.#note
    const { reported } = this.#memory
    const known = reported.get(id) ?? []
    const targets = new Set<string>()
    const marks = new Set<string>()
    for (const { site, pin, verdict } of links) {
      if (verdict.kind !== 'missing' || !pin?.target) continue
      targets.add(pin.target)
      if (!known.includes(pin.target)) marks.add(site.mark)
    }
    for (const mark of marks) await this.#ports.report({ id, mark })
    if (targets.size > 0) reported.set(id, [...targets])
    else reported.delete(id)
  }

  /** Keeps the pins that could not go into the note, and those that a change on its way may yet need. */
  #remember(links: readonly JudgedLink[]): void {
    const { id, trashed } = this.#note
    const isSettled = this.#memory.changes.size === 0 && this.#ports.documents.pending(id) === null
    const pins = links.flatMap((link) => {
      const { pin, verdict } = link
      if (pin === undefined || !(this.#unwritten.includes(pin) || !this.#pins.all.includes(pin)))
        return []
      if (pin.awaited !== undefined) return pin
      const isWritten = !trashed && this.#needsWriting(link)
      return isWritten || (verdict.kind === 'right' && isSettled) ? [] : pin
    })
    if (pins.length > 0) this.#memory.unwrittenPins.set(id, pins)
    else this.#memory.unwrittenPins.delete(id)
  }
}

function withoutRespelling(link: JudgedLink): JudgedLink {
  return link.verdict.kind === 'respelled' ? { ...link, verdict: { kind: 'missing' } } : link
}
