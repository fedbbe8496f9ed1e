/** Decides when a task reminds. It compares times as the wall clock shows them, so a change of zone or of the clocks loses and repeats none. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'
import { addDays, localMinuteOf } from '../../../src-shared/time/local-time.ts'

export interface ReminderState {
  /** Earlier reminders are over, as YYYY-MM-DDTHH:mm. Null: Quire has never looked for any. */
  readonly since: string | null
  /** The recent reminders that were shown or passed over, each as its time and its note. */
  readonly shown: readonly string[]
  /** From this time on, `shown` is complete. Absent: from `since` on. */
  readonly listedSince?: string | undefined
}

export interface SchedulePorts {
  readonly clock: Pick<Clock, 'wall' | 'after'>
  readonly stored: { get(): ReminderState; change(state: ReminderState): void }
  /** While reminders are off, their times pass as if they had been shown. */
  isOn(): boolean
  /** The open tasks that have a reminder. */
  list(): Promise<readonly ListedTask[]>
  /** Whether the reminder was written before its time, on whichever device. */
  wasSetInTime(task: ListedTask): Promise<boolean>
  /** Returns what takes the reminder away again. `latest` gives the task with its present place in the note. */
  show(latest: () => ListedTask, isMissed: boolean): () => void
  showSummary(tasks: readonly ListedTask[], areMissed: boolean): void
  failed(error: unknown): void
}

/** More reminders than this at one time become one summary. */
export const separateRemindersMax = 3
/** Any task that arrives late still reminds for this many minutes of running. A reminder that is later is called missed. */
export const lateMinutesMax = 10
/** One that was set in time, and syncs late, is shown for this many days. */
export const missedDaysMax = 30
/** After a start, a sleep or an edit, other devices get this long to say that a task is done. */
export const settleMs = 3_000
/** Time zones differ by less, so a reminder that is further away cannot come again on a journey. */
const rememberedDays = 2
const minuteMs = 60_000

interface Raised {
  task: ListedTask
  withdraw(): void
}

export class ReminderSchedule {
  readonly #ports: SchedulePorts
  /** The time at each of the last minutes in which Quire ran. */
  #minutes: readonly string[]
  #shown: ReadonlySet<string>
  #listedSince: string
  #tasks: readonly ListedTask[] = []
  #isOutdated = true
  readonly #raised = new Set<Raised>()
  readonly #lock = new Lock()
  #cancelTick: () => void = () => undefined
  #cancelSettling: () => void = () => undefined
  #isStopped = false

  constructor(ports: SchedulePorts) {
    this.#ports = ports
    const { since, shown, listedSince } = ports.stored.get()
    this.#minutes = [since ?? this.#now()]
    this.#shown = new Set(shown)
    this.#listedSince = listedSince ?? this.#since
    this.woke()
  }

  /** Timers may have stood still, and the clock may have been set. */
  woke(): void {
    this.#tickAfter(settleMs)
  }

  /** Only a reminder on the screen needs a look before the next minute. */
  notesChanged(ids: readonly NoteId[]): void {
    this.#isOutdated = true
    if (![...this.#raised].some(({ task }) => ids.includes(task.noteId))) return
    this.#cancelSettling()
    this.#cancelSettling = this.#ports.clock.after(settleMs, () => void this.#check())
  }

  async hasUpcoming(): Promise<boolean> {
    await this.#check()
    const now = this.#now()
    return this.#ports.isOn() && this.#tasks.some((task) => timeOf(task) > now)
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelTick()
    this.#cancelSettling()
    this.#save()
  }

  #now(): string {
    return localMinuteOf(new Date(this.#ports.clock.wall()))
  }

  get #since(): string {
    return this.#minutes.reduce((a, b) => (a < b ? a : b))
  }

  #tickAfter(ms: number): void {
    this.#cancelTick()
    if (this.#isStopped) return
    const { clock } = this.#ports
    this.#cancelTick = clock.after(ms, () => {
      this.#tickAfter(minuteMs - (Date.parse(clock.wall()) % minuteMs))
      void this.#check()
    })
  }

  #check(): Promise<void> {
    return this.#lock.run(() => this.#checkOnce()).catch(this.#ports.failed)
  }

  async #checkOnce(): Promise<void> {
    if (this.#isOutdated && !this.#isStopped) await this.#load()
    const now = this.#now()
    const since = this.#since
    const missedSince = addDays(now.slice(0, 10), -missedDaysMax) + now.slice(10)
    if (missedSince > this.#listedSince) this.#listedSince = missedSince
    if (since < this.#listedSince) this.#listedSince = since
    const recent = this.#tasks.filter(
      (task) => timeOf(task) >= this.#listedSince && timeOf(task) <= now,
    )
    // If a note gets one more reminder for a minute, the new one is not known, so all of them show.
    const unseen = [...Map.groupBy(recent, idOf).values()].filter((group) =>
      idsOf(group).some((id) => !this.#shown.has(id)),
    )
    const passed = unseen.flat()
    const due: ListedTask[] = []
    for (const task of passed) {
      if (this.#isStopped) return
      if (timeOf(task) >= since || (await this.#ports.wasSetInTime(task))) due.push(task)
    }
    if (this.#isStopped) return
    if (now !== this.#minutes.at(-1))
      this.#minutes = [...this.#minutes, now].slice(-lateMinutesMax - 1)
    const first = addDays(this.#listedSince.slice(0, 10), -rememberedDays)
    const end = addDays(now.slice(0, 10), rememberedDays + 1)
    this.#shown = new Set(
      [...this.#shown, ...unseen.flatMap(idsOf)].filter((id) => id > first && id < end),
    )
    const isOtherHour = this.#ports.stored.get().since?.slice(0, 13) !== this.#since.slice(0, 13)
    if (passed.length > 0 || isOtherHour) this.#save()
    if (!this.#ports.isOn()) return
    const inTime = localMinuteOf(
      new Date(Date.parse(this.#ports.clock.wall()) - lateMinutesMax * minuteMs),
    )
    const isMissed = (task: ListedTask): boolean => timeOf(task) < inTime
    if (due.length > separateRemindersMax) this.#ports.showSummary(due, due.every(isMissed))
    else for (const task of due) this.#raise(task, isMissed(task))
  }

  async #load(): Promise<void> {
    this.#isOutdated = false
    try {
      this.#tasks = await this.#ports.list()
    } catch (error) {
      this.#isOutdated = true
      throw error
    }
    for (const raised of this.#raised) {
      const { noteId, key } = raised.task
      const task = this.#tasks.find((each) => each.noteId === noteId && each.key === key)
      if (task !== undefined) raised.task = task
      else {
        this.#raised.delete(raised)
        raised.withdraw()
      }
    }
  }

  #raise(task: ListedTask, isMissed: boolean): void {
    const raised: Raised = { task, withdraw: () => undefined }
    raised.withdraw = this.#ports.show(() => raised.task, isMissed)
    this.#raised.add(raised)
  }

  #save(): void {
    this.#ports.stored.change({
      since: this.#since,
      shown: [...this.#shown],
      listedSince: this.#listedSince,
    })
  }
}

function timeOf({ remindAt }: ListedTask): string {
  return remindAt ?? ''
}

/** For the reminders of one note and one minute. */
function idsOf(tasks: readonly ListedTask[]): string[] {
  return tasks.map((task, at) => (at === 0 ? idOf(task) : `${idOf(task)} ${at}`))
}

/** Without the task's words, so that rewording it does not remind again. */
function idOf(task: ListedTask): string {
  return `${timeOf(task)} ${task.noteId}`
}
