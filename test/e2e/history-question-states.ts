import type { Page } from '@playwright/test'
import { command, fill, openNote, type State } from './state-actions.ts'
import { addHistory, holdHistory, shoppingHistory } from './support/sample-history.ts'
import type { TestDevice } from './support/test-device.ts'

async function withDeletions(device: TestDevice): Promise<void> {
  await fill(device)
  const recipe = '# Recipes to try\n\nSoup first.\n'
  const rye =
    'Rye bread needs a sour starter and a whole day of patience; Anna says to wrap it in a cloth and not to cut it before the next morning.'
  const id = await addHistory(device, [
    { age: 9000, by: 'ThinkPad', text: `${recipe}\n${rye}\n` },
    { age: 4000, by: 'Desktop', text: recipe },
  ])
  await device.trash(id)
  await addHistory(device, shoppingHistory)
}

async function findDeleted(page: Page): Promise<void> {
  await openNote(page, 'Saturday')
  await command(page, 'Find deleted')
  await page.getByLabel('Words that you remember').fill('rye')
  await page.keyboard.press('Enter')
}

export const historyQuestionStates: readonly State[] = [
  {
    name: 'text-origins',
    set: withDeletions,
    go: async (page) => {
      await openNote(page, 'Saturday')
      await page.locator('.cm-line', { hasText: 'candles' }).click()
      await page.keyboard.press('ControlOrMeta+a')
      await page.keyboard.press('ControlOrMeta+Shift+Y')
      await page.getByText('Added on Desktop').waitFor()
    },
  },
  {
    name: 'deleted-text',
    set: withDeletions,
    go: async (page) => {
      await findDeleted(page)
      await page.getByText('Deleted from 2 notes').waitFor()
    },
  },
  {
    name: 'deleted-text-searching',
    set: (device) => withDeletions(device).then(() => holdHistory(device)),
    go: async (page) => {
      await findDeleted(page)
      await page.getByRole('progressbar').waitFor()
    },
  },
]
