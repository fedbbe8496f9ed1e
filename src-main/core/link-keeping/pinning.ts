/** Adds to an edit the pins of the links that it writes. */
import { type Document, dataKindOfDocument, shownNoteOf } from '../../logic/edits/document.ts'
import { settingEdit, withMetadataEdits } from '../notes/writes/metadata-edit.ts'
import { pairLinks, type Site, sitesInNote } from './anchors.ts'
import type { Memory } from './memory.ts'
import type { NameView } from './name-view.ts'
import { inferred, NotePins, type Pin } from './pins.ts'
import { isOutdated, targetOf } from './targets.ts'

export interface TextWrite {
  /** The note's text before it. Absent: that is the same. */
  readonly before?: string
  /**
   * `rewrite`: Quire has respelled the links, so each keeps its target. `keys`: a name that they give the note is none yet.
   * `restoration`: the names of the text's time are back, so each link is for what it opens, whatever a later pin says.
   */
  readonly kind: 'edit' | 'rewrite' | 'keys' | 'restoration'
}

/** `view`: the names for which the links were written. */
export function withNewPins(
  memory: Memory,
  view: NameView,
  document: Document,
  write: TextWrite,
  at: string,
): Document {
  const { noteId: id } = document
  const pins = memory.pinsOf(id, shownNoteOf(document)?.fields)
  const kind = dataKindOfDocument(document)
  const earlier = sitesInNote(kind, write.before ?? document.text)
  const sites = sitesInNote(kind, document.text)
  const isInPlace = write.kind === 'rewrite' && earlier.length === sites.length
  const origins = isInPlace
    ? new Map(sites.map((site, at) => [site, earlier[at]]))
    : pairLinks(earlier, sites, pins.isRewrite)
  const earlierPins = pins.find(earlier)
  const leftoverPins = pins.find(sites)
  const pinOf = (site: Site): Pin | undefined => {
    const anchor = { mark: site.mark, around: site.around }
    const origin = origins.get(site)
    const pin = origin && earlierPins.get(origin)
    const kept = pin && !pin.awaited ? { ...pin, ...anchor } : undefined
    const isSame = origin?.mark === site.mark
    // Most links of a text have not changed, and need no look-up.
    const mayChange = !isSame || write.kind === 'restoration'
    const target =
      mayChange && !view.dependsOnRow(id, site.link) ? targetOf(view.meaning(id, site.link)) : null
    const isVoid = write.kind === 'restoration' && pin && target && pin.target !== target
    if (isSame && !isVoid) return pin && pins.own.includes(pin) ? kept : undefined
    if (origin === undefined || write.kind !== 'rewrite' || !pins.isRewrite(origin.mark, site.mark))
      return target || leftoverPins.has(site)
        ? { ...anchor, target, rank: pins.nextRank }
        : undefined
    if (kept?.target)
      return target && isOutdated(kept.target, target, view.files) ? { ...kept, target } : kept
    // The new spelling may open a namesake that has arrived since the rename was planned.
    const before = memory.baselines.at(-1)?.viewOf(id, origin.link)
    const meant = targetOf(before?.meaning(id, origin.link))
    const isRenamed = meant !== null && before?.notes.has(meant)
    return { ...anchor, target: isRenamed ? meant : target, rank: inferred }
  }
  const own = sites.flatMap((site) => pinOf(site) ?? [])
  const written = new NotePins(shownNoteOf(document)?.fields ?? {}, document.client)
  // The words around a link alone cause no write.
  const claimsOf = (all: readonly Pin[]) =>
    JSON.stringify(all.map(({ mark, target, rank }) => [mark, target, rank]))
  if (claimsOf(own) === claimsOf(written.own)) return document
  const pinned = withMetadataEdits(document, written.settingsFor(own).map(settingEdit), at)
  return pinned.ok ? pinned.value : document
}
