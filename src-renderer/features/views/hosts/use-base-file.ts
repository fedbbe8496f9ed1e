import { useEffect, useMemo } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import {
  attempt,
  unlessLost,
  useBridge,
  type WindowBridge,
  whenConnected,
} from '../../../bridge/bridge.ts'
import { nameOf } from '../../../editor/media/file-store.ts'
import { type UnconfirmedEdits, useUnconfirmed } from '../../../session/unconfirmed.ts'
import { type Notices, useNotices } from '../../../ui/announce.ts'
import { useStore } from '../../../ui/store.ts'
import { type BaseWriter, changed } from './base-writer.ts'
import { createFileDraft, type DraftState, type FileDraft } from './file-draft.ts'

/** By path, so that all views of a file show the same changes. A draft outlives its views until it is saved. */
const drafts = new Map<string, FileDraft>()

function draftOf(
  path: string,
  bridge: WindowBridge,
  notices: Notices,
  unconfirmed: UnconfirmedEdits,
) {
  const known = drafts.get(path)
  if (known !== undefined) return known
  const name = nameOf({ path })
  const draft: FileDraft = createFileDraft({
    read: () => bridge.call('files/text', { path }),
    replace: async (text, baseHash) => {
      const saved = await attempt(bridge.call('files/replace-text', { path, text, baseHash }))
      if (saved.ok && saved.value.isConflict)
        notices.notify(
          t('“{name}” was also changed elsewhere. That version is kept in Attachments.', { name }),
        )
      if (!saved.ok && draft.get().error === null)
        notices.notify(t('Couldn’t save “{name}”. {reason}', { name, reason: saved.error }))
      return saved
    },
  })
  unconfirmed.addFile({
    isUnsaved: () => draft.get().isUnsaved,
    problem: () => {
      const { error } = draft.get()
      return error && t('Couldn’t save “{name}”. {reason}', { name, reason: error })
    },
    flush: draft.flush,
    subscribe: draft.subscribe,
  })
  drafts.set(path, draft)
  return draft
}

export interface BaseFile extends DraftState {
  readonly draft: FileDraft
  readonly writer: BaseWriter
}

/** A `.base` file's text, kept up to date, with this window's unsaved changes. */
export function useBaseFile(path: string): BaseFile {
  const bridge = useBridge()
  const draft = draftOf(path, bridge, useNotices(), useUnconfirmed())
  useEffect(() => {
    const stops = [
      whenConnected(bridge, draft.load),
      bridge.subscribe('files', () => void draft.load().catch(unlessLost)),
    ]
    return () => {
      for (const stop of stops) stop()
      void draft.flush()
    }
  }, [bridge, draft])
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
