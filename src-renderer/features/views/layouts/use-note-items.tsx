import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail } from '../../../../src-shared/basics/outcome.ts'
import { errorText } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewRow } from '../../../../src-shared/ipc/views.ts'
import { errorMessage, useBridge } from '../../../bridge/bridge.ts'
import { useCommands } from '../../../commands/commands.ts'
import { nameDialog } from '../../../notes/name-dialog.tsx'
import { NotebookPicker } from '../../../notes/notebook-picker.tsx'
import { useNoteStore } from '../../../notes/notes-store.ts'
import { announceRename } from '../../../notes/rename-notice.ts'
import { useNotices } from '../../../ui/announce.ts'
import type { MenuItem } from '../../../ui/menu-items.ts'
import { useRouter } from '../../../workspace/router.ts'
import { useTrash } from '../../../workspace/trash.ts'
import { openRowDialog } from '../overlays.tsx'
import type { View } from '../use-view.ts'

const close = (): void => openRowDialog.set(null)

/** Returns a function that lists what a row's menu does to its note. */
export function useNoteItems({ dismiss }: View): (row: ViewRow) => MenuItem[] {
  const bridge = useBridge()
  const notices = useNotices()
  const store = useNoteStore()
  const trash = useTrash()
  const router = useRouter()
  const commands = useCommands()

  const rename = async (
    id: NoteId,
    name: string,
    before: string | null,
  ): Promise<string | null> => {
    const renamed = await bridge
      .call('links/rename', { id, name, before })
      .then((response) => (response.ok ? response : fail(errorText(response.error))))
      .catch((error) => fail(errorMessage(error)))
    if (!renamed.ok) {
      notices.notify(renamed.error)
      return renamed.error
    }
    announceRename(bridge, notices, id, t('Renamed to “{title}”.', { title: name }), renamed.value)
    return null
  }
  const askName = (id: NoteId): void => {
    const before = store.get().byId.get(id)?.title ?? null
    const Dialog = nameDialog({
      title: t('Rename this note'),
      label: t('Title'),
      name: before ?? '',
      confirmLabel: 'rename',
      target: { note: id, field: { kind: 'title', line: null } },
      clean: (text) => text.trim(),
      validate: () => null,
      done: (name) => rename(id, name, before),
    })
    openRowDialog.set(<Dialog onClose={close} />)
  }
  const startRename = (id: NoteId): void => {
    if (!store.get().byId.get(id)?.titleDerived) return askName(id)
    // Its title is a line of its text, which a title beside the text would leave behind.
    router.open(id)
    commands.run('note.title')
  }
  return ({ target, task }) => {
    // On a task, these would seem to act on the task.
    if (target?.kind !== 'note' || task !== undefined) return []
    const { id } = target
    const move = () => openRowDialog.set(<NotebookPicker ids={[id]} onClose={close} />)
    const remove = (): void => {
      dismiss(id)
      // The Undo of `trash` would open the note.
      void trash.trashAll([id])
    }
    return [
      { label: t('Rename…'), run: () => startRename(id) },
      { label: t('Move to a notebook…'), run: move },
      { label: t('Move to Trash'), run: remove },
    ]
  }
}
