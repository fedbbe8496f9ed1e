/** Adds to an edit the pins of the links that it writes. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { type Document, dataKindOfDocument, shownNoteOf } from '../../logic/edits/document.ts'
import { settingEdit, withMetadataEdits } from '../notes/writes/metadata-edit.ts'
import { pairLinks, type Site, sitesIn } from './anchors.ts'
import type { NamedNote } from './meanings-file.ts'
import type { Memory } from './memory.ts'
import { inferred, NotePins, type Pin } from './pins.ts'
import { targetOf } from './targets.ts'

export interface TextWrite {
  /** The note's text before it. */
  readonly before: string
  /** Its new links mean what they meant after this step. */
  readonly step: number
  /** Quire has respelled the links, so each keeps its target. */
  readonly isRewrite: boolean
  /** A name that is being typed is none yet. */
  readonly isTyped?: boolean
  /** The note's own names, if the link index may not have them yet. */
  readonly named?: NamedNote | null
}

type Claim = Pick<Pin, 'target' | 'rank'>

/** The names must be current. */
export function withNewPins(
  memory: Memory,
  document: Document,
  write: TextWrite,
  at: string,
): Document {
  const { noteId: id } = document
  const pins = pinsOf(memory, document)
  const earlier = sitesOf(document, write.before)
  const sites = sitesOf(document, document.text)
  const isInPlace = write.isRewrite && earlier.length === sites.length
  const origins = isInPlace
    ? new Map(sites.map((site, position) => [site, earlier[position]]))
    : pairLinks(earlier, sites, pins.isRewrite)
  const earlierPins = pins.find(earlier)
  const stalePins = pins.find(sites)
  let rank = pins.nextRank
  const claimOf = (site: Site): Claim | undefined => {
    const origin = origins.get(site)
    const pin = origin && earlierPins.get(origin)
    if (origin?.mark === site.mark) return pin && pins.own.includes(pin) ? pin : undefined
    if (origin !== undefined && write.isRewrite && pins.isRewrite(origin.mark, site.mark))
      return pin ?? inferredClaim(memory, id, origin)
    const placed = { id, link: site.link, named: write.named }
    const target = targetOf(memory.timeline.meaningSince(placed, write.step))
    return target !== null || stalePins.has(site) ? { target, rank: rank++ } : undefined
  }
  return withPins(document, sites, claimOf, at)
}

function inferredClaim(memory: Memory, id: NoteId, { link }: Site): Claim | undefined {
  const target = targetOf(memory.timeline.meaningSince({ id, link }, memory.creationOf(id) ?? 0))
  return target === null ? undefined : { target, rank: inferred }
}

/** Replaces this device's pins of the note. If they would differ only in the words around their links, nothing is written. */
export function withPins(
  document: Document,
  sites: readonly Site[],
  claimOf: (site: Site, position: number) => Claim | undefined,
  at: string,
): Document {
  const written = new NotePins(shownNoteOf(document)?.fields ?? {}, document.client)
  const pins = sites.flatMap((site, position): Pin | [] => {
    const { mark, around } = site
    const claim = claimOf(site, position)
    return claim === undefined ? [] : { mark, around, target: claim.target, rank: claim.rank }
  })
  const claimsOf = (all: readonly Pin[]) =>
    JSON.stringify(all.map(({ mark, target, rank }) => [mark, target, rank]))
  if (claimsOf(pins) === claimsOf(written.own)) return document
  const pinned = withMetadataEdits(document, written.settingsFor(pins).map(settingEdit), at)
  return pinned.ok ? pinned.value : document
}

function pinsOf(memory: Memory, document: Document): NotePins {
  const fields = shownNoteOf(document)?.fields ?? {}
  return new NotePins(fields, document.client, memory.unwrittenPins.get(document.noteId))
}

export function sitesOf(document: Document, text: string): readonly Site[] {
  return sitesIn(asMarkdown(dataKindOfDocument(document), text))
}
