/** Words that a search finds in PDFs, and PDFs that it cannot search. */
import { pdfOf, samplePdf } from '../support/sample-pdfs.ts'
import { command, fill, type State } from './state-actions.ts'
import type { TestDevice } from './support/test-device.ts'

export async function addPdfs(device: TestDevice): Promise<void> {
  await device.attach('lease.pdf', samplePdf('chromium'))
  await device.attach(
    'Rules of the house, as agreed in May.pdf',
    pdfOf(['No pets.', 'A deposit for each key.']),
  )
  await device.attach('receipt.pdf', pdfOf(['Received: the deposit for the bicycle.']))
  for (const name of ['encrypted', 'scanned', 'damaged'] as const)
    await device.attach(`${name}.pdf`, samplePdf(name))
  await device.addAll([
    { body: 'Bank\nPay the deposit by Friday. [[lease.pdf]]', age: 1 },
    { body: 'The flat\nSigned in May. [[lease.pdf]]', age: 2 },
    { body: 'Moving in\n[[Rules of the house, as agreed in May.pdf]] [[lease.pdf]]', age: 3 },
  ])
  await (await device.api.member()).pdfs.forSearch(60_000)
}

async function set(device: TestDevice): Promise<void> {
  await fill(device)
  await addPdfs(device)
}

export const pdfSearchStates: readonly State[] = [
  {
    name: 'pdfs-found',
    set,
    pane: 'list',
    go: async (page) => {
      await page.getByLabel('Search all notes').fill('deposit')
      await page.getByText('PDFs not used in any note').waitFor()
    },
  },
  {
    name: 'pdfs-of-a-note',
    set,
    pane: 'list',
    go: async (page) => {
      await page.getByLabel('Search all notes').fill('deposit')
      await page.locator('.file-hit-more').click()
      await page.getByRole('menuitem').first().waitFor()
    },
  },
  {
    name: 'pdfs-nothing-found',
    set,
    pane: 'list',
    go: async (page) => {
      await page.getByLabel('Search all notes').fill('zebra')
      await page.getByText('Show in Attachments').waitFor()
    },
  },
  {
    name: 'pdfs-not-searchable',
    set,
    go: async (page) => {
      await command(page, 'show attachments')
      await page.getByText('It needs a password').waitFor()
    },
  },
]
