/** What a reminder offers on macOS and Windows, where the real app has not run. */
import type { EventEmitter } from 'node:events'
import { expect, test, vi } from 'vitest'
import { ReminderNotifications } from '../../../src-main/entry/shell/reminder-notifications.ts'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'

const system = vi.hoisted(() => ({
  isSupported: true,
  shown: [] as (EventEmitter & { options: Electron.NotificationConstructorOptions })[],
}))

vi.mock('electron', async () => {
  const { EventEmitter } = await import('node:events')
  class Notification extends EventEmitter {
    static isSupported = () => system.isSupported
    readonly options: object
    constructor(options: object) {
      super()
      this.options = options
    }
    close = vi.fn()
    show = () => system.shown.push(this)
  }
  return { Notification }
})

const task = { words: 'Call Mira', noteTitle: 'R&D', remindAt: '2021-05-01T09:30' } as ListedTask

function remind(platform: string) {
  const chosen: string[] = []
  const asked: string[][] = []
  const notifications = new ReminderNotifications({
    platform,
    icon: vi.fn(),
    ask: async ({ choices }) => {
      asked.push(choices.map(([label]) => label))
      return choices[1][1]
    },
  })
  notifications.show(task, (choice) => chosen.push(choice))
  return { chosen, asked, notification: system.shown.pop() }
}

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

test.each(['click', 'failed', 'unsupported'])(
  'after "%s" a question offers them',
  async (event) => {
    system.isSupported = event !== 'unsupported'
    const { chosen, asked, notification } = remind('darwin')
    notification?.emit(event)
    notification?.emit(event)
    await vi.waitFor(() => expect(chosen).toEqual(['done']))
    expect(asked).toEqual([['Open', 'Done', 'Later', 'Close']])
  },
)
