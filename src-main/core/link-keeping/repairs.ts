/** Compares the kept links of a note with their targets, and respells or reports those that miss. README.md has the table. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { sourceEdits } from '../../../src-shared/canvas/projection.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { noteInLink } from '../../../src-shared/ipc/note-link.ts'
import { numberedName } from '../../../src-shared/links/link-spelling.ts'
import { type FormerName, remembering } from '../../../src-shared/links/note-names.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import { type Document, dataKindOfDocument } from '../../logic/edits/document.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { readDocument } from '../link-index/note-reader.ts'
import { keepDate, settingEdit, withMetadataEdits } from '../notes/writes/metadata-edit.ts'
import { markdownOfDocument } from '../notes/writes/replacements.ts'
import { withRepairs } from '../notes/writes/rewrites.ts'
import { allowsNote } from '../requests/notebook-limit.ts'
import { type Site, sitesIn } from './anchors.ts'
import type { KeptLinks, KeptSite } from './kept-links.ts'
import {
  type Destination,
  idOf,
  leadsTo,
  type Meaning,
  pathEdit,
  pathTo,
  reaching,
} from './meanings.ts'
import type { Kept, NameChange, Target } from './meanings-file.ts'
import { withTarget } from './own-links.ts'
import type { KeepingPorts, LinkReport } from './ports.ts'
import { destinationOf, isMergedInto, opens, targetOf } from './targets.ts'
import { type PlacedLink, type Timeline, undoings } from './timeline.ts'

/** A link that another device has redirected this often is reported, so that no two devices rewrite it back and forth. */
export const contestsMax = 2
/** A device that has only inferred the target gives up first, so that the link's author has the last word. */
export const inferredContestsMax = contestsMax - 1

type Verdict =
  /** It opens its target, or nothing while that is in Trash. */
  | { readonly kind: 'right' }
  /** Nothing can be done now. */
  | { readonly kind: 'waiting' }
  /** What it opens is its target from now on. */
  | { readonly kind: 'accepted' }
  /** `keepsTarget`: it is repaired if its target returns from Trash. */
  | { readonly kind: 'reported'; readonly keepsTarget: boolean }
  | { readonly kind: 'respelled'; readonly edit: Edit; readonly by: NameChange['by'] }
  /** The target gets a former name first. */
  | { readonly kind: 'named'; readonly id: NoteId; readonly name: FormerName }

const lost = { kind: 'reported', keepsTarget: false } as const

export interface RepairPorts extends Omit<KeepingPorts, 'report'> {
  /** False: it could not be delivered. */
  report(report: LinkReport): Promise<boolean>
  /** Whether the note has an edit whose links are not recorded yet. */
  isUnrecorded(id: NoteId): boolean
  /** The edit that made this document changes no link's meaning. */
  exempt(document: Document): void
}

export class Repairs {
  readonly #ports: RepairPorts
  readonly #links: KeptLinks
  readonly #timeline: Timeline

  constructor(ports: RepairPorts, links: KeptLinks, timeline: Timeline) {
    this.#ports = ports
    this.#links = links
    this.#timeline = timeline
  }

  /** `mayForget`: whether the note's right links need not be kept any longer. `mayRespell` false: its text cannot take the repair. */
  async check(id: NoteId, mayForget: () => boolean, mayRespell = true): Promise<void> {
    const links = this.#links
    const present = await links.sitesOf(id)
    const stamp = this.#ports.notes.note(id)?.stamp
    const isUnchanged = () =>
      this.#ports.notes.note(id)?.stamp === stamp && !this.#ports.isUnrecorded(id)
    if (!isUnchanged()) return
    const judged: { site: KeptSite; readonly verdict: Verdict | null }[] = []
    for (const each of links.recognize(id, present)) {
      const site = withTarget(id, each, this.#timeline)
      const verdict = site.kept ? await this.#judge(id, site, site.kept) : null
      judged.push({ site, verdict: verdict?.kind === 'respelled' && !mayRespell ? lost : verdict })
    }
    if (!isUnchanged()) return
    const isOver = mayForget()
    const reports = new Map<string, boolean>()
    for (const each of judged) {
      const { site, verdict } = each
      if (verdict?.kind === 'reported' && !reports.has(site.mark))
        reports.set(site.mark, await this.#ports.report({ id, mark: site.mark }))
      if (verdict === null || reports.get(site.mark) === false) continue
      each.site = { ...site, kept: this.#keptAfter(id, site, verdict, isOver) }
    }
    if (!isUnchanged()) return
    const sites = judged.map(({ site }) => site)
    const verdicts = judged.flatMap(({ verdict }) => verdict ?? [])
    links.set(id, sites)
    const fits = await this.#respell(
      id,
      sites,
      stamp,
      verdicts.filter((each) => each.kind === 'respelled'),
    )
    if (!fits) return this.check(id, mayForget, false)
    for (const each of verdicts) if (each.kind === 'named') await this.#name(each.id, each.name)
  }

  #keptAfter(id: NoteId, site: KeptSite, verdict: Verdict, isOver: boolean): Kept | undefined {
    const { link, kept, isRewritten } = site
    if (kept === undefined) return undefined
    const accepted = () => ({
      target: targetOf(this.#timeline.meaning({ id, link })),
      step: kept.step,
    })
    switch (verdict.kind) {
      case 'right':
        // Another device may have seen it while it missed, and have taken what it opened then for its target.
        if (kept.target !== null && this.#ports.notes.note(id)?.trashed) return kept
        return isOver && !this.#isUnnamed(kept.target) && kept.awaited === undefined
          ? undefined
          : { ...kept, isReported: undefined }
      case 'accepted':
        return isOver ? undefined : accepted()
      case 'reported':
        if (verdict.keepsTarget) return { ...kept, isReported: true }
        return isOver ? undefined : accepted()
      case 'respelled':
        return isRewritten ? { ...kept, contests: (kept.contests ?? 0) + 1 } : kept
      case 'waiting':
      case 'named':
        return kept
    }
  }

  /** The group has not decided yet which name the attachment gets. */
  #isUnnamed(target: Target | null): boolean {
    if (target === null || typeof target === 'string') return false
    const { pending, names } = this.#ports.attachments
    const isChanged = (file: FileRecord) =>
      file.hash === target.hash && file.beforeChanges !== undefined
    return (
      pending.needsContent(target.hash) || names.withName(fileNameOf(target.path)).some(isChanged)
    )
  }

  async #judge(id: NoteId, { link, isRewritten }: KeptSite, kept: Kept): Promise<Verdict> {
    const ports = this.#ports
    const { target } = kept
    const placed = { id, link }
    const now = this.#timeline.meaning(placed)
    if (target === null || opens(ports, now, target)) return { kind: 'right' }
    const cause = this.#causeOf(placed, kept, target)
    if (await this.#isIntended(placed, cause, now)) return { kind: 'accepted' }
    const to = destinationOf(ports, target)
    if (to !== undefined && leadsTo(now, to)) return { kind: 'accepted' }
    if (to === undefined && this.#isUnnamed(target)) return { kind: 'waiting' }
    if (to === undefined && now === undefined)
      return { kind: this.#timeline.awaits(placed, target) ? 'right' : 'waiting' }
    if (to === undefined && isMergedInto(ports, target, now)) return { kind: 'accepted' }
    if (cause !== undefined && !this.#mayRepair(cause, id, to)) return lost
    if (ports.notes.note(id)?.trashed) return { kind: 'waiting' }
    if (to === undefined) {
      const isInTrash = typeof target === 'string' && ports.notes.note(target) !== null
      if (isInTrash) return kept.isReported ? { kind: 'waiting' } : { ...lost, keepsTarget: true }
      return kept.isReported ? { kind: 'accepted' } : lost
    }
    const limit = kept.step === 0 ? inferredContestsMax : contestsMax
    if (isRewritten && (kept.contests ?? 0) >= limit) return lost
    return this.#repairOf(placed, to, now, cause) ?? lost
  }

  /** The newest of this device's changes before which the link opened its target. */
  #causeOf(placed: PlacedLink, kept: Kept, target: Target): NameChange | undefined {
    const changes = this.#timeline.changesFor(placed).filter(({ step }) => step >= kept.step)
    const since = undoings(changes).findLast((undone) =>
      opens(this.#ports, this.#timeline.meaning(placed, undone), target),
    )
    return since?.findLast(({ step }) => step === since[0]?.step)
  }

  /** Whether the link was written for what it opens now, before that was there. */
  async #isIntended(
    { id, link }: PlacedLink,
    cause: NameChange | undefined,
    now: Meaning | undefined,
  ): Promise<boolean> {
    const { index, notes } = this.#ports
    if (cause === undefined || now === undefined) return false
    const text = (await notes.text(id)) ?? ''
    // The link is the first line that names its own note. Rewriting it would replace what the user typed.
    if (now === id && index.get(id)?.names.isDerived)
      return !/\S.*\n/.test(text.slice(0, link.from))
    // An import may come in several parts, and its links mean what they mean in its folder.
    const imported = notes.note(id)?.origin?.imported
    const source = index.get(id)?.names.source ?? ''
    const found = typeof now === 'string' ? index.get(now)?.names : now
    const isAddition = cause.kind === 'file' || cause.before === null
    const isOfImport = source !== '' && source !== mirrorSource && found?.source === source
    return isAddition && isOfImport && imported?.text === textHash(text)
  }

  #mayRepair({ notebooks }: NameChange, id: NoteId, to: Destination | undefined): boolean {
    const isInside = (each?: NoteId) => allowsNote(notebooks, this.#ports.notes.note(each ?? ''))
    return isInside(id) && (to === undefined || isInside(idOf(to)))
  }

  /** Null: no spelling reaches the destination. */
  #repairOf(
    placed: PlacedLink,
    to: Destination,
    now: Meaning | undefined,
    cause: NameChange | undefined,
  ): Verdict | null {
    const { link } = placed
    const place = this.#timeline.place(placed)
    const named = (name: FormerName | undefined): Verdict | null => {
      if (!('id' in to) || name === undefined) return null
      const isTried = to.formerNames.some(
        (each) => each.name === name.name && each.since >= name.since,
      )
      return isTried ? null : { kind: 'named', id: to.id, name }
    }
    // An alias is what the reader sees, so the link keeps it.
    const before = now === undefined && cause?.kind === 'note' ? cause.before?.names : undefined
    const alias = before?.aliases.find((each) => isSameName(each, link.path))
    const byAlias = named(
      before && alias ? { folder: before.folder, name: alias, since: before.since } : undefined,
    )
    if (byAlias !== null) return byAlias
    // Another import's file at the same path can hide an attachment. Then only a path that it had before reaches it.
    const formerPaths = 'id' in to || to.note !== undefined ? [] : (to.formerPaths ?? [])
    const reaches = reaching(to, link, place)
    const path = [pathTo(to, link, place), ...formerPaths].find(
      (each) => noteInLink(each) === null && reaches(each),
    )
    if (path !== undefined)
      return { kind: 'respelled', edit: pathEdit(link, path, to), by: cause?.by }
    // Its number is another note's former name.
    const [numbered] = 'id' in to ? numberedName(to, place.names) : []
    const holder =
      numbered && place.names.resolve(place.location, { form: 'wiki', name: numbered.name })
    const times = holder?.note.formerNames.map(({ since }) => since) ?? []
    const since = new Date(
      Date.parse([numbered?.since, ...times].sort().at(-1) ?? '') + 1 || 0,
    ).toISOString()
    return named(numbered && { ...numbered, since })
  }

  /**
   * If the text has changed meanwhile, nothing is written, and the next round tries again. False: the note is full, or the new paths would
   * be read as other Markdown.
   */
  async #respell(
    id: NoteId,
    sites: readonly KeptSite[],
    stamp: number | undefined,
    verdicts: readonly Extract<Verdict, { kind: 'respelled' }>[],
  ): Promise<boolean> {
    if (verdicts.length === 0) return true
    const ports = this.#ports
    const edits = verdicts.map(({ edit }) => edit)
    const rewrite = (document: Document, at: string) => {
      const note = ports.notes.note(id)
      if (note?.stamp !== stamp || note?.trashed !== false) return ok(document)
      const inSource = sourceEdits(dataKindOfDocument(document), document.text, edits)
      const rewritten = withRepairs(document, inSource, at)
      now = rewritten.ok ? sitesIn(markdownOfDocument(rewritten.value)) : []
      if (!rewritten.ok || now.length !== sites.length) return ok(document)
      const after = ports.withFormerName(document, rewritten.value, at)
      ports.exempt(after)
      return ok(after)
    }
    let now: readonly Site[] | undefined
    const known = this.#links.of(id)
    const written = await ports.write(id, rewrite, verdicts[0]?.by)
    if (!written.ok) ports.warn(`a link was not repaired: ${written.error.message}`)
    if (!written.ok || now === undefined) return true
    if (now.length !== sites.length) return false
    const respelled = now.map((site, at) => ({ ...site, kept: sites[at]?.kept }))
    // An edit may have been made, and even recorded, while the repair was saved.
    if (!ports.isUnrecorded(id) && this.#links.of(id) === known) this.#links.set(id, respelled)
    return true
  }

  async #name(id: NoteId, name: FormerName): Promise<void> {
    await this.#ports.write(id, (document, at) => {
      const note = readDocument(document)
      if (note?.trashed !== false) return ok(document)
      const edits = remembering(note.fields, [name]).map(settingEdit)
      return keepDate(document, withMetadataEdits(document, edits, at), at)
    })
  }
}
