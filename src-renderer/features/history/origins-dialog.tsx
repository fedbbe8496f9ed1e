import { useMemo, useState } from 'react'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { TextOrigin } from '../../../src-shared/ipc/history.ts'
import { type NameOf, nameInHistory, useNameOf } from '../../bridge/status.ts'
import { useCall } from '../../bridge/use-call.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import type { NoteSession } from '../../session/session.ts'
import { Button, ShowMore } from '../../ui/button.tsx'
import { Dialog, type DialogProps } from '../../ui/dialog.tsx'
import { useSelected } from '../../ui/store.ts'
import { MarkedText } from './marked-text.tsx'
import {
  deviceAndTime,
  originSentence,
  plainQuotations,
  type Surroundings,
} from './origin-wording.ts'

interface OriginsProps extends DialogProps {
  readonly id: string
  readonly session: NoteSession
  /** The selection. */
  readonly from: number
  readonly text: string
  readonly around: Surroundings
  readonly onShow: (rev: number) => void
}

const originsPerPage = 50

/** Lists the devices and times that wrote the parts of a selection. */
export function OriginsDialog({ id, session, from, text, around, onShow, onClose }: OriginsProps) {
  const quote = useMemo(() => plainQuotations(text, around), [text, around])
  const isSent = useSelected(session.status, ({ unsent }) => unsent === 0)
  // A pending version may get another number when it is committed, so a new revision repeats the request.
  const rev = useSelected(useNoteStore(), ({ byId }) => byId.get(id)?.rev)
  const [pendingAt, setPendingAt] = useState(rev)
  const { data, error } = useCall(
    'history/origins',
    { id, from, text, pending: true },
    { enabled: isSent, version: pendingAt },
  )
  const origins = data?.ok ? data.value : []
  const authors = origins.flatMap(({ version, placed }) => [version ?? [], placed ?? []].flat())
  const nameOf = nameInHistory(authors, useNameOf())
  if (pendingAt !== rev && origins.some(isPending)) setPendingAt(rev)
  const [count, setCount] = useState(originsPerPage)
  const waiting = isSent
    ? t('Looking through the versions…')
    : t('Your latest edits aren’t saved yet.')
  const message = error ?? (data === null ? waiting : data.ok ? null : errorText(data.error))
  return (
    <Dialog title={t('Where did this come from?')} placement="top" onClose={onClose}>
      <div className="dialog-body" aria-live="polite">
        {message === null ? null : <p>{message}</p>}
        <ul className="answers">
          {origins.slice(0, count).map((origin) => (
            <Origin
              key={origin.spans[0]?.from}
              origin={origin}
              quote={quote}
              nameOf={nameOf}
              onShow={onShow}
              isOnly={origins.length === 1}
            />
          ))}
        </ul>
        <ShowMore count={origins.length - count} onClick={() => setCount(count + originsPerPage)} />
      </div>
    </Dialog>
  )
}

function isPending({ kind, version, placed }: TextOrigin): boolean {
  return kind === 'pending' || version?.pending === true || placed?.pending === true
}

interface OriginProps extends Pick<OriginsProps, 'onShow'> {
  readonly quote: ReturnType<typeof plainQuotations>
  readonly origin: TextOrigin
  readonly nameOf: NameOf
  readonly isOnly: boolean
}

function Origin({ origin, quote, nameOf, isOnly, onShow }: OriginProps) {
  const { version, placed } = origin
  const quoted = quote(origin.spans)
  return (
    <li className="answer">
      <MarkedText text={quoted.text} spans={isOnly ? [] : quoted.spans} />
      <div className="answer-foot">
        <span>
          {originSentence(origin, nameOf)}
          {version?.pending ? (
            <>
              {' '}
              <span className="version-pending">{t('Not safe yet')}</span>
            </>
          ) : null}
        </span>
        {version === null ? null : (
          <Button onClick={() => onShow(version.rev)}>{t('Show version')}</Button>
        )}
      </div>
      {placed === null ? null : (
        <div className="answer-foot">
          <span>
            {t('Moved or added again on {device}, {time}', deviceAndTime(placed, nameOf))}
          </span>
          <Button onClick={() => onShow(placed.rev)}>{t('Show version')}</Button>
        </div>
      )}
    </li>
  )
}
