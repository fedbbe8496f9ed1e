/** A namer is a kind of thing that can name a note, a notebook, a tag or a file. `app/membership/namers.ts` lists them. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import type { Renaming } from '../../../core/link-index/name-changes.ts'
import type { RenamePlan } from '../../../core/notes/renaming/rename-job.ts'
import type { CardRenames } from './canvas-renames.ts'
import type { FileMoves, OnRespelled } from './file-links.ts'
import type { OnProgress, Precedents } from './rename-plan.ts'

/** All that one job renames. */
export interface RenamedThings extends Pick<CardRenames, 'heading'>, Precedents {
  readonly renaming?: Renaming
  readonly change?: NameChange
  /** The new paths of attachments, by `fileKey`. */
  readonly paths?: ReadonlyMap<string, string>
  /** A note's Markdown as the job's earlier steps leave it. Absent: they change none. */
  readonly markdown?: (id: NoteId) => Promise<string | null>
  readonly onRespelled?: OnRespelled
  readonly onProgress?: OnProgress
}

export interface Namer {
  /** Only reads, and covers Trash too. The link index is current. `moves` null: no file gets another path. */
  plan(things: RenamedThings, moves: FileMoves | null): Promise<Partial<RenamePlan>>
  /** Takes back the merge of two notebooks or tags, which the reverse rename cannot. Absent: the rest of that undo does it. */
  planRestoring?(change: NameChange): Promise<Partial<RenamePlan>>
}

/** `first`, followed by each namer's part. */
export async function planAll(
  namers: readonly Namer[],
  first: RenamePlan,
  partOf: (namer: Namer) => Promise<Partial<RenamePlan>> | undefined,
): Promise<RenamePlan> {
  const parts: Partial<RenamePlan>[] = [first]
  for (const namer of namers) parts.push((await partOf(namer)) ?? {})
  return {
    changes: parts.flatMap(({ changes = [] }) => changes),
    repairs: parts.flatMap(({ repairs = [] }) => repairs),
    files: parts.flatMap(({ files = [] }) => files),
  }
}
