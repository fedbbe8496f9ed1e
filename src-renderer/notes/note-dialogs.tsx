import type { ComponentProps } from 'react'
import { useState } from 'react'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { ListedFile } from '../../src-shared/ipc/files.ts'
import { nameOf } from '../editor/media/file-store.ts'
import { FilesDialog } from '../features/attachments/files-dialog.tsx'
import { PictureDialog } from '../features/attachments/picture-dialog.tsx'
import { TemplateDialogs } from '../features/daily/template-picker.tsx'
import { ImportDialog } from '../features/import/import-dialog.tsx'
import { NameDialog } from '../features/list/name-dialog.tsx'
import { titleOf } from '../features/list/note-list.tsx'
import { NotebookPicker } from '../features/list/notebook-picker.tsx'
import { TagPicker } from '../features/list/tag-picker.tsx'
import { destination, safeLink } from '../markdown/safe-link.ts'
import { Confirm } from '../ui/confirm.tsx'
import { escapeBidi, listed } from '../ui/number-format.ts'
import { useStore } from '../ui/store.ts'
import { useLoaded } from '../ui/use-loaded.ts'
import { displayTitle } from '../workspace/open-button.tsx'
import { type Notes, useNotes } from './notes.ts'
import './note-dialogs.css'

export function NoteDialogs() {
  const notes = useNotes()
  const openDialog = useStore(notes.openDialog)
  const link = useStore(notes.link)
  const picked = useStore(notes.organise.picked)
  return (
    <>
      {openDialog === 'purge' ? <PurgeDialog notes={notes} /> : null}
      {openDialog === 'trash-shown' ? <TrashListedDialog notes={notes} /> : null}
      {openDialog === 'notebook' ? <NotebookPicker /> : null}
      {openDialog === 'tags' && picked.size > 1 ? <TagPicker /> : null}
      <NameDialog />
      <TemplateDialogs />
      {openDialog === 'files' ? <FilesDialog onClose={() => notes.openDialog.set(null)} /> : null}
      {openDialog === 'empty-trash' ? <EmptyTrashDialog notes={notes} /> : null}
      {link === null ? null : <LinkDialog notes={notes} address={link} />}
      <ImportDialog />
      <PictureDialog />
    </>
  )
}

function ConfirmDeletion(props: Omit<ComponentProps<typeof Confirm>, 'destroys' | 'onClose'>) {
  const { openDialog } = useNotes()
  return <Confirm {...props} destroys onClose={() => openDialog.set(null)} />
}

function PurgeDialog({ notes }: { readonly notes: Notes }) {
  const { byId } = useStore(notes.store)
  const ids = notes.organise.chosen()
  const orphans = useOrphanedFiles(notes, ids)
  const note = byId.get(ids[0] ?? '')
  if (note === undefined) return null
  const count = ids.length
  const title = displayTitle(note.title)
  return (
    <ConfirmDeletion
      title={t(
        '{count, plural, one {Permanently delete this note?} other {Permanently delete # notes?}}',
        { count },
      )}
      confirmLabel={t('Delete permanently')}
      onConfirm={() => void notes.purge(ids).then(orphans.purge)}
    >
      <p>
        {count === 1
          ? t('“{title}” will be deleted from all your devices. This can’t be undone.', { title })
          : t('The selected notes will be deleted from all your devices. This can’t be undone.')}
      </p>
      {orphans.offer}
    </ConfirmDeletion>
  )
}

/** Offers to also delete the files that are used only by the notes being deleted. */
function useOrphanedFiles(notes: Notes, ids: readonly NoteId[]) {
  const [isChosen, choose] = useState(false)
  const load = async (): Promise<readonly ListedFile[] | undefined> => {
    const deleted = new Set(ids)
    const all = await notes.device.call('files/list', null).catch(() => undefined)
    return all?.filter((file) => file.notes.length > 0 && file.notes.every((id) => deleted.has(id)))
  }
  const files = useLoaded(load, [ids.join()]) ?? []
  const names = listed(
    files.map((file) => `“${nameOf(file)}”`),
    filesNamedMax,
  )
  const offer =
    files.length === 0 ? null : (
      <label className="also">
        <input type="checkbox" checked={isChosen} onChange={() => choose(!isChosen)} />
        <span>
          {t(
            'Also delete {count, plural, one {# attachment} other {# attachments}} that no other note uses: {names}',
            { count: files.length, names },
          )}
        </span>
      </label>
    )
  const purge = async (areNotesDeleted: boolean): Promise<void> => {
    for (const file of isChosen && areNotesDeleted ? files : [])
      await notes.files.mark(file, 'purged')
  }
  return { offer, purge }
}

const filesNamedMax = 3

function TrashListedDialog({ notes }: { readonly notes: Notes }) {
  const { filter } = useStore(notes.browse)
  const picked = useStore(notes.organise.picked)
  const ids = notes.visibleIds()
  return (
    <ConfirmDeletion
      title={t('Move {count, plural, one {# note} other {# notes}} to Trash?', {
        count: ids.length,
      })}
      confirmLabel={t('Move to Trash')}
      onConfirm={() => void notes.trashAll(ids)}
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
    </ConfirmDeletion>
  )
}

function EmptyTrashDialog({ notes }: { readonly notes: Notes }) {
  const { byId } = useStore(notes.store)
  const ids = [...byId.values()].filter((note) => note.trashed).map((note) => note.id)
  const orphans = useOrphanedFiles(notes, ids)
  return (
    <ConfirmDeletion
      title={t('Empty Trash?')}
      confirmLabel={t('Delete {count, plural, one {# note} other {# notes}} permanently', {
        count: ids.length,
      })}
      blocked={ids.length === 0 ? t('Trash is empty.') : null}
      onConfirm={() => void notes.purge(ids).then(orphans.purge)}
    >
      <p>
        {t(
          '{count, plural, one {# note} other {# notes}} will be deleted from all your devices. This can’t be undone.',
          { count: ids.length },
        )}
      </p>
      {orphans.offer}
    </ConfirmDeletion>
  )
}

function LinkDialog({ notes, address }: { readonly notes: Notes; readonly address: string }) {
  const url = safeLink(address)
  const close = () => notes.link.set(null)
  if (url === null) {
    return (
      <Confirm
        title={t('Can’t open this link')}
        confirmLabel={t('Open')}
        blocked={t('Only web and email links can be opened.')}
        onClose={close}
        onConfirm={close}
      >
        <p>{t('Quire opens only web and email links. This link points to:')}</p>
        <p className="link-address">{escapeBidi(address)}</p>
      </Confirm>
    )
  }
  return (
    <Confirm
      title={
        url.protocol === 'mailto:' ? t('Send an email to this address?') : t('Open this link?')
      }
      confirmLabel={t('Open')}
      onClose={close}
      onConfirm={() => notes.openLink(url)}
    >
      <p className="link-host">{escapeBidi(destination(url))}</p>
      <p className="link-address">{url.href}</p>
    </Confirm>
  )
}
