/** The list's groups, thumbnails, compact rows, menus and archive. */
import { value } from '../app/support/devices.ts'
import { upload, zipOf } from '../features/import/exports.ts'
import { command, fill, openNote, reveal, type State } from './state-actions.ts'
import { sampleVault } from './support/sample-vault.ts'
import type { TestDevice } from './support/test-device.ts'

const day = 24 * 60
const coast = `<svg xmlns="http://www.w3.org/2000/svg" width="300" height="200">
<path fill="#9cd" d="M0 0h300v200H0z"/><circle fill="#fd6" cx="190" cy="60" r="28"/><path fill="#368" d="M0 130q80-40 150 0t150 0v70H0z"/></svg>`

async function fillVaried(device: TestDevice): Promise<void> {
  await fill(device)
  await device.attach('coast.svg', coast)
  await device.addAll([
    {
      body: 'A walk along the coast, from the harbor\n![](coast.svg)\nWind from the west all day.',
      age: 1,
    },
    { title: 'Dune', body: '---\nauthor: "[[Frank Herbert]]"\nrating: 7\n---\n', age: 2 },
    { body: 'The tax return\nSent in May.', archived: true, age: 400 * day },
  ])
}

export const listStates: readonly State[] = [
  {
    name: 'vault',
    set: async (device) => {
      value(await upload(device.api, 'Vault.zip', zipOf(sampleVault)))
      await device.synced()
    },
    go: (page) => openNote(page, 'Why walking helps me think'),
    pane: 'main',
  },
  {
    name: 'list-menu',
    set: fillVaried,
    pane: 'list',
    go: async (page) => {
      await page.locator('.note-row-thumbnail').waitFor()
      await page.getByRole('option').nth(4).click({ button: 'right' })
      await page.getByRole('menu').waitFor()
    },
  },
  {
    name: 'list-compact',
    set: async (device) => {
      await fillVaried(device)
      await device.member('Desktop').stop()
      await device.add({ body: 'Written while Desktop was off' })
    },
    pane: 'list',
    go: async (page) => {
      await command(page, 'Toggle compact rows')
      await reveal(page, 'list')
      await page.getByRole('button', { name: 'Sort' }).click()
      await page.getByRole('menu').waitFor()
    },
  },
  {
    name: 'list-archived',
    set: fillVaried,
    pane: 'list',
    go: async (page) => {
      await page.getByLabel('Search all notes').fill('the')
      await page.locator('.note-row-archived').waitFor()
    },
  },
]
