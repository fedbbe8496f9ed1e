import { Archive, GitMerge, PencilLine, Pin } from 'lucide-react'
import { type DragEvent, type MouseEvent, memo } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileHit } from '../../../src-shared/ipc/files.ts'
import type { Highlight } from '../../../src-shared/notes/search-matches.ts'
import { Badge, hasLongMark } from '../../notes/badge.tsx'
import type { Row } from '../../notes/browse.ts'
import { dragNotes, dragOut } from '../../notes/drag-out.ts'
import { highlightMatches } from '../../notes/highlighted.tsx'
import { KindIcon } from '../../notes/kind-icon.tsx'
import { useSelection } from '../../notes/selection.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { classes } from '../../ui/button.tsx'
import { exactTime, relativeTime } from '../../ui/time.ts'
import { isTouch } from '../../ui/touch.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import { middleButton } from '../../workspace/open-options.ts'
import { useRouter } from '../../workspace/router.ts'
import { usePane } from '../../workspace/workspace.ts'
import { useMenu } from './context-menu.tsx'
import { pageInstead, pdfItems, RowFiles } from './file-hits.tsx'
import { PictureThumbnail, Thumbnail } from './thumbnail.tsx'

interface NoteRowProps {
  readonly id: string
  readonly row: Row
  readonly now: number
  /** The date that the list is sorted by. */
  readonly time: string
  /** What was searched for. */
  readonly highlights: readonly Highlight[]
  /** Other devices that have it open; null: none. */
  readonly openOn: string | null
  readonly isCurrent: boolean
  /** Part of a multiple selection. */
  readonly isPicked: boolean
  /** One line, without preview and thumbnail. */
  readonly isCompact: boolean
  /** 1-based. The list is virtualized, so each row must tell screen readers its position. */
  readonly position: number
  readonly size: number
  /** `page`: a plain click opens this, and not the note. */
  readonly onClick: (event: MouseEvent, id: NoteId, page?: FileHit) => void
  readonly onOpenPage: (id: NoteId, page: FileHit) => void
}

/** Memoized, because a burst of remote edits reorders the rows many times per second. */
export const NoteRow = memo(function NoteRow(props: NoteRowProps) {
  const { id, row, now, time, highlights, openOn, isCurrent, isPicked, position, size, onClick } =
    props
  const { note, hit } = row
  const picture = hit?.files?.[0]?.picture
  const selection = useSelection()
  const router = useRouter()
  const menu = useMenu()
  const pane = usePane()
  const pdfs = () =>
    pdfItems(hit?.files ?? [], highlights, (page) => props.onOpenPage(note.id, page))
  const drag = (event: DragEvent): void => {
    dragNotes(event.dataTransfer, isPicked ? selection.chosen() : [note.id])
    const session = pane.session.get()
    if (session?.id === note.id)
      dragOut(event.dataTransfer, note.title, session.text, note.dataKind)
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list has the keys, as a listbox does.
    // biome-ignore lint/a11y/useFocusableInteractive: the focus stays on the list; aria-activedescendant points here.
    <div
      id={id}
      role="option"
      aria-selected={isCurrent || isPicked}
      aria-posinset={position}
      aria-setsize={size}
      className={classes('note-row', isCurrent && 'is-current', isPicked && 'is-picked')}
      data-entry={note.id}
      // A long press opens the menu, and must not lift the row.
      draggable={!isTouch()}
      onDragStart={drag}
      onClick={(event) => onClick(event, note.id, pageInstead(hit))}
      onAuxClick={({ button }) =>
        button === middleButton && router.openAt(note.id, { where: 'tab' })
      }
      onContextMenu={(event) => {
        event.preventDefault()
        if (!isPicked) router.open(note.id)
        menu.set({ about: 'note', pdfs: pdfs(), x: event.clientX, y: event.clientY })
      }}
    >
      <span className="note-row-head">
        <KindIcon kind={note.dataKind} />
        <span className="note-row-title truncated" dir="auto">
          {note.icon === null ? null : <bdi>{note.icon}</bdi>}
          {note.icon === null ? null : ' '}
          {highlightMatches(displayTitle(note.title), highlights)}
        </span>
        {note.editedInTrash ? (
          <span
            className="note-row-edited"
            title={t('Edited on one device and moved to Trash on another')}
          >
            <PencilLine size={12} aria-hidden /> {t('New edits')}
          </span>
        ) : null}
        {note.reviews === 0 ? null : (
          <GitMerge size={13} aria-label={t('Has conflicts')} className="note-row-pin" />
        )}
        {note.pinned ? <Pin size={13} aria-label={t('Pinned')} className="note-row-pin" /> : null}
      </span>
      {props.isCompact ? null : (
        <>
          <span className="note-row-preview truncated" dir="auto">
            {highlightMatches(escapeBidi(hit?.excerpt || note.preview), highlights)}
          </span>
          {picture === undefined ? <Thumbnail note={note} /> : <PictureThumbnail hash={picture} />}
        </>
      )}
      <span className="note-row-foot">
        <time dateTime={time} title={exactTime(time)}>
          {relativeTime(time, now)}
        </time>
        {hit?.files === undefined ? null : (
          <RowFiles
            files={hit.files}
            onClick={(event, page) => onClick(event, note.id, page)}
            onShowAll={({ left, bottom }) =>
              menu.set({ about: 'pdfs', pdfs: pdfs(), x: left, y: bottom })
            }
          />
        )}
        {note.archived && (hit !== null || note.trashed) ? (
          <span className="note-row-archived">
            <Archive size={12} aria-hidden /> {t('Archived')}
          </span>
        ) : null}
        {openOn === null || ('durability' in note && hasLongMark(note.durability)) ? null : (
          <span
            className="note-row-open truncated"
            title={t('Open on {device}', { device: openOn })}
          >
            {t('Open on {device}', { device: openOn })}
          </span>
        )}
        {'durability' in note ? <Badge note={note} now={now} quiet /> : null}
      </span>
    </div>
  )
})
