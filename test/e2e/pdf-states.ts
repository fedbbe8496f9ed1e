import type { Page } from '@playwright/test'
import { samplePdf } from '../support/sample-pdfs.ts'
import { command, fill, openNote, type State } from './state-actions.ts'
import { manualPdf } from './support/handmade-pdfs.ts'
import type { TestDevice } from './support/test-device.ts'

const noteWith = (body: string) => async (device: TestDevice) => {
  await fill(device)
  await device.attach('lease.pdf', samplePdf('chromium'))
  await device.attach('kettle.pdf', manualPdf())
  await device.attach('payslip.pdf', samplePdf('encrypted'))
  await device.attach('torn.pdf', samplePdf('damaged'))
  await device.add({ title: 'Papers', body })
}

async function openTab(page: Page): Promise<void> {
  await openNote(page, 'Papers')
  await page.getByRole('button', { name: /^Open .*pdf$/ }).click()
  await page.locator('.textLayer').first().waitFor()
}

export const pdfStates: readonly State[] = [
  {
    name: 'pdf-find',
    set: noteWith('[[lease.pdf#page=2]]'),
    go: async (page) => {
      await openTab(page)
      await page.getByRole('button', { name: 'Find', exact: true }).click()
      await page.getByLabel('Find in this PDF').fill('the')
      await page.locator('.highlight.selected').waitFor()
    },
  },
  {
    name: 'pdf-outline',
    set: noteWith('[[kettle.pdf]]'),
    go: async (page) => {
      await openTab(page)
      await page.getByRole('button', { name: 'Outline', exact: true }).click()
      await page.getByRole('button', { name: 'Sections of Use' }).click()
    },
  },
  {
    name: 'pdf-deleted',
    set: noteWith('[[lease.pdf]]'),
    go: async (page) => {
      await command(page, 'Show attachments')
      const tile = page.locator('.file-tile', { hasText: 'lease.pdf' })
      await tile.hover()
      await tile.getByRole('button', { name: 'Delete' }).click()
      await page.getByText(/^Deleted\s*\d*$/).click()
      await page.getByRole('button', { name: 'Open lease.pdf' }).click()
      await page.locator('.textLayer').first().waitFor()
    },
  },
  {
    name: 'pdf-embeds',
    set: noteWith(
      'Signed in May: [[lease.pdf#page=4]]\n\n![[lease.pdf#page=4&height=200]]\n![[payslip.pdf#height=160]]\n![[torn.pdf#height=120]]\n',
    ),
    go: async (page) => {
      await openNote(page, 'Papers')
      await page.locator('.textLayer').first().waitFor()
      await page.getByLabel('Password').waitFor()
    },
  },
]
