/** [RP2] Checks all that can be known before the first change. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { fitsInBytes, utf8Length } from '../../../src-shared/basics/utf8.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { TitleProblem } from '../../../src-shared/ipc/replace.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { isReadableData } from '../../../src-shared/merging/data-notes/readable.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { failWith, type Result } from '../../core/requests/errors.ts'
import { allowsNote, beyondLimit, type NotebookLimit } from '../../core/requests/notebook-limit.ts'
import { keepsDrawing } from './passages.ts'
import type { ReplacedNotes, UndoLimits } from './ports.ts'
import { type NoteHits, type Rename, renameOf, titleProblemsOf } from './titles.ts'

/** What a record needs beside the texts, for a note and for each of its hits. */
const noteRecordBytes = 2_048
const hitRecordBytes = 32

/** The renames that the chosen hits make. */
export async function planReplacing(
  { links }: ReplacedNotes,
  chosen: readonly NoteHits[],
  limits: UndoLimits,
  notebooks: NotebookLimit,
): Result<readonly Rename[]> {
  const slice = links.slices()
  const renames: Rename[] = []
  const recorded = new Map<NoteId, number>()
  for (const note of chosen) {
    const after = applyEdits(note.text, note.inText)
    if (!fits(note, after)) return failWith('does-not-fit', misfit(note.title))
    recorded.set(note.id, recordBytes(note.text, after) + note.inText.length * hitRecordBytes)
    const rename = renameOf(links, note)
    if (rename !== null) renames.push(rename)
    await slice()
  }
  await links.index.read()
  const problems = titleProblemsOf(links, renames)
  const refused = renames.find(({ id }) => problems.has(id))
  if (refused !== undefined) return titleRefusal(refused, problems.get(refused.id))
  const plan = renames.length > 0 ? await links.planRenames(renames) : null
  if (plan?.files.length) return failWith('not-now', rewritesAttachment)
  for (const { id } of plan?.repairs ?? []) {
    const linker = links.notes.note(id)
    if (!allowsNote(notebooks, linker) && !linker?.trashed)
      return fail(beyondLimit('This would rewrite links'))
    const text = (await links.notes.text(id)) ?? ''
    if (!recorded.has(id)) recorded.set(id, recordBytes(text, text))
    await slice()
  }
  if (recorded.size > limits.notesMax) return failWith('too-large', tooManyNotes(recorded, limits))
  const bytes = [...recorded.values()].reduce((sum, each) => sum + each, 0)
  return bytes > limits.bytesMax ? failWith('too-large', tooLong) : ok(renames)
}

export function fits({ kind, text }: Pick<NoteHits, 'kind' | 'text'>, after: string): boolean {
  if (after === text) return true
  const isReadable = kind === null ? keepsDrawing(text, after) : isReadableData(kind, after)
  return isReadable && fitsInBytes(after, bodyBytesMax)
}

/** A record holds the old text and a diff, which at worst is the whole new one. */
function recordBytes(before: string, after: string): number {
  return noteRecordBytes + utf8Length(JSON.stringify([before, after]))
}

function titleRefusal({ before, name }: Rename, problem: TitleProblem | undefined) {
  const { title } = before
  if (problem === 'taken') {
    return failWith(
      'name-taken',
      message(
        'replace.title-taken',
        'Nothing was replaced, because “{title}” would get the name of another note, “{name}”. Leave its title out.',
        { title, name },
      ),
    )
  }
  return failWith(
    'does-not-fit',
    message(
      'replace.title-invalid',
      'Nothing was replaced, because the title “{title}” would be empty, too long or on several lines. Leave it out.',
      { title },
    ),
  )
}

function misfit(title: string) {
  return message(
    'replace.misfit',
    'Nothing was replaced, because “{title}” would become too long, or couldn’t be opened afterward. Leave it out.',
    { title },
  )
}

function tooManyNotes({ size }: ReadonlyMap<NoteId, number>, { notesMax }: UndoLimits) {
  return message(
    'replace.too-many-notes',
    'Nothing was replaced, because this would change {count, number} notes, and Undo can take back {max, number}. Choose a notebook or a tag first.',
    { count: size, max: notesMax },
  )
}

const tooLong = message(
  'replace.too-long',
  'Nothing was replaced, because these notes together are too long for Undo. Choose a notebook or a tag first.',
)

const rewritesAttachment = message(
  'replace.rewrites-attachment',
  'Nothing was replaced, because a new title would change an attached canvas or base, which Undo can’t take back. Leave the titles out.',
)
