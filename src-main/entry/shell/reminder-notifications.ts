/** Reminders as the system's notifications. Not every Linux desktop draws their buttons, so a click on one asks what to do. */
import { type NativeImage, Notification, type NotificationConstructorOptions } from 'electron'
import { currentLocale, t, tIn } from '../../../src-shared/i18n/translate.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { ownName } from './own-collection.ts'
import type { Question } from './question.ts'

export type ReminderChoice = 'open' | 'done' | 'later'

type Ask = <Choice extends string>(
  question: Question<Choice>,
  signal: AbortSignal,
) => Promise<Choice>

export interface NotificationPorts {
  readonly platform: string
  readonly isPackaged: boolean
  /** For Linux; other systems show the app's own. */
  icon(): NativeImage
  /** A dialog takes the keyboard, so only a click may open one. */
  readonly ask: Ask
  readonly askInPage: Ask
}

interface Raised {
  /** Returns what withdraws it. `seen` is called when the user has answered or dismissed it. */
  show(seen: () => void): () => void
  withdraw(): void
  isSeen: boolean
}

/** How many tasks a summary names. */
const namedTasksMax = 3

export class ReminderNotifications {
  readonly #ports: NotificationPorts
  #withdrawSummary: () => void = () => undefined
  /** It also keeps the notifications alive: one that is collected as garbage reports no click. */
  readonly #raised = new Set<Raised>()
  /** What opens the lock window. Null: Quire is not locked. */
  #askToUnlock: (() => void) | null = null
  #withdrawHint: () => void = () => undefined

  constructor(ports: NotificationPorts) {
    this.#ports = ports
  }

  /** Returns what withdraws the notification and its question. */
  show(task: ListedTask, chosen: (choice: ReminderChoice) => void, isMissed = false): () => void {
    return this.#raise((seen) => this.#showTask(task, isMissed, chosen, seen))
  }

  showSummary(tasks: readonly ListedTask[], open: () => void, areMissed = false): void {
    const count = tasks.length
    const heading = areMissed
      ? t('{count, plural, one {# missed reminder} other {# missed reminders}}', { count })
      : t('{count, plural, one {# reminder} other {# reminders}}', { count })
    this.#withdrawSummary()
    this.#withdrawSummary = this.#raise((seen) => this.#showSummary(tasks, heading, open, seen))
  }

  /** While Quire is locked, one notification without any words stands for all reminders. They show after unlocking. */
  setLocked(askToUnlock: (() => void) | null): void {
    if ((askToUnlock === null) === (this.#askToUnlock === null)) return
    this.#askToUnlock = askToUnlock
    const unseen = [...this.#raised].filter(({ isSeen }) => !isSeen)
    for (const raised of this.#raised) raised.withdraw()
    this.#withdrawHint()
    if (askToUnlock === null) for (const raised of unseen) this.#present(raised)
    else if (unseen.length > 0) this.#showHint(askToUnlock)
  }

  #raise(show: Raised['show']): () => void {
    const raised: Raised = { show, withdraw: () => undefined, isSeen: false }
    this.#raised.add(raised)
    if (this.#askToUnlock === null) this.#present(raised)
    else this.#showHint(this.#askToUnlock)
    return () => {
      this.#raised.delete(raised)
      raised.withdraw()
      if ([...this.#raised].every(({ isSeen }) => isSeen)) this.#withdrawHint()
    }
  }

  #present(raised: Raised): void {
    let isWithdrawn = false
    const withdraw = raised.show(() => {
      raised.isSeen ||= !isWithdrawn
    })
    raised.withdraw = () => {
      if (isWithdrawn) return
      isWithdrawn = true
      withdraw()
    }
  }

  #showHint(askToUnlock: () => void): void {
    const title = [ownName(), t('A reminder is due')].filter(Boolean).join(' · ')
    const nothing = (): void => undefined
    this.#withdrawHint()
    const content = { title, body: t('Unlock Quire to see it.') }
    const notification = this.#notify(content, askToUnlock, nothing, nothing)
    this.#withdrawHint = () => {
      this.#withdrawHint = nothing
      notification?.close()
    }
  }

  #showTask(
    task: ListedTask,
    isMissed: boolean,
    chosen: (choice: ReminderChoice) => void,
    seen: () => void,
  ): () => void {
    const choices = [
      [t('Open'), 'open'],
      [tIn('task', 'Done'), 'done'],
      [tIn('task', 'Later'), 'later'],
    ] as const
    const time = isMissed ? t('Missed: {time}', { time: timeText(task) }) : timeText(task)
    const body = [ownName(), time, task.noteTitle].filter(Boolean).join(' · ')
    const withdrawn = new AbortController()
    const question: Question<ReminderChoice | 'close'> = {
      type: 'info',
      message: titleOf(task),
      detail: body,
      choices: [...choices, [t('Close'), 'close']],
      usual: 'open',
      cancel: 'close',
    }
    let isAsking = false
    const askWith = async (ask: Ask, detail: string): Promise<void> => {
      if (isAsking || withdrawn.signal.aborted) return
      isAsking = true
      const choice = await ask({ ...question, detail }, withdrawn.signal)
      isAsking = false
      seen()
      if (choice !== 'close') chosen(choice)
    }
    const actions = choices.map(([text]) => ({ type: 'button' as const, text }))
    const hint = this.#ports.platform === 'linux' ? `\n${t('Click for Open, Done or Later.')}` : ''
    const notification = this.#notify(
      { title: titleOf(task), body: body + hint, actions },
      () => askWith(this.#ports.ask, `${body}\n\n${t('“Later” reminds you again in an hour.')}`),
      () => askWith(this.#ports.askInPage, body),
      seen,
    )
    // Older versions of Electron give the index only as the second argument.
    notification?.on('action', ({ actionIndex }, index) => {
      const choice = choices[actionIndex ?? index]?.[1]
      if (choice !== undefined && !withdrawn.signal.aborted) chosen(choice)
    })
    return () => {
      withdrawn.abort()
      notification?.close()
    }
  }

  #showSummary(
    tasks: readonly ListedTask[],
    heading: string,
    open: () => void,
    seen: () => void,
  ): () => void {
    const title = [ownName(), heading].filter(Boolean).join(' · ')
    const named = tasks.slice(0, namedTasksMax).map(titleOf)
    const body = [...named, t('{count, number} more', { count: tasks.length - named.length })].join(
      '\n',
    )
    const withdrawn = new AbortController()
    const ask = async (): Promise<void> => {
      const question: Question<'open' | 'close'> = {
        type: 'info',
        message: title,
        detail: body,
        choices: [
          [t('Show tasks'), 'open'],
          [t('Close'), 'close'],
        ],
        usual: 'open',
        cancel: 'close',
      }
      if ((await this.#ports.askInPage(question, withdrawn.signal)) === 'open') open()
      seen()
    }
    const notification = this.#notify({ title, body }, open, ask, seen)
    return () => {
      withdrawn.abort()
      notification?.close()
    }
  }

  /** `instead` is called if the system shows no notification. */
  #notify(
    { body = '', ...content }: NotificationConstructorOptions,
    clicked: () => void,
    instead: () => void,
    seen: () => void,
  ): Notification | null {
    const { platform, isPackaged, icon } = this.#ports
    // On Windows even `isSupported` writes a Start menu entry for the executable, which from source is bare Electron.
    if ((platform === 'win32' && !isPackaged) || !Notification.isSupported()) {
      instead()
      return null
    }
    const own = platform === 'linux' ? { icon: icon(), body: withoutMarkup(body) } : { body }
    const notification = new Notification({ ...content, ...own, timeoutType: 'never' })
    notification.on('click', () => {
      // Some daemons leave it on the screen, and after this event Electron can no longer close it.
      notification.close()
      seen()
      clicked()
    })
    notification.on('close', () => seen())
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
