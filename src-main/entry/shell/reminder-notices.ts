/** Reminders for which the system shows no notification. A dialog or a new window would take the keyboard, so they wait in the pages. */
import { app, type BrowserWindow } from 'electron'
import type { ReminderNotice } from '../../../src-shared/ipc/desktop.ts'
import { channels } from './channels.ts'
import type { Question } from './question.ts'

export interface NoticePorts {
  windows(): readonly BrowserWindow[]
  showBalloon(title: string, content: string): void
}

interface Waiting {
  readonly notice: ReminderNotice
  settle(button: number | null): void
}

/** Older ones appear as these are answered. */
export const shownNoticesMax = 3

export class ReminderNotices {
  readonly #ports: NoticePorts
  readonly #waiting = new Map<number, Waiting>()
  #lastId = 0

  constructor(ports: NoticePorts) {
    this.#ports = ports
  }

  /** Dismissing the notice, or aborting, gives the `cancel` choice. */
  ask<Choice extends string>(question: Question<Choice>, signal: AbortSignal): Promise<Choice> {
    const { message, detail, cancel } = question
    if (signal.aborted) return Promise.resolve(cancel)
    const choices = question.choices.filter(([, choice]) => choice !== cancel)
    const id = ++this.#lastId
    signal.addEventListener('abort', () => this.answer(id, null))
    this.#ports.showBalloon(message, detail)
    const endAttention = this.#requestAttention()
    return new Promise((resolve) => {
      this.#waiting.set(id, {
        notice: { id, message, detail, buttons: choices.map(([label]) => label) },
        settle: (button) => {
          endAttention()
          resolve(button === null ? cancel : (choices[button]?.[1] ?? cancel))
        },
      })
      this.publish()
    })
  }

  answer(id: number, button: number | null): void {
    const waiting = this.#waiting.get(id)
    this.#waiting.delete(id)
    waiting?.settle(button)
    this.publish()
  }

  /** Also call this when a page has loaded. */
  publish(): void {
    if (this.#lastId === 0) return
    const notices = [...this.#waiting.values()].slice(-shownNoticesMax).map(({ notice }) => notice)
    for (const { webContents } of this.#ports.windows())
      webContents.send(channels.reminders, notices)
  }

  /** In the Dock or the taskbar, until the user turns to Quire or the returned function is called. */
  #requestAttention(): () => void {
    const { dock } = app
    if (dock !== undefined) {
      const request = dock.bounce('critical')
      return () => dock.cancelBounce(request)
    }
    const windows = this.#ports.windows()
    if (!windows.some((window) => window.isFocused())) windows.at(-1)?.flashFrame(true)
    return () => {
      if (this.#waiting.size > 0) return
      for (const window of this.#ports.windows()) window.flashFrame(false)
    }
  }
}
