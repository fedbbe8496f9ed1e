import { AlarmClock, X } from 'lucide-react'
import { type MouseEvent, useEffect, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { ReminderNotice } from '../../src-shared/ipc/desktop.ts'
import { useBridge } from '../bridge/bridge.ts'
import { Button, IconButton } from '../ui/button.tsx'
import './reminder-notices.css'

/** The reminders for which the system shows no notification. They stay until they are answered. */
export function ReminderNotices() {
  const { reminders } = useBridge()
  const [notices, setNotices] = useState<readonly ReminderNotice[]>([])
  useEffect(() => reminders?.subscribe(setNotices), [reminders])
  const answering = (id: number, button: number | null) => ({
    onClick: () => void reminders?.answer(id, button),
    // The cursor stays in the note.
    onMouseDown: (event: MouseEvent) => event.preventDefault(),
  })
  return notices.map(({ id, message, detail, buttons }) => (
    <div className="notice reminder-notice" key={id}>
      <AlarmClock size={17} aria-hidden />
      <span className="notice-text">
        <strong>{message}</strong> <span>{detail}</span>
      </span>
      {buttons.map((label, index) => (
        <Button key={label} variant="quiet" {...answering(id, index)}>
          {label}
        </Button>
      ))}
      <IconButton label={t('Dismiss')} {...answering(id, null)}>
        <X size={15} aria-hidden />
      </IconButton>
    </div>
  ))
}
