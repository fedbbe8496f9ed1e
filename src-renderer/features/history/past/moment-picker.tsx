/** The first dialog of "Go back in time". The user enters a time, or picks a burst (a run of changes) to go to just before it. */

import { type ChangeEvent, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Burst } from '../../../../src-shared/ipc/past.ts'
import { attempt, useBridge } from '../../../bridge/bridge.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { useNoteStore } from '../../../notes/notes-store.ts'
import { Button } from '../../../ui/button.tsx'
import { Dialog, type DialogProps, first } from '../../../ui/dialog.tsx'
import { Form } from '../../../ui/form.tsx'
import { useStore } from '../../../ui/store.ts'
import { displayTitle } from '../../../workspace/open-button.tsx'
import { burstSummary, listedBurstTime } from './burst-wording.ts'
import { PendingHint } from './pending-hint.tsx'
import type { ChosenMoment } from './wording.ts'

const hourMs = 3_600_000

interface MomentPickerProps extends DialogProps {
  readonly time: string | null
  readonly onChoose: (moment: ChosenMoment) => void
}

export function MomentPicker({ time, onChoose, onClose }: MomentPickerProps) {
  const bridge = useBridge()
  const { data: bursts, error } = useCall('past/bursts', null)
  const [typed, setTyped] = useState(() =>
    fieldValue(time === null ? Date.now() - hourMs : Date.parse(time)),
  )
  const [problem, setProblem] = useState<string | null>(null)
  const field = (part: keyof typeof typed) => ({
    value: typed[part],
    'aria-invalid': problem !== null,
    onChange: (event: ChangeEvent<HTMLInputElement>) => {
      setTyped({ ...typed, [part]: event.target.value })
      setProblem(null)
    },
  })
  const submit = async (): Promise<void> => {
    const chosen = new Date(`${typed.date}T${typed.time.trim().replace(/^\d:/, '0$&')}`)
    if (!(chosen.getTime() <= Date.now()))
      return setProblem(t('Enter a date and time in the past.'))
    const at = chosen.toISOString()
    const moment = await attempt(bridge.call('past/moment', { at }))
    if (moment.ok) onChoose({ index: moment.value.index, time: at, isBefore: false })
    else setProblem(moment.error)
  }
  return (
    <Dialog title={t('Go back in time')} placement="top" onClose={onClose}>
      <Form className="moment-form" noValidate onSubmit={submit}>
        <p>{t('See all your notes as they were. Nothing changes unless you restore them.')}</p>
        <PendingHint />
        <input {...first} {...field('date')} type="date" max="9999-12-31" aria-label={t('Date')} />
        {/* A text field, because the browser's time field may use a 12-hour clock and Quire uses 24 hours. */}
        <input {...field('time')} size={8} placeholder="14:30" aria-label={t('Time')} />
        <Button variant="main" type="submit">
          {t('Show notes')}
        </Button>
        {problem === null ? null : <p role="alert">{problem}</p>}
      </Form>
      <div className="dialog-body moment-bursts">
        <h3>{t('Or go to just before one of these changes')}</h3>
        {bursts === null ? <p role="status">{error ?? t('Reading the history…')}</p> : null}
        {bursts?.length === 0 ? <p>{t('Nothing has changed yet.')}</p> : null}
        <ul>
          {bursts?.map((burst, at) => (
            <BurstRow
              key={burst.before}
              burst={burst}
              below={bursts.slice(at + 1)}
              onChoose={onChoose}
            />
          ))}
        </ul>
      </div>
    </Dialog>
  )
}

interface BurstRowProps extends Pick<MomentPickerProps, 'onChoose'> {
  readonly burst: Burst
  readonly below: readonly Burst[]
}

function BurstRow({ burst, below, onChoose }: BurstRowProps) {
  const { before, from } = burst
  const { byId } = useStore(useNoteStore())
  const summary = burstSummary(burst, (id) => {
    const note = byId.get(id)
    return note && displayTitle(note.title)
  })
  return (
    <li>
      <button type="button" onClick={() => onChoose({ index: before, time: from, isBefore: true })}>
        <span>{summary}</span>
        <time dateTime={from}>{listedBurstTime(burst, below, new Date().toISOString())}</time>
      </button>
    </li>
  )
}

/** The local time, as the fields take it. */
function fieldValue(time: number): { readonly date: string; readonly time: string } {
  const offsetMs = new Date(time).getTimezoneOffset() * 60_000
  const local = new Date(time - offsetMs).toISOString()
  return { date: local.slice(0, 10), time: local.slice(11, 19) }
}
