import { useEffect, useId, useRef, useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { useNameOf } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { Badge, isWaitingLong, useBadgeRules, useNotSaved } from '../../notes/badge.tsx'
import { useClosedByBack } from '../../ui/overlays.ts'
import { richText } from '../../ui/rich-text.tsx'
import { useStore } from '../../ui/store.ts'
import { exactTime, relativeTimePhrase, useNow } from '../../ui/time.ts'
import { isTouch } from '../../ui/touch.ts'
import { usePane } from '../../workspace/workspace.ts'
import { useWholeNote } from './use-note.ts'
import './saved-button.css'

/** The open note's badge. A click or the Save shortcut opens its explanation. */
export function SavedButton({ id }: { readonly id: NoteId }) {
  const note = useWholeNote(id)
  return note === undefined ? null : <BadgeWithCard note={note} />
}

function BadgeWithCard({ note: summary }: { readonly note: NoteSummary }) {
  const [rules, note] = useBadgeRules(summary)
  const keys = useCommands().keysOf('note.saved')
  const { request, editor } = usePane()
  const isRequested = useStore(request) === 'note.saved'
  const now = useNow()
  const nameOf = useNameOf()
  const notSaved = useNotSaved(note.id)
  const card = useRef<HTMLDivElement>(null)
  const [isOpen, setOpen] = useState(false)
  useClosedByBack(() => card.current?.hidePopover(), isOpen)
  const id = useId()
  const label = t('Show sync status')
  useEffect(() => {
    if (isRequested && card.current?.matches(':popover-open') === false) card.current.showPopover()
  }, [isRequested])
  return (
    <div className="saved">
      <button
        type="button"
        className="saved-button"
        popoverTarget={id}
        title={keys === null ? label : `${label}  ${keys}`}
      >
        <span role="status" aria-live="polite">
          <Badge note={note} now={now} full />
        </span>
      </button>
      <div aria-live="polite">
        <div
          ref={card}
          id={id}
          popover="auto"
          className="saved-card"
          onBeforeToggle={({ currentTarget }) => placeBelowButton(currentTarget)}
          onToggle={(event) => {
            setOpen(event.newState === 'open')
            if (event.newState === 'open') return
            request.set(null)
            if (document.activeElement === document.body && !isTouch()) editor.get()?.focus()
          }}
        >
          <Badge note={note} now={now} />
          <p>{notSaved?.reason ?? rules.sentence(note.durability, nameOf)}</p>
          <Waiting note={note} now={now} />
          <p className="saved-when">
            {richText('Last edited: {time}', {
              time: <time dateTime={note.updatedAt}>{exactTime(note.updatedAt)}</time>,
            })}
          </p>
        </div>
      </div>
    </div>
  )
}

/** Safari before 26 has no anchor positioning. */
function placeBelowButton(card: HTMLElement): void {
  const button = card.closest('.saved')?.querySelector('button')?.getBoundingClientRect()
  if (button === undefined) return
  card.style.setProperty('--button-bottom', `${button.bottom}px`)
  card.style.setProperty('--button-right', `${innerWidth - button.right}px`)
}

function Waiting({ note, now }: { readonly note: NoteSummary; readonly now: number }) {
  if (note.pending === 0 || note.durability.carriedBy !== undefined) return null
  const count = note.pending
  return (
    <p>
      {isWaitingLong(note, now)
        ? t(
            '{count, plural, one {# edit is} other {# edits are}} waiting to sync. The latest was made {time}.',
            { count, time: relativeTimePhrase(note.updatedAt, now) },
          )
        : t('{count, plural, one {# edit is} other {# edits are}} waiting to sync.', { count })}
    </p>
  )
}
