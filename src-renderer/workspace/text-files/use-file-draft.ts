import { useEffect } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import {
  attempt,
  unlessLost,
  useBridge,
  type WindowBridge,
  whenConnected,
} from '../../bridge/bridge.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { type UnconfirmedEdits, useUnconfirmed } from '../../session/unconfirmed.ts'
import { type Notices, useNotices } from '../../ui/announce.ts'
import { createFileDraft, type FileDraft, type TextFormat } from './file-draft.ts'

interface DraftServices {
  readonly bridge: WindowBridge
  readonly notices: Notices
  readonly unconfirmed: UnconfirmedEdits
}

/** By path, so that all views of a file show the same changes. A draft outlives its views until it is saved. */
const drafts = new Map<string, FileDraft>()

function draftOf(
  path: string,
  format: TextFormat,
  { bridge, notices, unconfirmed }: DraftServices,
): FileDraft {
  const known = drafts.get(path)
  if (known !== undefined) return known
  const name = nameOf({ path })
  const draft: FileDraft = createFileDraft({
    ...format,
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

/** The file's draft, kept up to date. It is saved when the component leaves. */
export function useFileDraft(path: string, format: TextFormat): FileDraft {
  const bridge = useBridge()
  const notices = useNotices()
  const unconfirmed = useUnconfirmed()
  const draft = draftOf(path, format, { bridge, notices, unconfirmed })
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
  return draft
}
