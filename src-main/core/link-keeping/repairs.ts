/** Compares the links of one note with their pins, and respells or reports those that miss. README.md has the table. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { type Document, dataKindOfDocument, requireMerge } from '../../logic/edits/document.ts'
import { linksWithViews } from '../../logic/evaluator/view-links.ts'
import type { Edited } from '../notes/writes/planned-edit.ts'
import { withRepairs } from '../notes/writes/rewrites.ts'
import { editsInNote, linkedText } from './anchors.ts'
import { readSites } from './inference.ts'
import { leadsTo } from './meanings.ts'
import type { Memory } from './memory.ts'
import { NameView } from './name-view.ts'
import { withNewPins } from './pinning.ts'
import type { Pin } from './pins.ts'
import type { KeepingPorts } from './ports.ts'
import { respellingOf } from './respelling.ts'
import { destinationOf, isDeleted, isMergedInto, opens } from './targets.ts'

/** The documents that repairs have made. They have their pins already. */
export const repairedDocuments = new WeakSet<Document>()

/** `waiting`: its target is in Trash or has not arrived, and it opens no other. `missing`: it can only be reported. Edits respell it. */
type Verdict = 'right' | 'waiting' | 'missing' | readonly Edit[]

/** `writesAllPins`: also the unwritten ones of links that are right. Resolves to false if the note has changed meanwhile. */
export async function repairNote(
  memory: Memory,
  id: NoteId,
  writesAllPins: boolean,
): Promise<boolean> {
  const { ports, unwrittenPins, reported } = memory
  const note = ports.notes.note(id)
  if (note === null) for (const kept of [unwrittenPins, reported]) kept.delete(id)
  if (note === null || note.trashed) return true
  const { markdown, sites } = await readSites(ports, id)
  const unwritten = unwrittenPins.get(id) ?? []
  const pins = memory.pinsOf(id)
  const links = Array.from(pins.find(sites), ([{ link, mark }, pin]) => {
    return { link, mark, pin, verdict: judge(ports, { id, markdown }, link, pin) }
  })
  const found = links.map(({ pin }) => pin)
  const edits = links.flatMap(({ verdict }) => (typeof verdict === 'string' ? [] : verdict))
  const needsPins = links.some(
    ({ pin, verdict }) => unwritten.includes(pin) && (verdict !== 'right' || writesAllPins),
  )
  const result =
    edits.length > 0 || needsPins ? await write(memory, { id, markdown }, edits) : 'done'
  if (result === 'changed') return false
  const isMissing = (verdict: Verdict) =>
    typeof verdict === 'string' ? verdict === 'missing' : result === 'refused'
  // Two devices may have pinned one file, before and after its content was replaced.
  const hasRival = ({ link, pin, verdict }: (typeof links)[number]): boolean =>
    pins
      .rivalsOf(pin, found)
      .some(
        (rival) =>
          verdict !== 'right' || !opens(ports, new NameView(ports).meaning(id, link), rival),
      )
  const missing = links.filter((each) => isMissing(each.verdict) || hasRival(each))
  // Each target is reported once, until the link has it again.
  const news = missing.filter(({ pin }) => !reported.get(id)?.includes(pin.target ?? ''))
  for (const mark of new Set(news.map((link) => link.mark))) await ports.report({ id, mark })
  const targets = missing.flatMap(({ pin }) => pin.target ?? [])
  if (targets.length > 0) reported.set(id, targets)
  else reported.delete(id)
  const finished = unwritten.filter((pin) => !(pin.awaited && found.includes(pin)))
  if (result === 'done') memory.dropPins(id, finished)
  return true
}

interface NoteText {
  readonly id: NoteId
  readonly markdown: string
}

export function judge(
  ports: KeepingPorts,
  { id, markdown }: NoteText,
  link: MarkdownLink,
  { target }: Pin,
  view = new NameView(ports),
): Verdict {
  const now = view.meaning(id, link)
  const dependsOnRow = view.dependsOnRow(id, link)
  if (target === null || (opens(ports, now, target) && !dependsOnRow)) return 'right'
  const to = destinationOf(ports, target)
  if (to === undefined) {
    const isTaken = now !== undefined && isDeleted(ports, target)
    return isTaken && !isMergedInto(ports, target, now) ? 'missing' : 'waiting'
  }
  // The link is the first line that names its own note. Rewriting it would replace what the user typed.
  const isFirstLine = !/\S.*\n/.test(markdown.slice(0, link.from))
  const isOwnName = now === id && isFirstLine && ports.index.get(id)?.names.isDerived
  if (isOwnName || (leadsTo(now, to) && !dependsOnRow)) return 'right'
  return respellingOf(markdown, link, to, view.place(id)) ?? 'missing'
}

/** `refused`: the note is full, or the new paths would be read as other Markdown. */
async function write(memory: Memory, { id, markdown }: NoteText, edits: readonly Edit[]) {
  const { ports } = memory
  let result = 'changed' as 'done' | 'changed' | 'refused'
  const repair = (document: Document, at: string): Edited => {
    const kind = dataKindOfDocument(document)
    const countLinks = ({ text }: Document): number =>
      [...linksWithViews(linkedText(kind, text), kind)].length
    if (linkedText(kind, document.text) !== markdown || ports.notes.note(id)?.trashed)
      return ok(document)
    const inSource = editsInNote(kind, document.text, edits)
    const rewritten = edits.length === 0 ? ok(document) : withRepairs(document, inSource, at)
    const isWhole = rewritten.ok && countLinks(rewritten.value) === countLinks(document)
    result = isWhole ? 'done' : 'refused'
    if (!isWhole) return ok(document)
    // Mapped by characters, a label that two devices add would stand twice.
    const named = ports.withFormerName(document, requireMerge(rewritten.value), at)
    const rewrite = { before: document.text, kind: 'rewrite' } as const
    const after = withNewPins(memory, new NameView(ports), named, rewrite, at)
    repairedDocuments.add(after)
    return ok(after)
  }
  const written = await ports.write(id, repair, memory.repairsFor)
  return written.ok ? result : 'changed'
}
