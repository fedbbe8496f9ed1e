import { useEffect } from 'react'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { attempt, useBridge, type WindowBridge, whenConnected } from '../../bridge/bridge.ts'
import { unlessLost } from '../../bridge/socket-bridge.ts'
import { isInField } from '../../commands/behind-dialog.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { type UnconfirmedEdits, useUnconfirmed } from '../../session/unconfirmed.ts'
import { type Notices, useNotices } from '../../ui/announce.ts'
import { focusedCard } from '../command-needs.ts'
import type { FilePage } from '../tabs.ts'
import { useWorkspace } from '../workspace.ts'
import { type AttachedText, createAttachedText } from './attached-text.ts'
import { createDataText, type DataText, mergeCleanly } from './data-text.ts'

interface Ports {
  readonly bridge: WindowBridge
  readonly notices: Notices
  readonly unconfirmed: UnconfirmedEdits
}

type FileDataText = DataText & { readonly attached: AttachedText }

/** How often a converted file's tab looks whether it can become the note's, in ms. */
const idleCheckMs = 200

/** By path, so that all views of a file show the same changes. They outlive those views until they are saved. */
const texts = new Map<string, FileDataText>()

/** Saves a whole text. The device merges it with what has changed since `baseHash`, or keeps both. */
export async function replaceFile(
  { bridge, notices }: Pick<Ports, 'bridge' | 'notices'>,
  file: { readonly path: string; readonly text: string; readonly baseHash: string },
): Promise<Outcome<{ readonly hash: string }, string>> {
  const saved = await attempt(bridge.call('files/replace-text', file))
  if (saved.ok && saved.value.isConflict)
    notices.notify(
      t('“{name}” was also changed elsewhere. That version is kept in Attachments.', {
        name: nameOf(file),
      }),
    )
  return saved
}

export function saveFailure(path: string, reason: string): string {
  return t('Couldn’t save “{name}”. {reason}', { name: nameOf({ path }), reason })
}

function createFileText(path: string, kind: DataKind, ports: Ports): FileDataText {
  const attached: AttachedText = createAttachedText({
    merge: (base, theirs, ours) => mergeCleanly(kind, base, theirs, ours),
    read: () => ports.bridge.call('files/text', { path }),
    replace: async (text, baseHash) => {
      const saved = await replaceFile(ports, { path, text, baseHash })
      if (!saved.ok && attached.get().error === null)
        ports.notices.notify(saveFailure(path, saved.error))
      return saved
    },
  })
  ports.unconfirmed.addFile({
    isUnsaved: () => attached.get().unsaved !== null,
    problem: () => {
      const { error } = attached.get()
      return error && saveFailure(path, error)
    },
    flush: attached.flush,
    subscribe: attached.subscribe,
  })
  return { ...createDataText(kind, { ...attached, get: attached.text }), attached }
}

/** An attachment's text. It is kept up to date while it `isFollowed`, and saved when that ends. */
export function useFileText(path: string, kind: DataKind, isFollowed = true): FileDataText {
  const bridge = useBridge()
  const notices = useNotices()
  const unconfirmed = useUnconfirmed()
  const text = texts.get(path) ?? createFileText(path, kind, { bridge, notices, unconfirmed })
  texts.set(path, text)
  const { attached } = text
  useEffect(() => {
    if (!isFollowed) return
    const stops = [
      whenConnected(bridge, attached.load),
      bridge.subscribe('files', () => void attached.load().catch(unlessLost)),
    ]
    return () => {
      for (const stop of stops) stop()
      void attached.flush()
    }
  }, [bridge, attached, isFollowed])
  return text
}

/** The text for a file's tab. If the file is converted, the tab becomes its note's, as soon as that interrupts nothing. */
export function useTabText(page: FilePage, { path, note }: FileInfo, kind: DataKind): FileDataText {
  const workspace = useWorkspace()
  const text = useFileText(path, kind)
  const { attached } = text
  useEffect(() => {
    if (note === undefined) return
    const timer = setInterval(() => {
      const isBusy =
        isInField() ||
        focusedCard() !== null ||
        document.querySelector('dialog[open], [role=menu], .workspace-page:active') !== null
      if (attached.get().unsaved !== null) void attached.flush()
      else if (!isBusy) workspace.showAsNote(page, note)
    }, idleCheckMs)
    return () => clearInterval(timer)
  }, [workspace, page, note, attached])
  return text
}
