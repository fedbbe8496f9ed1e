import { X } from 'lucide-react'
import { createRef } from 'react'
import { flushSync } from 'react-dom'
import { t } from '../../src-shared/i18n/translate.ts'
import { copyText } from '../bridge/clipboard.ts'
import type { UnconfirmedEdits } from '../session/unconfirmed.ts'
import { useNotices } from '../ui/announce.ts'
import { Button, IconButton } from '../ui/button.tsx'
import { Dialog, DialogActions, first } from '../ui/dialog.tsx'
import { heldText, holdsText, undelivered } from '../ui/held-keys/held-keys.ts'
import { useStore, when } from '../ui/store.ts'
import { useLayout } from '../workspace/layout-store.ts'
import { useRouter } from '../workspace/router.ts'
import './undelivered-keys.css'

/** Of the offer's dialog, in which the user may type on. */
const field = createRef<HTMLTextAreaElement>()

/** All that is offered or held. */
export function undeliveredText(): string {
  const offer = undelivered.get()
  const offered = offer === null ? '' : (field.current?.value ?? offer.text)
  return [offered, heldText()].filter((text) => text.trim() !== '').join('\n')
}

/** Closing the window would drop text that is held or offered, so it asks first. */
export function guardUndelivered(unconfirmed: UnconfirmedEdits): void {
  const isUnsaved = (): boolean => undelivered.get() !== null
  unconfirmed.addFile({
    isUnsaved,
    problem: () => (isUnsaved() ? t('What you typed wasn’t written anywhere.') : null),
    flush: () => Promise.resolve(),
    subscribe: undelivered.subscribe,
  })
  unconfirmed.addFile({
    isTyping: true,
    isUnsaved: holdsText.get,
    problem: () => null,
    flush: () => new Promise((resolve) => when(holdsText, () => !holdsText.get(), resolve)),
    subscribe: holdsText.subscribe,
  })
}

/** Offers typed text that reached no target in a dialog, which also takes the rest of the sentence. */
export function UndeliveredKeys() {
  const offer = useStore(undelivered)
  return offer?.isInterrupted ? <OfferDialog key={offer.text} text={offer.text} /> : null
}

/** The offer while its dialog is closed. It holds the only copy of the text, so neither time nor another notice removes it. */
export function UndeliveredNotice() {
  const offer = useStore(undelivered)
  if (offer === null || offer.isInterrupted) return null
  return (
    <div className="notice">
      <span className="notice-text">{t('What you typed wasn’t written anywhere.')}</span>
      <Button variant="quiet" onClick={() => undelivered.set({ ...offer, isInterrupted: true })}>
        {t('Show')}
      </Button>
      <IconButton label={t('Discard')} onClick={() => undelivered.set(null)}>
        <X size={15} aria-hidden />
      </IconButton>
    </div>
  )
}

function OfferDialog({ text }: { readonly text: string }) {
  const notices = useNotices()
  const layout = useLayout()
  const router = useRouter()
  const currentText = (): string => field.current?.value ?? text
  const save = (): void => {
    const body = currentText()
    flushSync(() => undelivered.set(null))
    layout.showNotes('main')
    router.newNote(body)
  }
  const copy = (): void =>
    void copyText(currentText()).then(
      () => undelivered.set(null),
      () => notices.notify(t('Couldn’t copy')),
    )
  return (
    <Dialog
      title={t('Typed text')}
      onClose={() => undelivered.set({ text: currentText(), isInterrupted: false })}
    >
      <div className="dialog-body">
        <p>{t('What you typed wasn’t written anywhere.')}</p>
        <textarea
          ref={field}
          className="undelivered-text"
          aria-label={t('Typed text')}
          rows={5}
          defaultValue={text}
          {...first}
          onFocus={({ target }) => target.setSelectionRange(target.textLength, target.textLength)}
        />
      </div>
      <DialogActions>
        <Button onClick={() => undelivered.set(null)}>{t('Discard')}</Button>
        <Button onClick={copy}>{t('Copy')}</Button>
        <Button variant="main" onClick={save}>
          {t('Save as a new note')}
        </Button>
      </DialogActions>
    </Dialog>
  )
}
