/** A link or a tag in a heading is part of that heading's name. So when one is rewritten, the links to the heading have to follow. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { mayNameHeading } from '../../../../src-shared/links/anchors.ts'
import { deepCopy, linkNameOf } from '../../../../src-shared/links/note-links.ts'
import { applyEdits, disjointEdits, type Edit } from '../../../../src-shared/markdown/edits.ts'
import { frontMatterOf } from '../../../../src-shared/markdown/front-matter.ts'
import { eachLink, type MarkdownLink } from '../../../../src-shared/markdown/links.ts'
import { headingsOf } from '../../../../src-shared/markdown/structure.ts'
import type { Repair } from '../../../core/notes/renaming/rename-job.ts'
import { anchorEdits, type HeadingChanges, replacementsOf } from './heading-plan.ts'
import type { PlannedRepair, PlanPorts } from './rename-plan.ts'
import { markdownEdits } from './text-edits.ts'

export interface RewrittenText {
  readonly id: NoteId
  readonly before: string
  readonly after: string
}

type HeadingRepair = Extract<Repair, { replacements: unknown }>

/** These repairs, behind those of the links to the headings that they change. The index must be current. */
export async function withHeadingLinks(
  ports: PlanPorts,
  repairs: readonly PlannedRepair[],
): Promise<readonly PlannedRepair[]> {
  const rewritten: RewrittenText[] = []
  const slice = ports.slices()
  const inMarkdown = repairs.filter(({ kind }) => kind !== 'cards' && kind !== 'bases')
  for (const [id, own] of Map.groupBy(inMarkdown, (repair) => repair.id)) {
    await slice()
    const before = own[0]?.ready?.text ?? (await ports.notes.markdown(id)) ?? ''
    if (linkingHeadingsOf(before) === '') continue
    const after = own.reduce((text, each) => applyEdits(text, markdownEdits(text, each)), before)
    rewritten.push({ id, before, after })
  }
  const added = new Map((await planHeadingLinks(ports, rewritten)).map((each) => [each.id, each]))
  // A plan has one repair of each kind for a note.
  const joined = repairs.map((repair): PlannedRepair => {
    const more = added.get(repair.id)
    if (repair.kind !== 'heading' || more === undefined) return repair
    added.delete(repair.id)
    return { ...more, replacements: [...repair.replacements, ...more.replacements] }
  })
  return [...added.values(), ...joined]
}

/** A link that could not tell its heading from another one stays. The index must be current. */
export function planHeadingLinks(
  ports: PlanPorts,
  rewritten: readonly RewrittenText[],
): Promise<readonly HeadingRepair[]> {
  const changed = rewritten.filter(
    ({ before, after }) => linkingHeadingsOf(before) !== linkingHeadingsOf(after),
  )
  const texts = new Map(changed.map((each) => [each.id, each]))
  const known = new Map<RewrittenText, HeadingChanges>()
  const targets = changed.flatMap(({ id }) => ports.index.names.get(id) ?? [])
  const linkers = new Set([...texts.keys(), ...ports.index.allLinkersOf(targets)])
  return planAnchors(ports, linkers, (text, link, target) => {
    const note = texts.get(target)
    if (note === undefined) return []
    const changes = known.get(note) ?? changesIn(note)
    known.set(note, changes)
    return anchorEdits(text, link, changes) ?? []
  })
}

/** Asks `editsOf` for each link to a note in these texts, if the text may name a heading. */
export async function planAnchors(
  { index, notes, slices, isFile }: PlanPorts,
  linkers: Iterable<NoteId>,
  editsOf: (text: string, link: MarkdownLink, target: NoteId) => readonly Edit[],
): Promise<readonly HeadingRepair[]> {
  const repairs: HeadingRepair[] = []
  const slice = slices()
  for (const id of linkers) {
    await slice()
    const text = (await notes.markdown(id)) ?? ''
    const from = index.get(id)?.names
    if (from === undefined || !mayNameHeading(text)) continue
    const origin = notes.note(id)?.origin ?? null
    const edits = eachLink(text).flatMap((link) => {
      const name = linkNameOf(link)
      const target = name && index.names.resolve(from, name)?.note.id
      return target && !isFile(link, origin) ? editsOf(text, link, target) : []
    })
    const all = disjointEdits(edits.toArray())
    if (all.length > 0)
      repairs.push({ kind: 'heading', id, replacements: deepCopy(replacementsOf(text, all)) })
  }
  return repairs
}

function changesIn(texts: RewrittenText): HeadingChanges {
  const before = headingsOf(texts.before)
  const after = headingsOf(texts.after)
  const isRenamed = (at: number): boolean =>
    before.length === after.length && before[at]?.text !== after[at]?.text
  return { before, after, isRenamed }
}

/** The lines that may be a heading with a link or a tag. Much faster than a parse. */
function linkingHeadingsOf(text: string): string {
  const body = text.slice(frontMatterOf(text)?.end ?? 0)
  const lines = body.match(/^.*#[ \t].*|^.+\r?\n[ \t>]*[=-]+[ \t]*$/gm) ?? []
  return lines.filter((line) => /\[|#[^\s#]/.test(line)).join('\n')
}
