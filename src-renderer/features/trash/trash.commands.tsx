import { useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { bulkConfirmMin } from '../../../src-shared/ipc/contract.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useCall } from '../../bridge/use-call.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { sidebarCountsOf, titleOf } from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { type NotesStore, useNoteStore } from '../../notes/notes-store.ts'
import { type NoteSelection, useSelection } from '../../notes/selection.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Checkbox } from '../../ui/form.tsx'
import { formatList } from '../../ui/number-format.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import type { Services } from '../../workspace/services.ts'
import { useTrash } from '../../workspace/trash.ts'
import { editedInTrash, editedSentence } from './edited-notes.ts'
import './trash.css'

export function commands(services: Services): CommandTable {
  const { trash, selection, store, browse, router, layout, dialogs } = services
  const trashList = async (): Promise<void> => {
    if (!(await selection.ensureListed())) return
    const ids = trashable(selection, store)
    if (ids.length > bulkConfirmMin) dialogs.open(TrashListedDialog)
    else await trash.trashAll(ids)
  }
  const unlessTrashed = (): string | null =>
    router.current()?.trashed ? null : t('This note isn’t in Trash.')
  return {
    'note.trash': {
      run: () => {
        const [id, ...others] = selection.chosen()
        if (others.length > 0) void trashList()
        else if (id !== undefined) void trash.trash(id)
      },
      disabledReason: () =>
        router.current()?.trashed ? t('This note is already in Trash.') : null,
    },
    'note.restore': {
      run: () => void trash.restore(selection.chosen()),
      disabledReason: unlessTrashed,
    },
    'note.purge': {
      run: () => {
        layout.showNotes('main')
        dialogs.open(PurgeDialog)
      },
      disabledReason: unlessTrashed,
    },
    'list.trash': {
      run: () => void trashList(),
      disabledReason: () => {
        if (layout.get().screen !== 'notes') return t('Open a list of notes first.')
        return selection.someListed(({ trashed }) => !trashed)
          ? null
          : t('There are no notes to move.')
      },
    },
    'trash.empty': {
      run: () => {
        if (browse.get().filter.kind !== 'trash') browse.show({ kind: 'trash' })
        layout.showNotes('list')
        dialogs.open(EmptyTrashDialog)
      },
      disabledReason: () =>
        sidebarCountsOf(store.get().byId).trash === 0 ? t('Trash is empty.') : null,
    },
  }
}

function trashable(selection: NoteSelection, store: NotesStore): readonly NoteId[] {
  return selection.listed().filter((id) => store.get().byId.get(id)?.trashed === false)
}

function PurgeDialog({ onClose }: DialogProps) {
  const selection = useSelection()
  const trash = useTrash()
  const { byId } = useStore(useNoteStore())
  const ids = selection.chosen()
  const orphans = useOrphanedFiles(ids)
  const note = byId.get(ids[0] ?? '')
  if (note === undefined) return null
  const count = ids.length
  const title = displayTitle(note.title)
  return (
    <Confirm
      destroys
      onClose={onClose}
      title={t(
        '{count, plural, one {Permanently delete this note?} other {Permanently delete # notes?}}',
        { count },
      )}
      confirmLabel={t('Delete permanently')}
      onConfirm={() => void trash.purge(ids).then(orphans.purge)}
    >
      <EditedWarning ids={ids} onClose={onClose} />
      <p>
        {count === 1
          ? t('“{title}” will be deleted from all your devices. This can’t be undone.', { title })
          : t('The selected notes will be deleted from all your devices. This can’t be undone.')}
      </p>
      {orphans.offer}
    </Confirm>
  )
}

/** Offers to also delete the files that are used only by the notes being deleted. */
function useOrphanedFiles(ids: readonly NoteId[]) {
  const bridge = useBridge()
  const notices = useNotices()
  const [isChosen, choose] = useState(false)
  const deleted = new Set(ids)
  const files = (useCall('files/list', { dataNotes: true }, { version: ids }).data ?? []).filter(
    (file) =>
      file.note === undefined &&
      file.notes.length > 0 &&
      !file.canvases &&
      file.notes.every((id) => deleted.has(id)),
  )
  const names = formatList(
    files.map((file) => `“${nameOf(file)}”`),
    filesNamedMax,
  )
  const offer =
    files.length === 0 ? null : (
      <Checkbox className="also" checked={isChosen} onChange={() => choose(!isChosen)}>
        <span>
          {t(
            'Also delete {count, plural, one {# attachment} other {# attachments}} that no other note uses: {names}',
            { count: files.length, names },
          )}
        </span>
      </Checkbox>
    )
  const purge = async (areNotesDeleted: boolean): Promise<void> => {
    for (const { path } of isChosen && areNotesDeleted ? files : [])
      notices.report(
        await errorMessageOf(bridge.call('files/mark', { path, as: 'purged', queue: true })),
      )
  }
  return { offer, purge }
}

const filesNamedMax = 3

function TrashListedDialog({ onClose }: DialogProps) {
  const selection = useSelection()
  const store = useNoteStore()
  const trash = useTrash()
  const { filter } = useStore(useBrowse())
  const picked = useStore(selection.picked)
  const ids = trashable(selection, store)
  return (
    <Confirm
      destroys
      onClose={onClose}
      title={t('Move {count, plural, one {# note} other {# notes}} to Trash?', {
        count: ids.length,
      })}
      confirmLabel={t('Move to Trash')}
      onConfirm={() => void trash.trashAll(ids)}
    >
      <p>
        {picked.size > 0
          ? t(
              'The selected notes will be moved to Trash on all your devices. You can restore them later.',
            )
          : t(
              'All notes in “{list}” will be moved to Trash on all your devices. You can restore them later.',
              { list: titleOf(filter) },
            )}
      </p>
    </Confirm>
  )
}

function EmptyTrashDialog({ onClose }: DialogProps) {
  const trash = useTrash()
  const { byId } = useStore(useNoteStore())
  const ids = [...byId.values()].filter((note) => note.trashed).map((note) => note.id)
  const orphans = useOrphanedFiles(ids)
  return (
    <Confirm
      destroys
      onClose={onClose}
      title={t('Empty Trash?')}
      confirmLabel={t('Delete {count, plural, one {# note} other {# notes}} permanently', {
        count: ids.length,
      })}
      blocked={ids.length === 0 ? t('Trash is empty.') : null}
      onConfirm={() => void trash.purge(ids).then(orphans.purge)}
    >
      <EditedWarning ids={ids} onClose={onClose} />
      <p>
        {t(
          '{count, plural, one {# note} other {# notes}} will be deleted from all your devices. This can’t be undone.',
          { count: ids.length },
        )}
      </p>
      {orphans.offer}
    </Confirm>
  )
}

const titlesMax = 10

interface EditedWarningProps {
  /** The notes that are about to be deleted permanently. */
  readonly ids: readonly NoteId[]
  readonly onClose: () => void
}

/** Names the notes whose latest edits would be deleted unseen. */
function EditedWarning({ ids, onClose }: EditedWarningProps) {
  const trash = useTrash()
  const edited = useSelected(useNoteStore(), ({ byId }) => editedInTrash(byId))
  const deleted = new Set(ids)
  const notes = edited.filter(({ id }) => deleted.has(id))
  if (notes.length === 0) return null
  const restore = (): void => {
    onClose()
    void trash.restore(notes.map(({ id }) => id))
  }
  return (
    <div className="edited-warning" role="status">
      <p>
        {editedSentence(notes, titlesMax)} {t('Those edits will be deleted too.')}
      </p>
      <Button onClick={restore}>
        {t('Restore {count, plural, one {this note} other {these # notes}}', {
          count: notes.length,
        })}
      </Button>
    </div>
  )
}
