import { t } from '../../src-shared/i18n/translate.ts'
import { escapeBidi } from './number-format.ts'
import { createService } from './service.ts'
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
  /** Shows the error message, if there is one. Returns whether there was none. */
  report(error: string | null): boolean
  clear(): void
}

export function createNotices(): Notices {
  const store = createStore<Notice | null>(null)
  let last = 0
  const notify: Notices['notify'] = (text, action = null) => {
    last += 1
    store.set({ id: last, text: escapeBidi(text), action })
  }
  return {
    get: store.get,
    subscribe: store.subscribe,
    clear: () => store.set(null),
    notify,
    report: (error) => {
      if (error !== null) notify(error)
      return error === null
    },
  }
}

export const [useNotices, provideNotices] = createService<Notices>()
