/** Updates a note from a newer version of the file that it was imported from, and keeps the edits made to the note since. */
import type { FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { type Document, dataKindOfDocument, rewritesOf } from '../../../logic/edits/document.ts'
import type { MetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import { conflictWithoutSides, revAfter } from '../../../logic/edits/queue.ts'
import { type RebasedFile, rebaseFile } from '../../../logic/edits/rebase.ts'
import { pushEdit } from './based-edit.ts'
import { settingEdit, withMetadataEdits } from './metadata-edit.ts'
import type { PlannedEdit } from './planned-edit.ts'
import { mergeFinisher } from './text-edits.ts'

/** The current content of a file that a note was imported from. */
export interface ImportedFile {
  readonly source: string
  readonly path: string
  readonly bom: boolean
  readonly text: string
  /** `textHash` of the text. */
  readonly hash: string
  /** The file's text at the previous import; null: unknown. */
  readonly base: string | null
  /** The file only carries edits, and does not replace the one that the note came from. */
  readonly keepsOrigin?: boolean
  /** Fields to set in the same write, as when the file has moved. */
  readonly settings?: readonly FieldSetting[]
  /** The file or the note is a copy from another device. Without a base, an added line may be a deleted one, and is a conflict. */
  readonly isCopied?: boolean
  /** What to save in the same write, given the result of the merge. */
  readonly edits?: (merged: { rev: number; text: string }) => readonly MetadataEdit[]
}

/** Plans to merge what changed in the file with what the screen shows, and to record the file as the note's origin. */
export function planFile(
  planned: Document,
  { source, path, bom, base, text, hash, keepsOrigin, settings = [], ...file }: ImportedFile,
  baseRev: number | null,
): PlannedEdit<Parameters<typeof rebaseFile>, RebasedFile> {
  const { text: screen, note } = planned
  const committed = note?.body === screen ? undefined : note?.body
  return {
    work: rebaseFile,
    args: [
      screen,
      { base: base ?? '', text, kind: dataKindOfDocument(planned) },
      rewritesOf(planned),
      committed,
    ],
    length: Math.max(text.length, screen.length),
    finish(document, edit, at) {
      const isUnsure = file.isCopied && base === null && screen !== '' && edit.conflicting === null
      const after = isUnsure
        ? pushEdit(
            document,
            { ...edit, merged: conflictWithoutSides(revAfter(document.pending)) },
            at,
          )
        : mergeFinisher(baseRev)(document, edit, at)
      if (!after.ok) return after
      const merged = { rev: Math.max(1, revAfter(after.value.pending)), text: after.value.text }
      const edits = [...(file.edits?.(merged) ?? []), ...settings.map(settingEdit)]
      if (keepsOrigin) return withMetadataEdits(after.value, edits, at)
      // How to rebuild the file's text from the note's history. `note` is the one that `toFile` was computed for.
      const reverse =
        merged.text === text
          ? { rev: merged.rev }
          : { rev: note?.rev ?? 1, changes: note === null ? null : edit.toFile }
      const origin = { path, bom, imported: { source, text: hash, ...reverse } }
      return withMetadataEdits(after.value, [{ kind: 'origin', origin }, ...edits], at)
    },
  }
}
