/** Asks where notes should go, and moves or copies them. */
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CollectionInfo } from '../../../src-shared/ipc/collections.ts'
import type { MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { type ErrorMessage, errorMessage } from '../../bridge/bridge.ts'
import type { Services } from '../../workspace/services.ts'
import { type MoveChoices, MoveDialog } from './move-dialog.tsx'
import { whileSending } from './move-progress.tsx'

/** False: the notes cannot go, and the user was told why. */
export async function askToMove(services: Services, request: MoveRequest): Promise<boolean> {
  const { bridge, dialogs, notices, additions } = services
  if (bridge.collections === undefined) return false
  // A file that is being attached has no link in its note yet.
  await Promise.allSettled(additions.get().map(({ done }) => done))
  const preview = await bridge.call('moves/preview', request)
  if (!preview.ok) return notices.report(errorText(preview.error))
  const { all, current } = await bridge.collections.get()
  const targets = all.filter(({ dataDir }) => dataDir !== current.dataDir)
  const confirm = (target: CollectionInfo, choices: MoveChoices): void =>
    void move(services, { ...request, ...choices, previewed: preview.value.digest }, target)
  dialogs.open((props) => (
    <MoveDialog
      {...props}
      {...request}
      preview={preview.value}
      targets={targets}
      onConfirm={confirm}
    />
  ))
  return true
}

async function move(
  { bridge, notices, selection, trash }: Services,
  request: MoveRequest,
  { name, dataDir }: CollectionInfo,
): Promise<void> {
  const { ids, isCopy } = request
  const send = async (): Promise<ErrorMessage> => {
    const moved = await bridge.collections?.moveNotes(dataDir, request)
    if (!moved?.ok) return moved?.error ?? null
    const count = moved.value.changed.length
    if (count === 0) return null
    return t(
      '{count, plural, one {# note was edited during the move and stays here. “{name}” has its earlier version.} other {# notes were edited during the move and stay here. “{name}” has their earlier versions.}}',
      { count, name },
    )
  }
  const attempt = (): Promise<ErrorMessage> => whileSending(name, send).catch(errorMessage)
  if (!(isCopy ? notices.report(await attempt()) : await trash.removeWith(ids, attempt))) return
  if (!isCopy) selection.picked.set(new Set())
  const values = { count: ids.length, name }
  const text = isCopy
    ? t('Copied {count, plural, one {# note} other {# notes}} to “{name}”.', values)
    : t('Moved {count, plural, one {# note} other {# notes}} to “{name}”.', values)
  notices.notify(text, { label: t('Open'), run: () => void bridge.collections?.open(dataDir) }, ids)
}
