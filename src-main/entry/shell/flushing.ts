import type { BrowserWindow, WebContents } from 'electron'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Unconfirmed } from '../../../src-shared/ipc/desktop.ts'
import { channels } from './channels.ts'
import type { Question } from './question.ts'

/** A page normally replies within a second. After this timeout it counts as hung, and its edits as unsaved. */
const responseMsMax = 5_000

/** The pause between requests while the user is asked about unsaved edits. */
export const recheckMs = 1_000

const describeStuckWindow = (): Unconfirmed => ({
  notes: 1,
  why: t('The window isn’t responding.'),
})

/** Asks pages to flush their edits before they close, and collects what is still not durable. */
export class Flushing {
  readonly #waiting = new Map<number, (unconfirmed: Unconfirmed) => void>()
  /** A reply does not name its request, so the next request waits for this one. */
  #recheck: Promise<Unconfirmed> | null = null
  /** Called when a page replies after its timeout. */
  onLateReply: () => void = () => undefined

  async of(windows: readonly BrowserWindow[]): Promise<Unconfirmed> {
    if (this.#recheck !== null) await this.#recheck
    const responses = await Promise.all(
      windows.map(({ webContents }) => this.#request(webContents)),
    )
    const left = responses.filter((response) => response !== null)
    const notes = left.reduce((sum, response) => sum + response.notes, 0)
    return left[0] === undefined ? null : { notes, why: left[0].why }
  }

  /** Asks the pages again until nothing is unsaved, or until the returned function is called. */
  whenSaved(windows: readonly BrowserWindow[], onSaved: () => void): () => void {
    let isStopped = false
    const check = async (): Promise<void> => {
      this.#recheck = this.of(windows.filter((window) => !window.isDestroyed()))
      const left = await this.#recheck
      this.#recheck = null
      if (isStopped) return
      if (left === null) onSaved()
      else timer = setTimeout(check, recheckMs)
    }
    let timer = setTimeout(check, recheckMs)
    return () => {
      isStopped = true
      clearTimeout(timer)
    }
  }

  left(contentsId: number, unconfirmed: Unconfirmed): void {
    const waiting = this.#waiting.get(contentsId)
    if (waiting === undefined) this.onLateReply()
    else waiting(unconfirmed)
  }

  #request(contents: WebContents): Promise<Unconfirmed> {
    const isEmpty = contents.isDestroyed() || contents.isCrashed() || contents.isLoadingMainFrame()
    if (isEmpty) return Promise.resolve(null)
    return new Promise((resolve) => {
      // Locking and quitting may both be asking.
      const earlier = this.#waiting.get(contents.id)
      const timer = setTimeout(() => this.left(contents.id, describeStuckWindow()), responseMsMax)
      this.#waiting.set(contents.id, (unconfirmed) => {
        clearTimeout(timer)
        this.#waiting.delete(contents.id)
        earlier?.(unconfirmed)
        resolve(unconfirmed)
      })
      contents.send(channels.leaving)
    })
  }
}

/** Validates a page's reply. Anything other than null counts as unsaved edits. */
export function parseUnconfirmed(value: unknown): Unconfirmed {
  if (value === null) return null
  const { notes, why } = Object(value) as Record<string, unknown>
  if (typeof notes !== 'number' || typeof why !== 'string') return describeStuckWindow()
  return { notes, why: why.slice(0, 500) }
}

/** Asked before closing a window would lose unsaved edits. */
export function lossQuestion({
  notes,
  why,
}: NonNullable<Unconfirmed>): Question<'wait' | 'lose' | 'stay'> {
  return {
    type: 'warning',
    message: t('{count, plural, one {A note isn’t saved yet} other {# notes aren’t saved yet}}', {
      count: notes,
    }),
    detail: `${why}\n\n${t('If you close now, your latest changes will be lost. Wait until they are saved, or cancel and copy them somewhere else.')}`,
    choices: [
      [t('Wait'), 'wait'],
      [t('Discard changes'), 'lose'],
      [t('Cancel'), 'stay'],
    ],
    usual: 'wait',
    cancel: 'stay',
  }
}
