/** Works out what a rename changes in the links to notes. */
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { planRepair } from '../../../../src-shared/links/link-repair.ts'
import type { LinkName } from '../../../../src-shared/links/name-table.ts'
import { deepCopy } from '../../../../src-shared/links/note-links.ts'
import { isUnderTag } from '../../../../src-shared/notes/scope.ts'
import { afterChange } from '../../../core/link-index/name-changes.ts'
import type { RenamePlan } from '../../../core/notes/renaming/rename-job.ts'
import type { RenamedThings } from './namers.ts'
import type { PlannedRepair, PlanPorts } from './rename-plan.ts'

export async function planNoteLinks(
  { index, notes, slices, isFile }: PlanPorts,
  { renaming, change, preferred = [], markdown = notes.markdown, onProgress }: RenamedThings,
): Promise<Partial<RenamePlan>> {
  if (renaming === undefined) return {}
  const { before, after } = renaming
  const preferredIn = new Map(preferred.map(({ id, rewrites }) => [id, rewrites]))
  const moved = renaming.notes.filter(({ id, folder }) => after.get(id)?.folder !== folder)
  const ids = new Set([
    ...index.allLinkersOf([...renaming.notes, ...after.notes()]),
    ...moved.map(({ id }) => id).filter((id) => index.get(id)?.text?.links.length !== 0),
    ...preferredIn.keys(),
  ])
  const isGivenUp = ({ name }: LinkName): boolean =>
    change?.what === 'notebook' && isUnderTag(folderOf(name), change.from)
  const slice = slices()
  const repairs: PlannedRepair[] = []
  for (const [at, id] of [...ids].entries()) {
    onProgress?.(at + 1, ids.size)
    await slice()
    const text = await markdown(id)
    const from = index.get(id)?.names
    if (text === null || from === undefined) continue
    const origin = notes.note(id)?.origin ?? null
    const { plan, edits } = planRepair(text, {
      before: { names: before, from },
      after: { names: after, from: after.get(id) ?? afterChange(from, change) },
      isFile: (link) => isFile(link, origin),
      isGivenUp,
      preferred: preferredIn.get(id) ?? [],
    })
    if (plan.length > 0)
      repairs.push({ kind: 'links', id, rewrites: deepCopy(plan), ready: { text, edits } })
  }
  return { repairs }
}
