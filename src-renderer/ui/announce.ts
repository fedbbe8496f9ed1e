import { t } from '../../src-shared/i18n/translate.ts'
import { escapeBidi } from './number-format.ts'
import { createStore, type Readable } from './store.ts'

/** A short message at the bottom of the window, also announced to screen readers. It has at most one action. */
export interface Notice {
  readonly id: number
  readonly text: string
  readonly action: NoticeAction | null
}

export interface NoticeAction {
  readonly label: string
  readonly run: () => void
  /** The Undo shortcut runs it too. */
  readonly isUndo?: true
}

export function undoAction(run: () => void): NoticeAction {
  return { label: t('Undo'), run, isUndo: true }
}

export interface Notices extends Readable<Notice | null> {
  notify(text: string, action?: Notice['action']): void
  clear(): void
}

export function createNotices(): Notices {
  const store = createStore<Notice | null>(null)
  let last = 0
  return {
    get: store.get,
    subscribe: store.subscribe,
    clear: () => store.set(null),
    notify: (text, action = null) => {
      last += 1
      store.set({ id: last, text: escapeBidi(text), action })
    },
  }
}
