/** Connects the reminders' schedule with the device, the notifications and the windows. They run in the main process, so they need no window. */
import { app, nativeImage, powerMonitor } from 'electron'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type ListedTask, tasksLimitMax } from '../../../src-shared/ipc/daily.ts'
import { minutesAfter } from '../../../src-shared/time/local-time.ts'
import type { Device } from '../../app/device/open-device.ts'
import { systemClock } from '../../storage/host/system-clock.ts'
import { handlerIgnoringLock, handlers } from '../operations/window-handlers.ts'
import { notice, showQuestion } from './question.ts'
import { reminderFile } from './reminder-file.ts'
import type { ReminderNotices } from './reminder-notices.ts'
import { type ReminderChoice, ReminderNotifications } from './reminder-notifications.ts'
import { ReminderSchedule } from './reminder-schedule.ts'
import type { Windows } from './windows.ts'

export interface RemindersPorts {
  readonly device: Device
  readonly windows: Windows
  readonly notices: ReminderNotices
  /** The folder of Chromium's profile. */
  readonly profile: string
  readonly icon: string
  isOn(): boolean
}

export interface Reminders extends Pick<ReminderSchedule, 'stop' | 'hasUpcoming'> {
  setLocked(isLocked: boolean): void
}

const laterMinutes = 60
/** Some daemons show an icon as large as it is. */
const iconPixels = 64
/** The device takes reminders for one more window. */
const caller = 'reminders'

export function startReminders({
  device,
  windows,
  notices,
  profile,
  icon,
  isOn,
}: RemindersPorts): Reminders {
  const calls = handlers(device)
  const notifications = new ReminderNotifications({
    platform: process.platform,
    isPackaged: app.isPackaged,
    icon: () => nativeImage.createFromPath(icon).resize({ width: iconPixels }),
    // Without a parent, a question does not block the note that is being written.
    ask: (question, signal) => showQuestion(question, null, signal),
    askInPage: (question, signal) => notices.ask(question, signal),
  })
  const act = async (task: ListedTask, choice: ReminderChoice): Promise<void> => {
    const { noteId: id, key, offset } = task
    if (choice === 'open') {
      // The reminder before this one may just have added a line above it.
      const listed = (await list()).find((each) => each.noteId === id && each.key === key)
      return windows.showNote(id, listed?.offset ?? offset)
    }
    const written = await (choice === 'done'
      ? calls['tasks/tick']({ id, key, done: true }, caller)
      : calls['tasks/postpone']({ id, key, until: minutesAfter(new Date(), laterMinutes) }, caller))
    if (!written.ok) await reportUnchanged(written.error)
  }
  const reportUnchanged = (error: unknown) =>
    showQuestion(notice(t('Couldn’t change the task'), errorText(error)), windows.front)
  const showTasks = (): void => {
    if (windows.all.length > 0) windows.bringToFront()
    windows.run('go.tasks')
  }
  const request = {
    by: 'due',
    limit: tasksLimitMax,
    withoutArchived: true,
    remindsOnly: true,
    complete: true,
    dataNotes: true,
  }
  // A locked device still knows when a reminder is due.
  const listTasks = handlerIgnoringLock(device, 'tasks/list')
  const list = async () => (await listTasks(request, caller)).tasks
  const wasSetInTime = handlerIgnoringLock(device, 'tasks/set-in-time')
  const schedule = new ReminderSchedule({
    clock: { after: systemClock.after, wall: wallInPresentZone },
    stored: reminderFile(profile),
    isOn,
    list,
    // A history that cannot be read must not hold up any reminder.
    wasSetInTime: ({ noteId: id, remindAt }) =>
      wasSetInTime({ id, remindAt }, caller).catch(() => true),
    show: (latest, isMissed) =>
      notifications.show(
        latest(),
        (choice) => void act(latest(), choice).catch(reportUnchanged),
        isMissed,
      ),
    showSummary: (tasks, areMissed) => notifications.showSummary(tasks, showTasks, areMissed),
    failed: (error) => device.log.warn(`shell: reminders: ${String(error)}`),
  })
  device.subscribe(
    ({ name, event }) =>
      schedule.notesChanged(
        name === 'notes' ? [...event.changed.map(({ id }) => id), ...event.gone] : [],
      ),
    ['notes', 'device'],
  )
  powerMonitor.on('resume', () => schedule.woke())
  return {
    stop: () => schedule.stop(),
    hasUpcoming: () => schedule.hasUpcoming(),
    setLocked: (isLocked) =>
      notifications.setLocked(isLocked ? () => windows.bringToFront() : null),
  }
}

/** Node keeps the zone in which it started, and asks the system again only when `TZ` is set or deleted. */
function wallInPresentZone(): string {
  if (process.env.TZ === undefined) delete process.env.TZ
  return systemClock.wall()
}
