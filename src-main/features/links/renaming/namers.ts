/** A namer is a kind of thing that can name a note, a notebook, a tag or a file. `app/membership/namers.ts` lists them. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Renamed } from '../../../../src-shared/ipc/links.ts'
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
  /** `change` takes back a rename whose tags in texts are restored already. */
  readonly isUndo?: boolean
  /** The old and the new words of `heading`. */
  readonly headingTexts?: readonly [before: string, after: string]
  /** The new paths of attachments, by `fileKey`. */
  readonly paths?: ReadonlyMap<string, string>
  /** A note's Markdown as the job's earlier steps leave it. Absent: they change none. */
  readonly markdown?: (id: NoteId) => Promise<string | null>
  readonly onRespelled?: OnRespelled
  readonly onProgress?: OnProgress
}

export interface WholePlan extends RenamePlan, Pick<Renamed, 'unchangedQueries'> {}

export interface Namer {
  /** Only reads, and covers Trash too. The link index is current. `moves` null: no file gets another path. */
  plan(things: RenamedThings, moves: FileMoves | null): Promise<Partial<WholePlan>>
  /** Takes back the merge of two notebooks or tags, which the reverse rename cannot. Absent: the rest of that undo does it. */
  planRestoring?(change: NameChange): Promise<Partial<RenamePlan>>
  /** After one note was merged into another. Absent: it names notes only by links, which the merge redirects itself. */
  planMerging?(renaming: Renaming): Promise<Partial<WholePlan>>
}

/** `first`, followed by each namer's part. */
export async function planAll(
  namers: readonly Namer[],
  first: RenamePlan,
  partOf: (namer: Namer) => Promise<Partial<WholePlan>> | undefined,
): Promise<WholePlan> {
  const parts: Partial<WholePlan>[] = [first]
  for (const namer of namers) parts.push((await partOf(namer)) ?? {})
  const unchangedQueries = parts.flatMap((part) => part.unchangedQueries ?? [])
  return {
    ...(unchangedQueries.length > 0 && { unchangedQueries }),
    changes: parts.flatMap(({ changes = [] }) => changes),
    repairs: parts.flatMap(({ repairs = [] }) => repairs),
    files: parts.flatMap(({ files = [] }) => files),
  }
}
