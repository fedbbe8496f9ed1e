/** Finds the targets of links without a pin. */
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'
import { linkedText, type Site, sitesInNote } from './anchors.ts'
import type { Baseline } from './baseline.ts'
import type { Meaning } from './meanings.ts'
import type { Memory } from './memory.ts'
import { indexedNames, isMove } from './name-changes.ts'
import { NameView } from './name-view.ts'
import { inferred, isStale, type Pin } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import {
  destinationOf,
  isMergedInto,
  isSameContent,
  opens,
  type Target,
  targetOf,
} from './targets.ts'

interface Inquiry {
  readonly ports: KeepingPorts
  readonly baseline: Baseline
  /** Of the note with the links. */
  readonly id: NoteId
}

export async function readSites(
  { notes }: KeepingPorts,
  id: NoteId,
): Promise<{ readonly markdown: string; readonly sites: readonly Site[] }> {
  const text = (await notes.text(id)) ?? ''
  const kind = dataKindOf(notes.note(id)?.fields ?? {})
  return { markdown: linkedText(kind, text), sites: sitesInNote(kind, text) }
}

/** A link without a pin gets an inferred one, for what it opens now. */
export async function pinsOfAllLinks(memory: Memory, id: NoteId): Promise<readonly Pin[]> {
  const { ports } = memory
  const { sites } = await readSites(ports, id)
  const found = memory.pinsOf(id).find(sites)
  const view = new NameView(ports)
  return sites.flatMap((site): Pin | [] => {
    const { link, mark, around } = site
    const meaning = view.dependsOnRow(id, link) ? undefined : view.meaningWithTrash(id, link)
    const target = found.get(site)?.target ?? targetOf(meaning)
    return target ? { mark, around, target, rank: found.get(site)?.rank ?? inferred } : []
  })
}

/** Pins each link that has lost its target since the baseline, and has no pin that counts. */
export async function inferPins(inquiry: Inquiry, memory: Memory): Promise<void> {
  const { ports, id } = inquiry
  const { markdown, sites } = await readSites(ports, id)
  const pins = memory.pinsOf(id)
  const found = pins.find(sites)
  const added: Pin[] = []
  for (const site of sites) {
    const pin = found.get(site)
    const target = pin?.awaited ? undefined : await newTarget(inquiry, markdown, site, pin)
    // What is seen while the note is in Trash goes before what another device infers at its return.
    const rank = pin === undefined && !ports.index.get(id)?.trashed ? inferred : pins.nextRank
    if (target !== undefined) added.push({ mark: site.mark, around: site.around, target, rank })
  }
  if (added.length > 0) memory.addPins(id, added)
}

/** Undefined: the link needs no new pin. */
async function newTarget(
  inquiry: Inquiry,
  markdown: string,
  { link, mark }: Site,
  pin: Pin | undefined,
): Promise<Target | null | undefined> {
  const { ports, id } = inquiry
  const missed = await missedTarget(inquiry, link)
  if (!pin?.target) return missed
  const now = new NameView(ports).meaning(id, link)
  // Other content at a file's address is its replacement, unless the baseline shows that the file was renamed first.
  if (opens(ports, now, pin.target))
    return missed && isSameContent(missed, pin.target) ? missed : undefined
  const isPurged = ports.machine.state.purged.has(pin.target) && !destinationOf(ports, pin.target)
  if (isPurged || isMergedInto(ports, pin.target, now)) return missed
  const spelling = markdown.slice(link.pathSpan.from - 1, link.pathSpan.to)
  const isVoid = pin.mark === mark && isStale(await ports.frames(id), pin, spelling)
  return isVoid ? (missed ?? targetOf(now)) : undefined
}

/** Undefined: the link has kept its target, or has got its first one. */
async function missedTarget(inquiry: Inquiry, link: MarkdownLink): Promise<Target | undefined> {
  const { ports, baseline, id } = inquiry
  const { view, arrived } = baseline
  const earlier = baseline.viewOf(id, link)
  if (earlier === null) return undefined
  const present = new NameView(ports)
  const now = present.meaningWithTrash(id, link)
  const target = targetOf(earlier.meaningWithTrash(id, link))
  if (!target) return undefined
  if (opens(ports, now, target)) {
    // Only some rows of a view spec may miss the target. A namesake from the same folder was always meant for those.
    const rival = present.rivalInRows(id, link)
    if (rival === null || earlier.dependsOnRow(id, link)) return undefined
    if (hasOneImporter(ports, id, rival)) return undefined
    return (await awaitsImport(inquiry, target, rival, earlier)) ? undefined : target
  }
  if (isMergedInto(ports, target, now)) return undefined
  // The rows of a view spec read its names as before, wherever the view's own note goes.
  const isViewMoved = isMove(earlier.notes.get(id) ?? null, indexedNames(ports.index, id))
  if (isViewMoved && earlier.dependsOnRow(id, link)) return undefined
  // The name may have been half of a word. Only the device on which it was typed can tell.
  const hasMoved = isMove(view.notes.get(target) ?? null, indexedNames(ports.index, target))
  if (now === undefined && arrived.has(target) && !hasMoved) return undefined
  return (await awaitsImport(inquiry, target, now, earlier)) ? undefined : target
}

/** An import may come in several parts. Its links mean what they mean in its folder, and not what they open until the rest is there. */
async function awaitsImport(
  { ports, baseline, id }: Inquiry,
  target: Target,
  now: Meaning | undefined,
  earlier: NameView,
): Promise<boolean> {
  const { index, notes } = ports
  const source = index.get(id)?.names.source ?? ''
  if (source === mirrorSource || (source === '' && !hasOneImporter(ports, id, now))) return false
  if (earlier !== baseline.view) return destinationOf(ports, target)?.source !== source
  const isAdded =
    typeof now === 'string'
      ? index.get(now)?.names.source === source && earlier.notes.get(now) === null
      : now?.source === source && !earlier.files.files.some(({ hash }) => hash === now.hash)
  if (!isAdded || baseline.ownChanges.size === 0) return isAdded
  // A repeated import must not take a link that was written here.
  return notes.note(id)?.origin?.imported.text === textHash((await notes.text(id)) ?? '')
}

/** Tells an import without a name from other writes. The other device has had both, so it sees to any real clash. */
function hasOneImporter({ machine, selfId }: KeepingPorts, id: NoteId, now?: Meaning): boolean {
  const importersOf = (each: NoteId): readonly string[] => {
    const note = machine.state.notes.get(each)
    return note?.origin ? Object.keys(note.seqs) : []
  }
  const authors = typeof now === 'string' ? importersOf(now) : [now?.client]
  return importersOf(id).some((client) => client !== selfId && authors.includes(client))
}
