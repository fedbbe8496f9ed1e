import type { Page } from '@playwright/test'
import { devices, type State } from './state-actions.ts'
import { someNotes } from './support/sample-library.ts'
import { minutesAgo, type TestDevice } from './support/test-device.ts'

async function openActivity(page: Page): Promise<void> {
  await devices(page)
  await page.getByRole('button', { name: 'Activity' }).click()
  await page.getByRole('region', { name: 'Activity' }).waitFor()
}

async function fillLog(device: TestDevice): Promise<void> {
  const desktop = device.member('Desktop')
  const { activity } = device.api
  const at = async (minutes: number, happen: () => unknown) => {
    await activity.list()
    device.wallTime = minutesAgo(minutes)
    await happen()
    await activity.list()
  }
  const ids: string[] = []
  device.wallTime = minutesAgo(1_600)
  activity.erase()
  activity.follow(await device.api.member())
  await at(1_500, () => activity.record({ kind: 'backup-failed', reason: 'unavailable' }))
  await at(1_490, () => activity.record({ kind: 'backup-failed', reason: 'unavailable' }))
  await at(1_470, () => activity.record({ kind: 'backup' }))
  await at(50, async () => {
    ids.push(...(await desktop.addAll(someNotes.slice(0, 5))))
    await desktop.trash(ids[4] ?? '')
    await desktop.purge(ids[4] ?? '')
    await device.synced()
  })
  const notes = ids.slice(0, 1)
  await at(9, () => activity.record({ kind: 'merged', device: desktop.api.id, notes }))
  await at(8, () => activity.record({ kind: 'conflict', notes }))
  device.wallTime = null
}

export const activityStates: readonly State[] = [
  { name: 'activity-empty', isAlone: true, isEmpty: true, go: openActivity },
  {
    name: 'activity',
    isEmpty: true,
    set: fillLog,
    go: async (page) => {
      await openActivity(page)
      await page.getByRole('button', { name: /notes arrived from Desktop/ }).click()
    },
  },
]
