/** Reminders as the system's notifications. Linux gives Electron no buttons, so a click on one asks what to do. */
import { type NativeImage, Notification, type NotificationConstructorOptions } from 'electron'
import { currentLocale, t, tIn } from '../../../src-shared/i18n/translate.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import type { Question } from './question.ts'

export type ReminderChoice = 'open' | 'done' | 'later'

export interface NotificationPorts {
  readonly platform: string
  /** For Linux; other systems show the app's own. */
  icon(): NativeImage
  ask<Choice extends string>(question: Question<Choice>, signal?: AbortSignal): Promise<Choice>
}

/** How many tasks a summary names. */
const namedTasksMax = 3

export class ReminderNotifications {
  readonly #ports: NotificationPorts
  /** A notification that is collected as garbage reports no click. */
  #summary: Notification | null = null

  constructor(ports: NotificationPorts) {
    this.#ports = ports
  }

  /** Returns what withdraws the notification and its question, and keeps them alive until then. */
  show(task: ListedTask, chosen: (choice: ReminderChoice) => void): () => void {
    const choices = [
      [t('Open'), 'open'],
      [tIn('task', 'Done'), 'done'],
      [tIn('task', 'Later'), 'later'],
    ] as const
    const body = [timeText(task), task.noteTitle].filter(Boolean).join(' · ')
    const withdrawn = new AbortController()
    let isAsking = false
    const ask = async (): Promise<void> => {
      if (isAsking || withdrawn.signal.aborted) return
      isAsking = true
      const question: Question<ReminderChoice | 'close'> = {
        type: 'info',
        message: titleOf(task),
        detail: `${body}\n\n${t('“Later” reminds you again in an hour.')}`,
        choices: [...choices, [t('Close'), 'close']],
        usual: 'open',
        cancel: 'close',
      }
      const choice = await this.#ports.ask(question, withdrawn.signal)
      isAsking = false
      if (choice !== 'close') chosen(choice)
    }
    const actions = choices.map(([text]) => ({ type: 'button' as const, text }))
    const hint = this.#ports.platform === 'linux' ? `\n${t('Click for Open, Done or Later.')}` : ''
    const notification = this.#notify(
      { title: titleOf(task), body: body + hint, actions },
      ask,
      ask,
    )
    // Older versions of Electron give the index only as the second argument.
    notification?.on('action', ({ actionIndex }, index) => {
      const choice = choices[actionIndex ?? index]?.[1]
      if (choice !== undefined) chosen(choice)
    })
    return () => {
      withdrawn.abort()
      notification?.close()
    }
  }

  showSummary(tasks: readonly ListedTask[], open: () => void): void {
    const title = t('{count, plural, one {# reminder} other {# reminders}}', {
      count: tasks.length,
    })
    const named = tasks.slice(0, namedTasksMax).map(titleOf)
    const body = [...named, t('{count, number} more', { count: tasks.length - named.length })].join(
      '\n',
    )
    const ask = async (): Promise<void> => {
      const choice = await this.#ports.ask({
        type: 'info',
        message: title,
        detail: body,
        choices: [
          [t('Show tasks'), 'open'],
          [t('Close'), 'close'],
        ],
        usual: 'open',
        cancel: 'close',
      })
      if (choice === 'open') open()
    }
    this.#summary?.close()
    this.#summary = this.#notify({ title, body }, open, ask)
  }

  /** `instead` is called if the system shows no notification. */
  #notify(
    { body = '', ...content }: NotificationConstructorOptions,
    clicked: () => void,
    instead: () => void,
  ): Notification | null {
    if (!Notification.isSupported()) {
      instead()
      return null
    }
    const { platform, icon } = this.#ports
    const own = platform === 'linux' ? { icon: icon(), body: withoutMarkup(body) } : { body }
    const notification = new Notification({ ...content, ...own, timeoutType: 'never' })
    notification.on('click', () => {
      // Some daemons leave it on the screen, and after this event Electron can no longer close it.
      notification.close()
      clicked()
    })
    notification.on('failed', () => instead())
    notification.show()
    return notification
  }
}

/** With the day, if the reminder is not today's. */
function timeText({ remindAt }: ListedTask): string {
  const [day, time = ''] = (remindAt ?? '').split('T')
  if (day === localTimeOf(new Date()).date) return time
  const locale = currentLocale() === 'en' ? 'en-GB' : currentLocale()
  const format = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeZone: 'UTC' })
  return `${format.format(new Date(`${day}T00:00Z`))} ${time}`
}

/** Linux's notification daemons read the body as markup. */
function withoutMarkup(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
}

/** What follows a `🔁` and is no rule may be part of the task's words. */
function titleOf({ text, words, ruleUnderstood }: ListedTask): string {
  return ruleUnderstood === false ? text : words
}
