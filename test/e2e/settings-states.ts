import type { Page } from '@playwright/test'
import { command, fill, type State } from './state-actions.ts'

/** By position, so that it works in every language. */
const pages = [
  'appearance',
  'editor',
  'language',
  'shortcuts',
  'backups',
  'mirror',
  'encryption',
  'assistants',
] as const

export async function openSettings(page: Page, name: (typeof pages)[number]): Promise<void> {
  await page.keyboard.press('ControlOrMeta+,')
  await page.getByRole('dialog').getByRole('tab').nth(pages.indexOf(name)).click()
}

export const backup = {
  folder: '/media/ann/USB/Quire',
  lastFolder: null,
  isRunning: false,
  verifiedAt: new Date().toISOString(),
  error: null,
  isOverdue: false,
  isEncrypted: false,
  opensWith: [],
  warning: null,
}

export const settingsStates: readonly State[] = [
  ...pages.map((name) => ({
    name: `settings-${name}`,
    set: fill,
    status: { backup },
    go: (page: Page) => openSettings(page, name),
  })),
  {
    name: 'settings-shortcut-conflict',
    set: fill,
    go: async (page) => {
      await openSettings(page, 'shortcuts')
      await page.locator('.shortcut-keys').first().click()
      await page.keyboard.press('ControlOrMeta+k')
      await page.locator('.shortcut-problem').waitFor()
    },
  },
  {
    name: 'import-start',
    isAlone: true,
    isEmpty: true,
    go: async (page) => {
      await page.locator('.first-run button').first().click()
      await page.getByRole('dialog').waitFor()
    },
  },
  {
    name: 'sidebar-entries',
    set: fill,
    go: async (page) => {
      await command(page, 'Customize the sidebar')
      await page.getByRole('checkbox', { name: 'Graph' }).waitFor()
    },
  },
]
