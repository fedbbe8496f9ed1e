import { expect } from '@playwright/test'
import { run } from '../app/support/operations.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/device-fixture.ts'

test('a long rename shows its progress, also after a reload', async ({ page, device }) => {
  await device.add({ title: 'Plan', body: '', notebook: 'Work' })
  await device.add({ title: 'Home', body: '[[Work/Plan]]' })
  await page.goto(device.open)
  // Holds the rename at its last step.
  let resume = (): void => undefined
  const held = new Promise<void>((resolve) => {
    resume = resolve
  })
  const { baseRenames } = await device.api.member()
  baseRenames.follow = () => held
  const renaming = run(device.api, 'names/rename', { what: 'notebook', from: 'Work', to: 'Job' })
  const bar = page.getByRole('progressbar', { name: /^Renaming “.?Work.?” to “.?Job.?”…$/ })
  await expect(bar).toHaveAttribute('value', '100')
  await page.reload()
  await expect(bar).toBeVisible()
  expect((await new AxeBuilder({ page }).include('.notice-area').analyze()).violations).toEqual([])
  resume()
  await renaming
  await expect(bar).toBeHidden()
})
