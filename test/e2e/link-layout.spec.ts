import { expect } from '@playwright/test'
import { press, runCommand, test } from './support/open-note.ts'

test('the notice of a rename is a sentence, and covers neither Backlinks nor its button', async ({
  page,
  device,
  note,
}) => {
  await device.add({ body: 'Index\n[[Plan]]', age: 5 })
  await note.open('Plan\nRoof')
  await press(page, 'ControlOrMeta+Home', 'End', 's', 'ArrowDown')
  const notice = page.locator('.notice')
  await expect(notice).toHaveText(/^Renamed to “Plans”\. Updated links in 1 note\./)
  const expectAbove = async (selector: string): Promise<void> => {
    const below = await page.locator(selector).boundingBox()
    const { y, height } = await notice.boundingBox()
    expect(y + height).toBeLessThanOrEqual(below.y)
  }
  await expectAbove('.note-footer')
  await page.locator('.backlinks-toggle').first().click()
  await expect(page.locator('.backlinks')).toContainText('Index')
  await runCommand(page, 'Pin note')
  await expect(notice).toContainText('Pinned')
  await expectAbove('.backlinks')
})

test('a link suggestion cuts its notebook, not its title', async ({ page, device, note }) => {
  const title = 'Minutes of the yearly meeting'
  await device.add({
    title,
    body: '',
    notebook: 'Clubs and societies/'.repeat(8).concat('2026'),
    age: 5,
  })
  await note.open('Plan\n')
  await press(page, 'ControlOrMeta+End')
  await page.keyboard.type('[[Min')
  const cutOff = await page.locator('.cm-completionLabel', { hasText: title }).evaluate((label) => {
    const words = document.createRange()
    words.selectNodeContents(label)
    return words.getBoundingClientRect().width - label.getBoundingClientRect().width
  })
  expect(cutOff).toBeCloseTo(0, 1)
})
