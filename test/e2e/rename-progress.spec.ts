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
  const { log } = (await device.api.member()).renames
  const update = log.update.bind(log)
  log.update = async (id, change) => {
    const isStored = await update(id, change)
    if (log.jobs[0]?.stage === 'saved') await held
    return isStored
  }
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

test('the open notebook and a saved search follow renames from elsewhere, also while no window is open', async ({
  page,
  device,
}) => {
  await device.add({ title: 'Plan', body: '#trip', notebook: 'Work' })
  const rename = (what: string, from: string, to: string) =>
    run(device.api, `POST /v1/${what}s/rename`, { from, to })
  const place = (name: RegExp) =>
    page.getByRole('navigation', { name: 'Notes' }).getByRole('button', { name })
  const plan = page.getByRole('option', { name: /Plan/ })
  await page.goto(device.open)
  await place(/^Work/).click()
  await rename('notebook', 'Work', 'Job')
  await expect(place(/^Job/)).toHaveAttribute('aria-current', /true|page/)
  await expect(plan).toBeVisible()

  await page.evaluate(() => {
    const filter = { kind: 'notebook', notebook: 'Job' }
    localStorage.setItem(
      'quire.searches',
      JSON.stringify([{ name: 'tag:trip', query: 'tag:trip', filter }]),
    )
  })
  await page.goto('about:blank')
  await rename('notebook', 'Job', 'Firm')
  await rename('tag', 'trip', 'tour')
  await page.goto(device.open)
  await place(/^tag:tour/).click()
  await expect(plan).toBeVisible()
})
