import { useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Burst } from '../../../../src-shared/ipc/past.ts'
import { attempt, useBridge } from '../../../bridge/bridge.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { useNoteStore } from '../../../notes/notes-store.ts'
import { Button } from '../../../ui/button.tsx'
import { Dialog, type DialogProps, first } from '../../../ui/dialog.tsx'
import { useStore } from '../../../ui/store.ts'
import { displayTitle } from '../../../workspace/open-button.tsx'
import { burstNotes, burstTime } from './burst-wording.ts'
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
  const go = async (): Promise<void> => {
    const chosen = new Date(typed)
    if (!(chosen.getTime() <= Date.now()))
      return setProblem(t('Enter a date and time in the past.'))
    const at = chosen.toISOString()
    const moment = await attempt(bridge.call('past/moment', { at }))
    if (moment.ok) onChoose({ index: moment.value.index, time: at, isBefore: false })
    else setProblem(moment.error)
  }
  return (
    <Dialog title={t('Go back in time')} placement="top" onClose={onClose}>
      <form
        className="moment-form"
        noValidate
        onSubmit={(event) => {
          event.preventDefault()
          void go()
        }}
      >
        <p>{t('See all your notes as they were. Nothing changes unless you restore them.')}</p>
        <input
          {...first}
          type="datetime-local"
          step={1}
          max="9999-12-31T23:59:59"
          value={typed}
          aria-label={t('Date and time')}
          aria-invalid={problem !== null}
          onChange={(event) => {
            setTyped(event.target.value)
            setProblem(null)
          }}
        />
        <Button variant="main" type="submit">
          {t('Show notes')}
        </Button>
        {problem === null ? null : <p role="alert">{problem}</p>}
      </form>
      <div className="dialog-body moment-bursts">
        <h3>{t('Or go to just before one of these changes')}</h3>
        {bursts === null ? <p role="status">{error ?? t('Reading the history…')}</p> : null}
        {bursts?.length === 0 ? <p>{t('Nothing has changed yet.')}</p> : null}
        <ul>
          {bursts?.map((burst) => (
            <BurstRow key={burst.before} burst={burst} bursts={bursts} onChoose={onChoose} />
          ))}
        </ul>
      </div>
    </Dialog>
  )
}

interface BurstRowProps extends Pick<MomentPickerProps, 'onChoose'> {
  readonly burst: Burst
  readonly bursts: readonly Burst[]
}

function BurstRow({ burst, bursts, onChoose }: BurstRowProps) {
  const { before, from, notes, firstNote } = burst
  const note = useStore(useNoteStore()).byId.get(firstNote)
  return (
    <li>
      <button type="button" onClick={() => onChoose({ index: before, time: from, isBefore: true })}>
        <time dateTime={from}>{burstTime(burst, bursts)}</time>
        <span dir="auto">{burstNotes(notes, note && displayTitle(note.title))}</span>
      </button>
    </li>
  )
}

/** The local time, as the field takes it. */
function fieldValue(time: number): string {
  const offsetMs = new Date(time).getTimezoneOffset() * 60_000
  return new Date(time - offsetMs).toISOString().slice(0, 19)
}
