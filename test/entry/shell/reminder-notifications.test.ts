/** What a reminder offers on macOS and Windows, where the real app has not run. */
import type { EventEmitter } from 'node:events'
import { beforeEach, expect, test, vi } from 'vitest'
import { ReminderNotices, shownNoticesMax } from '../../../src-main/entry/shell/reminder-notices.ts'
import { ReminderNotifications } from '../../../src-main/entry/shell/reminder-notifications.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'

const system = vi.hoisted(() => ({
  isSupported: vi.fn(() => true),
  dock: { bounce: vi.fn(() => 7), cancelBounce: vi.fn() },
  shown: [] as (EventEmitter & { options: Electron.NotificationConstructorOptions })[],
}))

vi.mock('electron', async () => {
  const { EventEmitter } = await import('node:events')
  class Notification extends EventEmitter {
    static isSupported = system.isSupported
    readonly options: object
    constructor(options: object) {
      super()
      this.options = options
    }
    close = vi.fn()
    show = () => system.shown.push(this)
  }
  return { Notification, app: { dock: system.dock } }
})

const task = { words: 'Call Mira', noteTitle: 'R&D', remindAt: '2021-05-01T09:30' } as ListedTask

beforeEach(() => void vi.resetAllMocks())

function remind(platform: string, isPackaged = true) {
  const send = vi.fn()
  const showBalloon = vi.fn()
  const notices = new ReminderNotices({ windows: () => [{ webContents: { send } }], showBalloon })
  const inPage = () => send.mock.lastCall?.[1] ?? []
  const chosen: string[] = []
  const asked: string[][] = []
  const notifications = new ReminderNotifications({
    platform,
    isPackaged,
    askInPage: (question, signal) => notices.ask(question, signal),
    icon: vi.fn(),
    ask: async ({ choices }) => {
      asked.push(choices.map(([label]) => label))
      return choices[1][1]
    },
  })
  const withdraw = notifications.show(task, (choice) => chosen.push(choice))
  return {
    chosen,
    asked,
    notifications,
    notices,
    inPage,
    showBalloon,
    withdraw,
    notification: system.shown.pop(),
  }
}

test('a missed reminder says so', () => {
  const { notifications } = remind('darwin')
  notifications.show(task, vi.fn(), true)
  expect(system.shown.pop()?.options.body).toBe('Missed: 1 May 2021 09:30 · R&D')
  notifications.showSummary([task, task, task, task], vi.fn(), true)
  expect(system.shown.pop()?.options.title).toBe('4 missed reminders')
})

test.each(['darwin', 'win32'])('on %s the notification has the three buttons', (platform) => {
  const { chosen, notification } = remind(platform)
  expect(notification?.options).toMatchObject({
    title: 'Call Mira',
    body: '1 May 2021 09:30 · R&D',
    actions: [{ text: 'Open' }, { text: 'Done' }, { text: 'Later' }],
  })
  notification?.emit('action', {}, 0)
  notification?.emit('action', { actionIndex: 1 })
  notification?.emit('action', { actionIndex: 2 }, 2)
  expect(chosen).toEqual(['open', 'done', 'later'])
})

test('on Linux it has them too, and says that a click offers the same', () => {
  const { chosen, notification } = remind('linux')
  expect(notification?.options).toMatchObject({
    body: expect.stringContaining('Click for Open, Done or Later.'),
    actions: [{ text: 'Open' }, { text: 'Done' }, { text: 'Later' }],
  })
  notification?.emit('action', { actionIndex: 1 })
  expect(chosen).toEqual(['done'])
})

test('after a click a question offers them', async () => {
  const { chosen, asked, notification } = remind('darwin')
  notification?.emit('click')
  notification?.emit('click')
  await vi.waitFor(() => expect(chosen).toEqual(['done']))
  expect(asked).toEqual([['Open', 'Done', 'Later', 'Close']])
})

test.each(['failed', 'unsupported'])(
  'after "%s" the page offers them, and no dialog opens',
  async (event) => {
    system.isSupported.mockReturnValue(event !== 'unsupported')
    const { chosen, asked, notification, notices, inPage } = remind('darwin')
    notification?.emit(event)
    notification?.emit(event)
    expect(inPage()).toMatchObject([{ message: 'Call Mira', buttons: ['Open', 'Done', 'Later'] }])
    expect(system.dock.bounce).toHaveBeenCalledOnce()
    notices.answer(inPage()[0].id, 1)
    await vi.waitFor(() => expect(chosen).toEqual(['done']))
    expect([asked, inPage()]).toEqual([[], []])
    expect(system.dock.cancelBounce).toHaveBeenCalledWith(7)
  },
)

test('from source, Windows gets a balloon and is never asked for notifications', () => {
  const { notification, showBalloon, inPage, withdraw } = remind('win32', false)
  expect(system.isSupported).not.toHaveBeenCalled()
  expect(notification).toBeUndefined()
  expect(showBalloon).toHaveBeenCalledWith('Call Mira', inPage()[0].detail)
  withdraw()
  expect(inPage()).toEqual([])
})

test('a summary in the page replaces the last one, and opens no dialog', async () => {
  const { notifications, notices, inPage, asked } = remind('darwin')
  system.isSupported.mockReturnValue(false)
  const open = vi.fn()
  for (const count of [4, 5]) notifications.showSummary(Array(count).fill(task), open)
  expect(inPage()).toMatchObject([{ message: '5 reminders', buttons: ['Show tasks'] }])
  notices.answer(inPage()[0].id, 0)
  await vi.waitFor(() => expect(open).toHaveBeenCalledOnce())
  expect(asked).toEqual([])
})

test('one reminder more than the page shows returns when another is dismissed', () => {
  const { notifications, notices, inPage } = remind('win32', false)
  const [oldest] = inPage()
  for (let count = 0; count < shownNoticesMax; count++) notifications.show(task, vi.fn())
  expect(inPage()).toHaveLength(shownNoticesMax)
  expect(inPage()).not.toContain(oldest)
  notices.answer(inPage()[0].id, null)
  expect(inPage()).toContain(oldest)
})

test('locking takes reminders back and says only that one is due, and unlocking shows those that were not dismissed', () => {
  const { notifications, notification, chosen } = remind('darwin')
  notifications.show({ ...task, words: 'Dismissed' }, vi.fn())
  system.shown.pop().emit('close')
  system.shown.length = 0
  const askToUnlock = vi.fn()
  const shown = () => system.shown.map(({ options }) => [options.title, options.body])
  const hint = ['A reminder is due', 'Unlock Quire to see it.']
  notifications.setLocked(askToUnlock)
  expect(notification.close).toHaveBeenCalled()
  notification.emit('close')
  notification.emit('action', { actionIndex: 1 })
  expect(chosen).toEqual([])
  notifications.showSummary(Array(4).fill(task), vi.fn())
  expect(shown()).toEqual([hint, hint])
  expect(system.shown[0].close).toHaveBeenCalled()
  system.shown[1].emit('click')
  expect(askToUnlock).toHaveBeenCalledOnce()

  system.shown.length = 0
  notifications.setLocked(null)
  expect(shown().map(([title]) => title)).toEqual(['Call Mira', '4 reminders'])
})
