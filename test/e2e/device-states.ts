import { devices, fill, type State } from './state-actions.ts'
import { groups } from './support/worlds.ts'

/** The screen of devices, and what is done there. */
export const deviceStates: readonly State[] = [
  { name: 'devices', set: fill, go: devices },
  {
    name: 'devices-alone',
    group: groups.alone,
    set: (main) => {
      fill(main)
      main.state.nearby = [
        { ref: 'a', name: 'Desktop', address: '127.0.0.1:47111', state: 'waiting' },
        { ref: 'b', name: 'Kitchen tablet', address: '127.0.0.1:47112', state: 'other' },
      ]
    },
    go: async (page) => {
      await devices(page)
      await page.getByText('Showing a code ·').waitFor()
    },
  },
  { name: 'devices-four', group: groups.fourDevices, set: fill, go: devices },
  { name: 'devices-five', group: groups.fiveDevices, set: fill, go: devices },
  { name: 'devices-no-majority', group: groups.noMajority, set: fill, go: devices },
  {
    name: 'devices-code-shown',
    group: groups.alone,
    set: fill,
    go: async (page) => {
      await devices(page)
      await page.getByRole('button', { name: 'Show a code', exact: true }).click()
      await page.getByText('left ·').waitFor()
    },
  },
  {
    name: 'devices-code-typed',
    set: (main) => {
      fill(main)
      main.state.nearby = [
        { ref: 'a', name: 'Pi in the cupboard', address: '127.0.0.1:47111', state: 'waiting' },
      ]
    },
    go: async (page) => {
      await devices(page)
      await page.getByRole('button', { name: 'Add…' }).click()
      await page.getByLabel('Pairing code').fill('4819')
    },
  },
  {
    name: 'devices-wrong-code',
    set: (main) => {
      fill(main)
      main.state.nearby = [
        { ref: 'a', name: 'Pi in the cupboard', address: '127.0.0.1:47111', state: 'waiting' },
      ]
      main.answers['devices/add'] = async () => ({
        ok: false,
        error: {
          kind: 'wrong-code',
          message: 'Wrong code. 2 attempts left.',
        },
      })
    },
    go: async (page) => {
      await devices(page)
      await page.getByRole('button', { name: 'Add…' }).click()
      await page.getByLabel('Pairing code').fill('481905')
      await page.keyboard.press('Enter')
      await page.getByText('2 attempts left').waitFor()
    },
  },
  {
    name: 'devices-has-notes',
    set: (main) => {
      fill(main)
      main.state.nearby = [
        { ref: 'a', name: 'Pi in the cupboard', address: '127.0.0.1:47111', state: 'waiting' },
      ]
      main.answers['devices/add'] = async () => ({
        ok: false,
        error: { kind: 'newcomer-has-notes', message: 'It has notes.' },
      })
    },
    go: async (page) => {
      await devices(page)
      await page.getByRole('button', { name: 'Add…' }).click()
      await page.getByLabel('Pairing code').fill('481906')
      await page.keyboard.press('Enter')
      await page.getByRole('button', { name: 'Add and merge notes' }).waitFor()
    },
  },
  {
    name: 'devices-joining',
    group: groups.alone,
    set: (main) => {
      main.notes.add({ body: 'First thoughts' })
    },
    go: async (page, main) => {
      await devices(page)
      await page.getByRole('button', { name: 'Show a code', exact: true }).click()
      main.setPairing({
        state: 'joining',
        code: null,
        expiresAt: null,
        detail: 'Desktop is adding this device.',
        progress: { unit: 'bytes', done: 12_300_000, total: 23_000_000 },
      })
      await page.getByText('12.3 of 23.0 MB').scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'devices-joined',
    set: (main) => {
      fill(main)
      main.setPairing({ state: 'joined', detail: 'This device is in a group with Desktop now.' })
    },
    go: devices,
  },
  {
    name: 'devices-catching-up',
    set: (main) => {
      fill(main)
      main.state.nearby = [
        { ref: 'a', name: 'Pi in the cupboard', address: '127.0.0.1:47111', state: 'waiting' },
      ]
    },
    go: async (page, main) => {
      await devices(page)
      await page.getByRole('button', { name: 'Add…' }).click()
      await page.getByLabel('Pairing code').fill('481906')
      main.setStatus(groups.catchingUp)
      await page.keyboard.press('Enter')
      await page.getByText('You can keep writing').waitFor()
    },
  },
  {
    name: 'devices-done',
    set: (main) => {
      fill(main)
      main.state.nearby = [
        { ref: 'a', name: 'Pi in the cupboard', address: '127.0.0.1:47111', state: 'waiting' },
      ]
    },
    go: async (page, main) => {
      await devices(page)
      await page.getByRole('button', { name: 'Add…' }).click()
      await page.getByLabel('Pairing code').fill('481906')
      main.setStatus({
        ...groups.catchingUp,
        members: groups.catchingUp.members.map((member) => ({
          ...member,
          role: 'voter',
          holds: 1_204,
        })),
        sentence: 'All notes are on all 3 devices.',
      })
      await page.keyboard.press('Enter')
      await page.getByText('was added').first().waitFor()
    },
  },
  {
    name: 'devices-remove',
    set: (main) => {
      fill(main)
      main.consequences = {
        allowed: true,
        lines: [
          'ThinkPad will stop syncing with all your devices. To use it again, add it with a new code.',
          'Notes already on it are not erased.',
        ],
      }
    },
    go: async (page) => {
      await devices(page)
      await page.getByRole('button', { name: 'Remove ThinkPad…' }).click()
      await page.getByText('will stop syncing').waitFor()
    },
  },
  {
    name: 'devices-rename',
    set: fill,
    go: async (page) => {
      await devices(page)
      await page.getByRole('button', { name: 'Rename Desktop' }).click()
    },
  },
  {
    name: 'devices-removed',
    group: groups.removed,
    set: (main) => {
      fill(main)
      const updatedAt = new Date().toISOString()
      main.unsent = [
        { id: 'a', title: 'Sourdough, the version that works', pending: 1, updatedAt },
        { id: 'b', title: 'Saturday', pending: 1, updatedAt },
      ]
    },
    go: async (page) => {
      await devices(page)
      await page.getByText('Unsynced edits', { exact: true }).waitFor()
    },
  },
  {
    name: 'devices-erase',
    group: groups.removed,
    set: (main) => {
      fill(main)
      main.destructiveAction = {
        allowed: true,
        confirm: 'Laptop',
        lines: [
          'All notes, version history, keys and recovery copies on this device will be deleted. This can’t be undone.',
          '2 unsynced edits will be lost.',
          'Your other devices keep their notes. You can add this device again later.',
        ],
      }
    },
    go: async (page) => {
      await devices(page)
      await page.getByRole('button', { name: 'Delete notes…' }).click()
      await page.getByText('2 unsynced edits').waitFor()
    },
  },
  {
    name: 'devices-recover',
    group: groups.noMajority,
    set: (main) => {
      fill(main)
      main.destructiveAction = {
        allowed: true,
        confirm: 'Laptop',
        lines: [
          'This device starts a new group with all its notes, without Desktop and ThinkPad.',
          '3 unsynced edits on this device will be kept.',
          'Edits that never synced to this device will be missing until you add the other devices again. Edits that were only on a lost device can’t be recovered.',
          'If your other devices may come back online, wait for them instead.',
          'A copy of the current data is saved on this device first.',
        ],
      }
    },
    go: async (page) => {
      await devices(page)
      await page.getByText('Advanced').click()
      await page.getByRole('button', { name: 'Recover with this copy…' }).click()
      await page.getByLabel('To confirm, type').fill('Lap')
    },
  },
  {
    name: 'devices-follow',
    group: groups.noMajority,
    set: fill,
    go: async (page, main) => {
      await devices(page)
      await page.getByText('Advanced').click()
      await page.getByRole('button', { name: 'Show a code', exact: true }).click()
      main.setPairing({
        detail:
          'If you use this code, this device leaves its group with Desktop and ThinkPad and brings its notes to the new one.',
      })
      await page.getByText('Hide code').scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'devices-advanced',
    group: groups.noMajority,
    set: fill,
    go: async (page) => {
      await devices(page)
      await page.getByText('Advanced').click()
      await page.getByRole('button', { name: 'Show a code', exact: true }).scrollIntoViewIfNeeded()
    },
  },
  {
    name: 'devices-checkup',
    set: (main) => {
      fill(main)
      main.report = {
        at: new Date().toISOString(),
        findings: [
          {
            what: 'Incoming connections',
            state: 'good',
            detail: 'Listening on port 47110.',
          },
          {
            what: 'Device discovery',
            state: 'warn',
            detail:
              'No other devices found. Guest networks and some routers block discovery; enter the address instead.',
          },
          {
            what: 'Connection to ThinkPad',
            state: 'bad',
            detail: '192.168.1.31:47110: No response. It is offline or behind a firewall.',
          },
        ],
      }
    },
    go: async (page) => {
      await devices(page)
      await page.getByRole('button', { name: 'Check connection' }).click()
      await page.getByText('No response.').scrollIntoViewIfNeeded()
    },
  },
]
