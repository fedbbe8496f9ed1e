import { readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect } from '@playwright/test'
import { budgets } from '../budgets/budgets.ts'
import { windowUnderTest } from './support/build.ts'
import { test } from './support/open-note.ts'

function bytesOf(paths: ReadonlySet<string>): number {
  return [...paths].reduce((sum, path) => sum + statSync(join(windowUnderTest, path)).size, 0)
}

test('the window shows the list and the editor within its budget of script', async ({
  page,
  device,
}) => {
  await device.add({ title: 'Groceries', body: 'Milk' })
  const scripts = new Set<string>()
  page.on('request', (request) => {
    const { pathname } = new URL(request.url())
    if (pathname.endsWith('.js')) scripts.add(pathname)
  })
  // What loads in an idle moment is no part of the start, however soon that comes.
  await page.addInitScript('globalThis.requestIdleCallback = () => 0')
  await page.goto(device.open)
  await expect(page.getByRole('option', { name: /^Groceries/ })).toBeVisible()
  await expect(page.locator('.cm-content[contenteditable=true]')).toHaveText('Milk')
  expect(scripts.size).toBeGreaterThan(1)
  expect(bytesOf(scripts), [...scripts].join(' ')).toBeLessThanOrEqual(budgets.windowScriptBytes)
})

test('the phone’s worker starts within its budget of script', () => {
  const scripts = new Set(['phone-worker.js'])
  for (const path of scripts) {
    const code = readFileSync(join(windowUnderTest, path), 'utf8')
    for (const [, imported] of code.matchAll(/\b(?:from|import)"(\.[^"]+\.js)"/g))
      scripts.add(join(dirname(path), imported))
  }
  expect(scripts.size).toBeGreaterThan(1)
  expect(bytesOf(scripts), [...scripts].join(' ')).toBeLessThanOrEqual(
    budgets.phoneWorkerScriptBytes,
  )
})
