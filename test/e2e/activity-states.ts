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

/** An assistant changes four notes. A person then edits three of them, one in the assistant's own words. */
export async function addAssistantChanges(device: TestDevice, client = 'Claude Desktop') {
  const api = device.assistant(client)
  const [packing, cake] = await device.addAll([
    { body: 'Packing list\n\ntent\nstove' },
    { body: 'Plum cake\n\nBake for 40 minutes.' },
  ])
  await api.call('POST /v1/notes/{id}/append', { id: packing }, { text: 'lantern' })
  await api.call('PATCH /v1/notes/{id}', { id: packing }, { notebook: 'Trips' })
  await api.call('PUT /v1/notes/{id}', { id: cake }, { body: 'Plum cake\n\nBake for 55 minutes.' })
  const { id: summary } = await api.call('POST /v1/notes', {}, { body: 'Summary\n\nTwo notes.' })
  const { id: ideas } = await api.call('POST /v1/notes', {}, { body: 'Ideas\n\nA picnic.' })
  const replace = async (id: string, old: string, text: string): Promise<void> => {
    const from = (await device.text(id)).indexOf(old)
    await device.changeElsewhere(id, from, from + old.length, text)
  }
  await replace(packing, 'tent', 'big tent')
  await replace(cake, '55', '62')
  await replace(ideas, 'picnic', 'long walk')
  return { api, packing, cake, summary, ideas }
}

async function openReview(page: Page): Promise<void> {
  await openActivity(page)
  await page.locator('.activity-review').click()
  await page.locator('.version-text').waitFor()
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
  {
    name: 'assistant-changes',
    isAlone: true,
    isEmpty: true,
    set: addAssistantChanges,
    go: openReview,
  },
  {
    name: 'assistant-undone',
    isAlone: true,
    isEmpty: true,
    set: async (device) => {
      await addAssistantChanges(device)
      await device.call('assistants/undo', { connection: 'latest' })
    },
    go: async (page) => {
      await openReview(page)
      await page.getByRole('option', { name: /Conflict/ }).click()
      await page.locator('.version-text', { hasText: '62' }).waitFor()
    },
  },
]
