import { CircleAlert, Info, KeyRound } from 'lucide-react'
import { keptNotesMessage } from '../../src-shared/ipc/kept-notes.ts'
import { Button } from '../ui/button.tsx'
import { type Readable, useStore } from '../ui/store.ts'
import { useStatusModel } from './status-store.ts'
import './trouble-strip.css'

interface TroubleStripProps {
  /** Steps typed in this window that the main process has not taken. */
  readonly unsent: Readable<number>
  /** The name of another device for which this tab still stores unsent edits. */
  readonly strangers: Readable<string | null>
}

/**
 * Shows the current problem and what to do about it. The strip overlays the bottom of the window, so the layout does not shift,
 * and it is not modal, so the user can keep writing. A caution is shown only when there is no problem.
 */
export function TroubleStrip({ unsent, strangers }: TroubleStripProps) {
  const model = useStatusModel()
  const status = useStore(model.status)
  const connection = useStore(model.connection)
  const waiting = useStore(unsent)
  const isLost = connection.kind === 'lost'
  const stranger = useStore(strangers)
  const loss = status?.loss
  const kept = keptNotesMessage(status?.keptNotes ?? [])
  const words = isLost
    ? lostWords(waiting)
    : (status?.trouble ??
      loss ??
      kept ??
      status?.diagnostics.store.failure ??
      (stranger === null ? null : strangerWords(stranger)))
  const upgrade = words === null ? (status?.upgrade ?? null) : null
  const caution = words === null && upgrade === null ? (status?.caution ?? null) : null
  return (
    <div className="trouble-place" role="status" aria-live="polite">
      {upgrade === null ? null : (
        <div className="trouble caution">
          <Info size={17} aria-hidden />
          <p>{upgrade}</p>
          <Button onClick={() => model.dismiss('upgrade')}>OK</Button>
        </div>
      )}
      {caution === null ? null : (
        <div className="trouble caution">
          <KeyRound size={17} aria-hidden />
          <p>{caution}</p>
          <Button onClick={() => model.dismiss('caution')}>Understood</Button>
        </div>
      )}
      {words === null ? null : (
        <div className="trouble">
          <CircleAlert size={17} aria-hidden />
          <p>{words}</p>
          {isLost ? <Button onClick={() => model.retryNow()}>Try now</Button> : null}
          {words === loss || words === kept ? (
            <Button onClick={() => model.dismiss(words === loss ? 'loss' : 'keptNotes')}>
              Understood
            </Button>
          ) : null}
        </div>
      )}
    </div>
  )
}

function strangerWords(device: string): string {
  return `This tab keeps words that were typed on ${device || 'another device'} and not saved there yet. They are sent when that one answers at this address again; leave the tab open.`
}

function lostWords(waiting: number): string {
  const kept =
    waiting === 0
      ? 'Everything you wrote was handed over.'
      : 'What you wrote since is kept in this window and sent when it is back; leave the window open.'
  return `The connection to Quire on this machine was lost. ${kept}`
}
