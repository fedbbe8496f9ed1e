import { X } from 'lucide-react'
import { type ComponentType, type ReactNode, useEffect } from 'react'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { ManualSection } from '../../src-shared/i18n/manual-sections.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { type Notices, useNotices } from './announce.ts'
import { listenForUndo } from './announce-keys.ts'
import { Button, IconButton } from './button.tsx'
import { useStore } from './store.ts'
import './notice.css'

const noticeMs = 7_000
/** A long notice stays until it can have been read. */
const characterMs = 60
/** How often to check whether the pointer or focus has left the notice, in ms. */
const leftMs = 1_000

interface NoticeBarProps {
  /** Names a notice's subject. */
  readonly Subject: ComponentType<{ readonly id: NoteId }>
  /** Links to a notice's remedy. */
  readonly Remedy: ComponentType<{ readonly section: ManualSection | null }>
  /** What lasts, such as the progress of long work. It stands above the notice. */
  readonly children?: ReactNode
}

export function NoticeBar({ Subject, Remedy, children }: NoticeBarProps) {
  const notices = useNotices()
  const notice = useStore(notices)
  useEffect(() => listenForUndo(notices), [notices])
  useEffect(
    () => (notice === null ? undefined : clearLater(notices, notice.text)),
    [notices, notice],
  )
  return (
    <div className="notice-area" role="status" aria-live="polite">
      {children}
      {notice === null ? null : (
        <div className="notice" key={notice.id}>
          <span className="notice-text">
            {notice.subject === null ? null : <Subject id={notice.subject} />}
            <span>{notice.text}</span>
          </span>
          <Remedy section={notice.remedy} />
          {notice.action === null ? null : (
            <Button
              variant="quiet"
              onClick={() => {
                if (notice.action?.undo) return void notices.undo()
                notice.action?.run()
                notices.clear()
              }}
            >
              {notice.action.label}
            </Button>
          )}
          <IconButton label={t('Dismiss')} onClick={() => notices.clear()}>
            <X size={15} aria-hidden />
          </IconButton>
        </div>
      )}
    </div>
  )
}

/** Clears the notice after a while, but not while it is hovered or focused. */
function clearLater(notices: Notices, text: string): () => void {
  let timer = setTimeout(check, Math.max(noticeMs, text.length * characterMs))
  function check(): void {
    const isHeld = document.querySelector('.notice:is(:hover, :focus-within)') !== null
    if (isHeld) timer = setTimeout(check, leftMs)
    else notices.clear()
  }
  return () => clearTimeout(timer)
}
