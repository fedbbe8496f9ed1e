import { t } from '../../../src-shared/i18n/translate.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { useDialogs } from '../../ui/dialogs.tsx'
import { useSelected, useStore } from '../../ui/store.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import type { FilePick } from './pick.ts'
import { leftOverText, namesOf } from './pick-text.ts'
import type { Picks } from './picks.ts'

/** Below the list: how far the picked files are, and which have not made it. */
export function PickNotices({ picks }: { readonly picks: Picks }) {
  const all = useStore(picks)
  const running = all.filter((pick) => pick.isRunning && pick.waiting.length > 0)
  const left = running.reduce((sum, { waiting }) => sum + waiting.length, 0)
  const total = running.reduce((sum, { stored }) => sum + stored.total, 0)
  const label = t('Adding {count, plural, one {# file} other {# files}}…', { count: left })
  return (
    <>
      {left === 0 ? null : (
        <div className="phone-advice phone-picked">
          <p role="status">{label}</p>
          <progress aria-label={label} value={total - left} max={total} />
        </div>
      )}
      {all.map((pick) =>
        pick.isRunning ? null : (
          <LeftOver key={pick.stored.id} pick={pick} retry={() => picks.retry(pick)} />
        ),
      )}
    </>
  )
}

function LeftOver({ pick, retry }: { readonly pick: FilePick; readonly retry: () => void }) {
  const { lost, waiting, stored } = pick
  const title = useSelected(useNoteStore(), ({ byId }) => byId.get(stored.note)?.title)
  const dialogs = useDialogs()
  // A photo that was taken from the picker has no other copy.
  const askToDiscard = (): void =>
    dialogs.open((props) => (
      <Confirm
        {...props}
        title={t('Discard these files?')}
        confirmLabel={t('Discard')}
        destroys
        onConfirm={() => void pick.forget(waiting)}
      >
        <p>{namesOf(waiting)}</p>
      </Confirm>
    ))
  return (
    <div className="phone-advice phone-picked">
      <p role="alert">
        <strong>
          {title === undefined
            ? t('For a new note')
            : t('For “{title}”', { title: displayTitle(title) })}
        </strong>{' '}
        {leftOverText(pick)}
      </p>
      {waiting.length === 0 ? (
        <Button onClick={() => void pick.forget(lost)}>{t('OK')}</Button>
      ) : (
        <>
          <Button onClick={retry}>{t('Try again')}</Button>
          <Button variant="quiet" onClick={askToDiscard}>
            {t('Discard')}
          </Button>
        </>
      )}
    </div>
  )
}
