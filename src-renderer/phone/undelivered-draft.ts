import { t } from '../../src-shared/i18n/translate.ts'
import { undeliveredText } from '../app/undelivered-keys.tsx'
import { holdsText, undelivered } from '../ui/held-keys/held-keys.ts'
import type { Services } from '../workspace/services.ts'

const key = 'undelivered'

/** A phone ends a hidden page without asking. Text that is held or offered then is kept as a draft, which the next page offers [V36]. */
export function keepUndelivered({ drafts, editRecovery }: Services): void {
  const store = (): void => {
    const text = undeliveredText()
    // Keys that have reached their note leave the draft.
    editRecovery.now()
    if (text === '') drafts.discard(key)
    else drafts.type(key, { note: null, field: { kind: 'other', label: t('Typed text') } }, text)
    void drafts.flush()
  }
  /** A moment later, when keys that were given up are on offer. */
  const follow = (): void => {
    if (drafts.get().has(key)) queueMicrotask(store)
  }
  document.addEventListener('visibilitychange', store)
  addEventListener('pagehide', store)
  holdsText.subscribe(follow)
  undelivered.subscribe(follow)
}
