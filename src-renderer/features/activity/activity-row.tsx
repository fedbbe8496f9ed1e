import {
  ArchiveRestore,
  ArrowDownToLine,
  Bot,
  ChevronRight,
  CircleCheck,
  GitMerge,
  type LucideIcon,
  MonitorSmartphone,
  Paperclip,
  Replace,
  Trash2,
  TriangleAlert,
  Wifi,
  WifiOff,
} from 'lucide-react'
import { useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { remedyOf } from '../../../src-shared/i18n/manual-sections.ts'
import { translate } from '../../../src-shared/i18n/message.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import {
  type ActivityEvent,
  type ActivityKind,
  isProblem,
} from '../../../src-shared/ipc/activity.ts'
import { activitySentence } from '../../../src-shared/ipc/activity-sentence.ts'
import { deviceNamesIn, useStatus } from '../../bridge/status.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { classes } from '../../ui/button.tsx'
import { useDialogs } from '../../ui/dialogs.tsx'
import { useSelected } from '../../ui/store.ts'
import { clockTime, exactTime } from '../../ui/time.ts'
import { Slot } from '../../workspace/feature.tsx'
import { ManualLink } from '../../workspace/manual-link.tsx'
import { displayTitle, OpenButton } from '../../workspace/open-button.tsx'

const icons: Readonly<Record<ActivityKind, LucideIcon>> = {
  arrived: ArrowDownToLine,
  'arrived-directly': ArrowDownToLine,
  merged: GitMerge,
  conflict: GitMerge,
  'kept-both': GitMerge,
  revived: ArchiveRestore,
  trashed: Trash2,
  deleted: Trash2,
  'versions-deleted': Trash2,
  assistant: Bot,
  replaced: Replace,
  attachments: Paperclip,
  online: Wifi,
  offline: WifiOff,
  added: MonitorSmartphone,
  removed: MonitorSmartphone,
  voter: MonitorSmartphone,
  'non-voter': MonitorSmartphone,
  joined: MonitorSmartphone,
  recovered: MonitorSmartphone,
  restored: ArchiveRestore,
  'notes-restored': ArchiveRestore,
  backup: CircleCheck,
  'trouble-ended': CircleCheck,
  'mirror-resumed': CircleCheck,
  'backup-failed': TriangleAlert,
  trouble: TriangleAlert,
  'edits-lost': TriangleAlert,
  'older-copy': TriangleAlert,
  'link-changed': TriangleAlert,
  'file-name-taken': TriangleAlert,
  'file-not-renamed': TriangleAlert,
  'file-not-trashed': TriangleAlert,
  'file-not-restored': TriangleAlert,
  'mirror-failed': TriangleAlert,
  'mirror-skipped': TriangleAlert,
}

/** One event. If it has one note, it opens that; if it has several, it unfolds to their titles. An assistant's opens its changes. */
export function ActivityRow({ event }: { readonly event: ActivityEvent }) {
  const { kind, notes, count, since, at, assistant } = event
  const dialogs = useDialogs()
  const [isOpen, setOpen] = useState(false)
  const devices = deviceNamesIn(useStatus())
  const only = count === 1 ? notes[0] : undefined
  const title = useTitle(only)
  const names = {
    device: (id: string) => devices.find((device) => device.id === id)?.name ?? null,
    title: () => title,
  }
  const message = activitySentence(event, names)
  const sentence = escapeBidi(translate(message))
  const unfolds = notes.length > 1 && kind !== 'deleted'
  const Icon = icons[kind]
  const isSpan = clockTime(since) !== clockTime(at)
  return (
    <li
      className={classes('activity-row', (isProblem(kind) || kind === 'conflict') && 'is-problem')}
    >
      <Icon className="activity-icon" size={15} aria-hidden />
      {assistant !== undefined ? (
        <button
          type="button"
          className="open-button activity-text"
          aria-haspopup="dialog"
          onClick={() =>
            dialogs.open((props) => (
              <Slot name="assistantChanges" connection={assistant} {...props} />
            ))
          }
        >
          {sentence} <span className="activity-review">{t('Review…')}</span>
        </button>
      ) : unfolds ? (
        <button
          type="button"
          className="open-button activity-text"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {sentence}
          <ChevronRight size={14} aria-hidden />
        </button>
      ) : only !== undefined && title !== null ? (
        <OpenButton id={only} className="activity-text">
          {sentence}
        </OpenButton>
      ) : (
        <span className="activity-text">{sentence}</span>
      )}
      <ManualLink section={remedyOf(message)} />
      <time dateTime={at} title={isSpan ? `${exactTime(since)} – ${exactTime(at)}` : exactTime(at)}>
        {isSpan ? `${clockTime(since)}–${clockTime(at)}` : clockTime(at)}
      </time>
      {unfolds && isOpen ? (
        <ul className="activity-notes">
          {notes.map((id) => (
            <NoteItem key={id} id={id} />
          ))}
          {count > notes.length ? (
            <li className="is-plain">
              {t('and {count, plural, one {# more note} other {# more notes}}', {
                count: count - notes.length,
              })}
            </li>
          ) : null}
        </ul>
      ) : null}
    </li>
  )
}

function NoteItem({ id }: { readonly id: NoteId }) {
  const title = useTitle(id)
  const isLoading = useSelected(useNoteStore(), ({ phase }) => phase === 'loading')
  if (title === null)
    return <li className="is-plain">{isLoading ? t('Loading…') : t('Deleted note')}</li>
  return (
    <li>
      <OpenButton id={id} className="activity-note">
        {displayTitle(title)}
      </OpenButton>
    </li>
  )
}

/** Null: there is no such note any more. */
function useTitle(id: NoteId | undefined): string | null {
  return useSelected(useNoteStore(), ({ byId }) => byId.get(id ?? '')?.title ?? null)
}
