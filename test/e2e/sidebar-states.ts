import { command, fill, type State } from './state-actions.ts'
import { addFiles } from './support/sample-files.ts'
import { manyNotebooks } from './support/sample-library.ts'

export const sidebarStates: readonly State[] = [
  {
    name: 'sidebar-full',
    set: (device) => device.addAll(manyNotebooks),
    pane: 'sidebar',
  },
  {
    name: 'sidebar-unfolded',
    set: (device) => device.addAll(manyNotebooks),
    pane: 'sidebar',
    go: async (page) => {
      await page.getByRole('button', { name: 'Device list' }).click()
      await page.getByRole('button', { name: 'Notebooks' }).click()
    },
  },
  {
    name: 'attachments',
    set: async (device) => {
      await fill(device)
      await addFiles(device)
    },
    go: async (page) => {
      await command(page, 'show attachments')
      await page.getByRole('button', { name: 'Open coast.svg' }).focus()
    },
  },
  {
    name: 'attachments-empty',
    set: fill,
    go: async (page) => {
      await command(page, 'show attachments')
      await page.getByText('No attachments yet').waitFor()
    },
  },
]
