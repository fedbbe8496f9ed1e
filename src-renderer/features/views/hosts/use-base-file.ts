import { useMemo } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { mergeBase } from '../../../../src-shared/merging/bases/merge-base.ts'
import { useStore } from '../../../ui/store.ts'
import type { DraftState, FileDraft, TextFormat } from '../../../workspace/text-files/file-draft.ts'
import { useFileDraft } from '../../../workspace/text-files/use-file-draft.ts'
import { type BaseWriter, changed } from './base-writer.ts'

export const baseFormat: TextFormat = {
  merge: (base, theirs, ours) => {
    const asFence = (text: string): readonly string[] => ['', ...text.split('\n'), '']
    const merged = mergeBase([asFence(base), asFence(theirs), asFence(ours)])
    if (merged === null || merged.isAmbiguous || merged.conflicts.length > 0) return null
    return merged.lines.slice(1, -1).join('\n')
  },
}

export interface BaseFile extends DraftState {
  readonly draft: FileDraft
  readonly writer: BaseWriter
}

/** A `.base` file's text, kept up to date, with this window's unsaved changes. */
export function useBaseFile(path: string): BaseFile {
  const draft = useFileDraft(path, baseFormat)
  const writer = useMemo<BaseWriter>(
    () => ({
      undo: () => {
        const { canUndo } = draft.get()
        draft.undo()
        return canUndo
      },
      change: (change) => {
        const { file } = draft.get()
        if (file?.kind !== 'text') return t('File not found')
        const after = changed(file.text, change)
        if (after.ok) draft.write(after.value)
        return after.ok ? null : after.error
      },
    }),
    [draft],
  )
  return { ...useStore(draft), draft, writer }
}
