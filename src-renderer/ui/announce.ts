import type { NoteId } from '../../src-shared/basics/ids.ts'
import { Lock } from '../../src-shared/basics/lock.ts'
import { type ManualSection, remedyOfError } from '../../src-shared/i18n/manual-sections.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { escapeBidi } from './bidi.ts'
import { createService } from './service.ts'
import { createStore, type Readable } from './store.ts'

/** A short message at the bottom of the window, also announced to screen readers. It has at most one action. */
interface Notice {
  readonly id: number
  readonly text: string
  /** The section of the manual that explains its error. */
  readonly remedy: ManualSection | null
  readonly action: NoticeAction | null
  /** The one note that it is about, whose name stands above the text. */
  readonly subject: NoteId | null
}

export interface NoticeAction {
  readonly label: string
  readonly run: () => void
  /** Makes the action a step of the undo stack. */
  readonly undo?: Undo
  /** Follows “Undone:” instead of the notice's text. */
  readonly undone?: string | undefined
}

/** Takes an action back. May resolve to a message that says why it could not, or not entirely. */
export type Undo = (() => Promise<string | null>) | (() => void)

export function undoAction(undo: Undo, undone?: string): NoticeAction {
  return { label: t('Undo'), run: undo, undo, undone }
}

/** Older steps can no longer be undone. */
export const undoStepsMax = 50

export interface Notices extends Readable<Notice | null> {
  /** `about`: the notes that it is about. A single one is named; several are for the text to count. */
  notify(text: string, action?: Notice['action'], about?: readonly NoteId[]): void
  /** Shows the error message, if there is one. Returns whether there was none. */
  report(error: string | null, about?: readonly NoteId[]): boolean
  clear(): void
  /** Takes back the latest step, or that of the notice `id`, whether or not its notice still shows, and says so. */
  undo(id?: number): Promise<void>
  /** The id of the notice that announced the step that `undo` would take back; 0: none. */
  nextUndo(): number
}

interface Step {
  readonly id: number
  readonly text: string
  readonly undo: Undo
  readonly about: readonly NoteId[]
}

export function createNotices(): Notices {
  const store = createStore<Notice | null>(null)
  let last = 0
  let steps: Step[] = []
  /** Steps are undone in turn, because each builds on the state that the one before leaves. */
  const lock = new Lock()
  const notify: Notices['notify'] = (text, action = null, about = []) => {
    last += 1
    if (action?.undo) {
      const step = { id: last, text: action.undone ?? text, undo: action.undo, about }
      steps = [...steps, step].slice(-undoStepsMax)
    }
    const subject = about.length === 1 ? (about[0] ?? null) : null
    store.set({ id: last, text: escapeBidi(text), remedy: remedyOfError(text), action, subject })
  }
  const undo = async (id = steps.at(-1)?.id): Promise<void> => {
    const step = steps.find((each) => each.id === id)
    steps = steps.filter((each) => each !== step)
    store.set(null)
    const text = await lock.run(async () => {
      if (step === undefined) return t('Nothing to undo.')
      return (await step.undo()) ?? t('Undone: {action}', { action: step.text })
    })
    // An action taken meanwhile keeps its own notice.
    if (!store.get()?.action) notify(text, null, step?.about)
  }
  return {
    get: store.get,
    subscribe: store.subscribe,
    clear: () => store.set(null),
    notify,
    report: (error, about) => {
      if (error !== null) notify(error, null, about)
      return error === null
    },
    undo,
    nextUndo: () => steps.at(-1)?.id ?? 0,
  }
}

export const [useNotices, provideNotices] = createService<Notices>()
