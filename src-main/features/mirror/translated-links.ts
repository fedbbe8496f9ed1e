/** [I18] Gives the links of a saved file the targets that they have in Quire. */
import { eachTarget, targetOf } from '../../../src-shared/files/links.ts'
import { eachLink } from '../../../src-shared/markdown/links.ts'
import { pairLinks, sitesIn } from '../../core/link-keeping/anchors.ts'
import {
  type ChangedLink,
  type ExportLinks,
  recordedTarget,
  withOriginalLinks,
} from '../../core/note-files/export-links.ts'
import type { SavedFile } from '../../core/note-files/export-names.ts'
import type { Base } from './record-codec.ts'

/** The links of `seen`, which the save started from, get back what they were. A new link means the note whose file it leads to. */
export function markdownInQuire(
  linking: ExportLinks,
  text: string,
  saved: SavedFile,
  seen: Base,
): Base {
  let links = [...seen.links]
  if (linking.mayMissNotes(text)) {
    const inSeen = new Set(eachLink(seen.text).map(recordedTarget))
    const translated = new Set(links.map(([written]) => written))
    const unchanged = new Set(inSeen)
    for (const [, original] of links) unchanged.delete(original)
    for (const [written, original] of links) if (written === original) unchanged.add(written)
    /** Targets that the note has too, although they lead elsewhere in Quire, with the targets of their files' notes. */
    const ambiguous = new Map<string, string>()
    for (const link of eachTarget(eachLink(text))) {
      const written = targetOf(link).text
      if (translated.has(written) && !unchanged.has(written)) continue
      const original = linking.targetInQuire(link, saved)
      if (original === null) continue
      if (unchanged.has(written)) ambiguous.set(written, original)
      else links.push([written, original])
    }
    const told = ambiguous.size === 0 ? [] : tellApart(text, seen, ambiguous)
    const toldTargets = new Set(told.map(([written]) => written))
    links = [...links.filter(([written]) => !toldTargets.has(written)), ...told]
  }
  return { text: withOriginalLinks(text, links), links }
}

/** One pair for each link with an ambiguous target. The words around a link tell whether `seen` had it. */
function tellApart(
  text: string,
  seen: Base,
  ambiguous: ReadonlyMap<string, string>,
): ChangedLink[] {
  const writtenAs = new Map(seen.links.map(([written, original]) => [original, written]))
  const anchorsIn = (markdown: string, markOf: (target: string) => string) =>
    sitesIn(markdown).flatMap(({ link, around }) => {
      const target = recordedTarget(link)
      const mark = markOf(target)
      return ambiguous.has(mark) ? { mark, around, target } : []
    })
  const later = anchorsIn(text, (target) => target)
  const earlier = anchorsIn(seen.text, (target) => writtenAs.get(target) ?? target)
  const known = pairLinks(earlier, later)
  return later.map((each) => [
    each.mark,
    known.get(each)?.target ?? ambiguous.get(each.mark) ?? each.mark,
  ])
}
