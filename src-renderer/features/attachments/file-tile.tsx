import {
  Download,
  File,
  Film,
  Image,
  Music,
  Pencil,
  Replace,
  SearchX,
  Trash2,
  Undo2,
  X,
} from 'lucide-react'
import { type MouseEvent, useState } from 'react'
import { isPdf, mediaKindOf } from '../../../src-shared/files/media.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import {
  type FileInfo,
  isAvailable,
  type ListedFile,
  type UnreadReason,
} from '../../../src-shared/ipc/files.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { formatSize, locationLabel } from '../../editor/media/file-widget.ts'
import { PendingChangeBadge } from '../../notes/badge.tsx'
import { escapeBidi } from '../../ui/bidi.ts'
import { classes, IconButton } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { showMenu } from '../../ui/show-menu.tsx'
import { useStore } from '../../ui/store.ts'
import { type Where, whereFor } from '../../workspace/open-options.ts'
import { type Router, useRouter } from '../../workspace/router.ts'
import { Uses, type UsesProps } from './file-uses.tsx'
import { type NoteFiles, useFiles } from './note-files.ts'

/** One file of the Attachments page. */
export function FileTile({ file, versions }: UsesProps) {
  const attachments = useFiles()
  const router = useRouter()
  const isPhone = useBridge().shell === 'phone'
  const canDelete = !isPhone
  const [isConfirming, setConfirming] = useState(false)
  const mark = (as: 'kept' | 'trashed' | 'purged') => void attachments.mark(file, as)
  const save = () =>
    file.isHere ? attachments.save(file) : attachments.fetch(file, attachments.save)
  // A phone does not learn which devices hold a file.
  const info = isPhone ? formatSize(file.size) : infoOf(file)
  const openMenu = (event: MouseEvent): void => {
    if (isConfirming) return
    event.preventDefault()
    const opening: readonly MenuItem[] = [
      {
        label: t('Open'),
        isDisabled: !isAvailable(file),
        run: () => show(attachments, router, file, 'here'),
      },
      { label: t('Save…'), isDisabled: !isAvailable(file), run: save },
      ...attachments
        .textItems(file)
        .map(({ label, run }) => ({ label, isDisabled: !file.isHere, run })),
    ]
    const deleting: readonly MenuItem[] = file.isTrashed
      ? [
          { label: t('Restore'), startsGroup: true, run: () => mark('kept') },
          { label: t('Delete permanently…'), run: () => setConfirming(true) },
        ]
      : [
          { label: t('Rename or move…'), startsGroup: true, run: () => attachments.rename(file) },
          { label: t('Replace…'), run: () => attachments.replace(file, null) },
          { label: t('Delete'), run: () => mark('trashed') },
        ]
    showMenu(
      event.currentTarget,
      { x: event.clientX, y: event.clientY },
      canDelete ? [...opening, ...deleting] : opening,
    )
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the menu repeats the buttons inside.
    <div className={classes('file-tile', file.isTrashed && 'is-deleted')} onContextMenu={openMenu}>
      <Thumbnail file={file} />
      <SearchMark file={file} />
      <b title={escapeBidi(file.path)} dir="auto">
        {nameOf(file)}
      </b>
      {/* A tile has no room for both the badge and the size. */}
      {file.changePendingSince === undefined ? (
        <p title={info}>{info}</p>
      ) : (
        <p>
          <PendingChangeBadge since={file.changePendingSince} />
        </p>
      )}
      <Uses file={file} versions={versions} />
      <div className="file-actions">
        {isAvailable(file) ? (
          <IconButton label={t('Save…')} onClick={save}>
            <Download size={15} aria-hidden />
          </IconButton>
        ) : null}
        {!canDelete ? null : file.isTrashed ? (
          <>
            <IconButton label={t('Restore')} onClick={() => mark('kept')}>
              <Undo2 size={15} aria-hidden />
            </IconButton>

            <IconButton label={t('Delete permanently…')} onClick={() => setConfirming(true)}>
              <X size={15} aria-hidden />
            </IconButton>
          </>
        ) : (
          <>
            <IconButton label={t('Rename or move…')} onClick={() => attachments.rename(file)}>
              <Pencil size={15} aria-hidden />
            </IconButton>
            <IconButton label={t('Replace…')} onClick={() => attachments.replace(file, null)}>
              <Replace size={15} aria-hidden />
            </IconButton>
            <IconButton label={t('Delete')} onClick={() => mark('trashed')}>
              <Trash2 size={15} aria-hidden />
            </IconButton>
          </>
        )}
      </div>
      {isConfirming ? (
        <Confirm
          title={t('Permanently delete this file?')}
          confirmLabel={t('Delete permanently')}
          destroys
          onClose={() => setConfirming(false)}
          onConfirm={() => mark('purged')}
        >
          <p>
            {file.notes.length === 0
              ? t(
                  '“{name}” will be deleted from all your devices, even if older versions of a note use it. This can’t be undone.',
                  { name: nameOf(file) },
                )
              : t(
                  '“{name}” is used in {count, plural, one {# note} other {# notes}} and will be deleted from all your devices. This can’t be undone.',
                  { name: nameOf(file), count: file.notes.length },
                )}
          </p>
          {file.canvases && (
            <p>
              {t('It is on {count, plural, one {# canvas} other {# canvases}}.', {
                count: file.canvases.length,
              })}
            </p>
          )}
        </Confirm>
      ) : null}
    </div>
  )
}

function infoOf({ size, holders, members }: ListedFile): string {
  if (members <= 1 || holders >= members) return formatSize(size)
  const onSome = t('On {synced} of {total} devices', { synced: holders, total: members })
  return `${formatSize(size)} · ${onSome}`
}

const icons = { picture: Image, sound: Music, film: Film, other: File }

function pictureUrl({ store }: NoteFiles, file: FileInfo): string | null {
  return mediaKindOf(file.type) === 'picture' ? store.url(file) : null
}

/** Enlarges a picture, opens a document, and saves what is not safe to open. */
function show(files: NoteFiles, router: Router, file: FileInfo, where: Where): void {
  if (file.isSkipped) files.fetch(file, (fetched) => show(files, router, fetched, where))
  else if (pictureUrl(files, file) !== null)
    files.enlarged.set({ file, alt: nameOf(file), from: null })
  else if (files.viewerOf(file) !== undefined)
    router.openFile(file.path, { note: file.note, where })
  else if (files.store.opens(file)) files.open(file)
  else files.save(file)
}

function Thumbnail({ file }: Pick<UsesProps, 'file'>) {
  const files = useFiles()
  const router = useRouter()
  const { store } = files
  useStore(store)
  const kind = mediaKindOf(file.type)
  const Icon = icons[kind ?? 'other']
  const name = nameOf(file)
  if (!isAvailable(file)) {
    return (
      <div className="file-thumbnail">
        <Icon size={30} strokeWidth={1.4} aria-hidden />
        {file.lacksRoom ? locationLabel(file) : t('Not on this device yet')}
      </div>
    )
  }
  const url = file.isHere ? pictureUrl(files, file) : null
  return (
    <button
      type="button"
      className="file-thumbnail"
      aria-label={t('Open {name}', { name })}
      onClick={(event) => show(files, router, file, whereFor(event))}
    >
      {url === null ? (
        <Icon size={30} strokeWidth={1.4} aria-hidden />
      ) : (
        <img
          src={url}
          alt=""
          loading="lazy"
          decoding="async"
          draggable={false}
          onError={() => store.reportFailure(file)}
        />
      )}
      {file.isSkipped ? locationLabel(file) : null}
    </button>
  )
}

const unreadReasons: Readonly<Record<UnreadReason, () => string>> = {
  damaged: () => t('The PDF is damaged'),
  encrypted: () => t('It needs a password'),
  scanned: () => t('It’s a scan without text'),
  'too-large': () => t('It’s too large to read'),
  'too-slow': () => t('It takes too long to read'),
  failed: () => t('Quire couldn’t read it'),
}

/** On the tile of a PDF or a picture: that a search misses its words, and why. */
function SearchMark({ file }: Pick<UsesProps, 'file'>) {
  const { search } = file
  if (search === undefined || !('reason' in search)) return null
  // A picture that Quire shows may still be of a kind that the reader cannot decode.
  const reason = search.reason === 'damaged' && !isPdf(file) ? 'failed' : search.reason
  return (
    <div className="file-search-mark">
      <b>
        <SearchX size={12} aria-hidden />
        {search.state === 'partial' ? t('Partly searchable') : t('Not searchable')}
      </b>{' '}
      {search.state === 'partial' && reason === 'scanned'
        ? t('It has pictures that weren’t read')
        : unreadReasons[reason]()}
    </div>
  )
}
