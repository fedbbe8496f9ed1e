import { flushSync } from 'react-dom'
import { t } from '../../src-shared/i18n/translate.ts'
import { copyText } from '../bridge/clipboard.ts'
import type { UnconfirmedEdits } from '../session/unconfirmed.ts'
import { heldText, holdsText, undelivered } from '../ui/held-keys/held-keys.ts'
import { OfferDialog, type OfferedText, OfferNotice } from '../ui/offer.tsx'
import { until, useStore } from '../ui/store.ts'
import { useLayout } from '../workspace/layout-store.ts'
import { useRouter } from '../workspace/router.ts'

/** All that is offered or held. */
export function undeliveredText(): string {
  const offered = undelivered.get()?.text ?? ''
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
    flush: () => until(holdsText, () => !holdsText.get()),
    subscribe: holdsText.subscribe,
  })
}

/** Offers typed text that reached no target in a dialog, which also takes the rest of the sentence. */
export function UndeliveredKeys() {
  const offer = useStore(undelivered)
  const layout = useLayout()
  const router = useRouter()
  if (!offer?.isInterrupted) return null
  const { text } = offer
  const offered: OfferedText = {
    id: 'undelivered',
    origin: null,
    text,
    error: null,
    savesAsNewNote: true,
    takesKeys: true,
    revise: (revised) => undelivered.set({ text: revised, isInterrupted: true }),
    save: async () => {
      flushSync(discard)
      layout.showNotes('main')
      router.newNote(text)
      return null
    },
    copy: () => copyText(text).then(discard),
    discard,
  }
  return (
    <OfferDialog
      title={t('Typed text')}
      explanation={t('What you typed wasn’t written anywhere.')}
      texts={[offered]}
      onClose={() => undelivered.set({ text, isInterrupted: false })}
    />
  )
}

/** The offer while its dialog is closed. */
export function UndeliveredNotice() {
  const offer = useStore(undelivered)
  if (offer === null || offer.isInterrupted) return null
  return (
    <OfferNotice
      summary={t('What you typed wasn’t written anywhere.')}
      onShow={() => undelivered.set({ ...offer, isInterrupted: true })}
      onDiscard={discard}
    />
  )
}

function discard(): void {
  undelivered.set(null)
}
