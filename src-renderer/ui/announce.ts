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
  /** Makes the action a step of the undo stack. */
  readonly undo?: Undo
}

/** Takes an action back. May resolve to a message that says why it could not, or not entirely. */
export type Undo = (() => Promise<string | null>) | (() => void)

export function undoAction(undo: Undo): NoticeAction {
  return { label: t('Undo'), run: undo, undo }
}

/** Older steps can no longer be undone. */
export const undoStepsMax = 50

export interface Notices extends Readable<Notice | null> {
  notify(text: string, action?: Notice['action']): void
  /** Shows the error message, if there is one. Returns whether there was none. */
  report(error: string | null): boolean
  clear(): void
  /** Takes back the latest step, whether or not its notice still shows, and says so. */
  undo(): Promise<void>
  /** The id of the notice that announced the step that `undo` would take back; 0: none. */
  nextUndo(): number
  /** Whether the notice offers an Undo or reports one, or one is running. */
  isAboutUndo(): boolean
}

export function createNotices(): Notices {
  const store = createStore<Notice | null>(null)
  let last = 0
  let steps: { readonly id: number; readonly text: string; readonly undo: Undo }[] = []
  /** Steps are undone in turn, because each builds on the state that the one before leaves. */
  let queue: Promise<unknown> = Promise.resolve()
  let running = 0
  let lastReport = 0
  const notify: Notices['notify'] = (text, action = null) => {
    last += 1
    if (action?.undo) steps = [...steps, { id: last, text, undo: action.undo }].slice(-undoStepsMax)
    store.set({ id: last, text: escapeBidi(text), action })
  }
  const undo = async (): Promise<void> => {
    const step = steps.pop()
    store.set(null)
    running += 1
    const outcome = queue.then(async () => {
      if (step === undefined) return t('Nothing to undo.')
      return (await step.undo()) ?? t('Undone: {action}', { action: step.text })
    })
    queue = Promise.allSettled([outcome])
    try {
      const text = await outcome
      // An action taken meanwhile keeps its own notice.
      if (store.get()?.action) return
      notify(text)
      lastReport = last
    } finally {
      running -= 1
    }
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
    undo,
    nextUndo: () => steps.at(-1)?.id ?? 0,
    isAboutUndo: () =>
      running > 0 || store.get()?.id === lastReport || store.get()?.action?.undo !== undefined,
  }
}

export const [useNotices, provideNotices] = createService<Notices>()
