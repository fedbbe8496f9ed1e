/**
 * A link that a rename did not reach, because an offline device wrote it, finds its note by a former name. A new note with that
 * name would capture the link, so the link gets its note's current name then.
 *
 * In a group, no two devices rewrite the same link: a device acts only once its new note is committed, and the one whose note is later
 * in the log then finds that the name is no longer a former one. Without a leader it acts at once, and a merge keeps two equal
 * rewrites once.
 */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { AssistantConnection } from '../../../../src-shared/ipc/assistants.ts'
import type { Repair } from '../../../core/notes/renaming/rename-job.ts'
import type { Created } from '../../../core/notes/writes/writes.ts'
import { allowsNote, type NotebookLimit } from '../../../core/requests/notebook-limit.ts'
import { namesOuterNote } from '../outer-links.ts'
import { repairOf } from './rename-plan.ts'
import type { RenameRunner, RenamesPorts } from './rename-runner.ts'

/** Call before notes are created, and call the result with their ids. */
export function watchCreation(
  ports: RenamesPorts,
  runner: RenameRunner,
  by?: AssistantConnection,
): Created {
  const since = ports.appliedIndex()
  const startedAt = ports.now()
  const repair = async (ids: readonly NoteId[], notebooks: NotebookLimit): Promise<void> => {
    const waits = ports.hasLeader()
    if (ids.length === 0 || (waits && !(await ports.committed(ids)))) return
    const isEditedSince = (id: NoteId): boolean => {
      const editedAt = ports.pendingEditTime(id)
      return ports.indexOf(id) > since || (editedAt !== null && (waits || editedAt >= startedAt))
    }
    await runner.inTurn(async () => {
      const planned = await planRepairs(ports, ids, isEditedSince)
      const repairs = planned
        .filter(({ id }) => allowsNote(notebooks, ports.notes.note(id)))
        .filter((each) => !namesOuterNote(ports, each, notebooks))
      if (repairs.length > 0) await runner.run({ changes: [], repairs, files: [] }, { by })
    })
  }
  return (ids, notebooks) => void repair(ids, notebooks).catch(ports.warn)
}

async function planRepairs(
  ports: RenamesPorts,
  ids: readonly NoteId[],
  isEditedSince: (id: NoteId) => boolean,
): Promise<readonly Repair[]> {
  const { index } = ports
  const { names } = index
  await index.waitForNames()
  const reusing = ids.flatMap((id) => names.get(id) ?? []).filter((note) => names.isReusing(note))
  if (reusing.length === 0) return []
  await index.read()
  const before = names.with(reusing.map((note) => ({ ...note, name: '', title: '', aliases: [] })))
  const repairs: Repair[] = []
  for (const id of index.sourcesOf(reusing)) {
    // A link in a note that was edited since may mean the new note.
    if (isEditedSince(id)) continue
    const repair = await repairOf(ports, id, { before, after: names }, { isFormerOnly: true })
    if (repair !== null) repairs.push(repair)
  }
  return repairs
}
