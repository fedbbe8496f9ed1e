import { useState } from 'react'
import type { DialogProps } from '../../../ui/dialog.tsx'
import { MomentPicker } from './moment-picker.tsx'
import { PastScreen } from './past-screen.tsx'
import type { ChosenMoment } from './wording.ts'
import '../history.css'
import './past.css'

interface TimeTravelProps extends DialogProps {
  /** What the picker offers first; null: an hour ago. */
  readonly time: string | null
  readonly onTime: (time: string) => void
}

/** "Go back in time": asks for a moment, and then shows the notes of that moment. "Change time…" reopens the picker above them. */
export function TimeTravel({ time, onTime, onClose }: TimeTravelProps) {
  const [moment, setMoment] = useState<ChosenMoment | null>(null)
  const [isPicking, setPicking] = useState(true)
  const choose = (chosen: ChosenMoment): void => {
    if (!chosen.isBefore) onTime(chosen.time)
    setMoment(chosen)
    setPicking(false)
  }
  return (
    <>
      {moment === null ? null : (
        <PastScreen moment={moment} onPick={() => setPicking(true)} onClose={onClose} />
      )}
      {isPicking ? (
        <MomentPicker
          time={moment?.time ?? time}
          onChoose={choose}
          onClose={moment === null ? onClose : () => setPicking(false)}
        />
      ) : null}
    </>
  )
}
