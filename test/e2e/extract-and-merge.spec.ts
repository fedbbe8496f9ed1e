import { expect } from '@playwright/test'
import { press, runCommand, test } from './support/open-note.ts'

test('a selection becomes a note, and Undo keeps what was typed since', async ({
  page,
  device,
  note,
}) => {
  await note.open('Trip\n\nPack the tent.')
  const [{ id }] = await device.notes()
  await runCommand(page, 'Extract selection')
  await expect(page.locator('.notice')).toContainText('Select some text first.')
  await press(page, 'ControlOrMeta+End', 'Shift+Home')
  await runCommand(page, 'Extract selection')
  const title = page.getByRole('dialog').getByLabel('Title')
  await expect(title).toHaveValue('Pack the tent')
  await title.fill('Trip')
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('already a note')
  await title.fill('Packing')
  await page.keyboard.type('\n Soon')
  await page.locator('.notice', { hasText: 'Extracted to “Packing”.' }).hover()
  await expect.poll(() => device.text(id)).toBe('Trip\n\n[[Packing]] Soon')
  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await expect.poll(() => device.text(id)).toBe('Trip\n\nPack the tent. Soon')
  await expect(page.getByRole('option')).toHaveText([/^Trip/])
  await page.locator('.cm-content').focus()
  await press(page, 'ControlOrMeta+z', 'ControlOrMeta+z')
  await expect.poll(() => device.text(id)).toBe('Trip\n\nPack the tent.')
})

test('a note is merged into the chosen one, which opens, and Ctrl+Z takes that back', async ({
  page,
  device,
}) => {
  const bodies = ['Trip\nTent', 'Plan\nRoof', 'Index\n[[Trip]]']
  const ids = await device.addAll(bodies.map((body, age) => ({ body, age })))
  await page.goto(device.open)
  await page.getByRole('option', { name: /^Trip/ }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Merge into another note…' }).click()
  await expect(page.getByRole('dialog').getByRole('option')).toHaveText([/^Plan/, /^Index/])
  await press(page, 'Enter')
  await page
    .locator('.notice', { hasText: 'Merged “Trip” into “Plan”. Updated links in 1 note.' })
    .hover()
  await expect(page.locator('.cm-content')).toContainText(/Roof.*Trip.*Tent/)
  await expect(page.getByRole('option')).toHaveCount(2)
  await press(page, 'ControlOrMeta+z')
  await expect.poll(() => Promise.all(ids.map((id) => device.text(id)))).toEqual(bodies)
  await expect(page.getByRole('option')).toHaveCount(3)
})

for (const [place, line] of [
  ['above', 0],
  ['within', 2],
] as const) {
  test(`typing goes on behind the link, and Ctrl+Z goes back in order to words ${place} the selection`, async ({
    page,
    device,
    note,
  }) => {
    const lines = [
      'Trip',
      '',
      '## Packing',
      '- [ ] Tent[^1]',
      '- [ ] Stove',
      '',
      '## Route',
      'North',
      '',
      '[^1]: Green',
      '',
    ]
    const down = (count: number): string[] => Array(count).fill('ArrowDown')
    await note.open(lines.join('\n'))
    const [{ id }] = await device.notes()
    const stored = () => expect.poll(() => device.text(id))
    await press(page, 'ControlOrMeta+Home', ...down(line), 'End')
    await page.keyboard.type(' EARLIER')
    await press(
      page,
      'ControlOrMeta+Home',
      ...down(2),
      'Shift+ArrowDown',
      'Shift+ArrowDown',
      'Shift+End',
    )
    await runCommand(page, 'Extract selection')
    await expect(page.getByRole('dialog').getByLabel('Title')).toBeFocused()
    await page.keyboard.type(place === 'above' ? '\nmore' : 'Packing\nmore')
    await stored().toContain('\n\n[[Packing]]more\n\n## Route')
    if (place === 'above') {
      await page.locator('.notice').getByRole('button', { name: 'Dismiss' }).dispatchEvent('click')
      await press(page, 'ControlOrMeta+z')
      await stored().toContain('EARLIER\n\n[[Packing]]\n\n## Route')
      await press(page, 'ControlOrMeta+z')
      await stored().toBe(lines.with(0, 'Trip EARLIER').join('\n'))
    } else await press(page, 'ControlOrMeta+z', 'ControlOrMeta+z')
    await press(page, 'ControlOrMeta+z')
    await stored().toBe(lines.join('\n'))
    await expect(page.getByRole('option')).toHaveCount(1)
    await press(page, 'ControlOrMeta+y', 'ControlOrMeta+y')
    await stored().toMatch(/EARLIER.*Stovemore/s)
  })
}

test('Ctrl+Z reaches a merge between the later and the earlier typing', async ({
  page,
  device,
}) => {
  const bodies = ['Plan\nRoof', 'Trip\nTent']
  const [plan = ''] = await device.addAll(bodies.map((body, age) => ({ body, age })))
  const stored = () => expect.poll(() => device.text(plan))
  await page.goto(device.open)
  await page.getByRole('option', { name: /^Plan/ }).click()
  await page.locator('.cm-line', { hasText: 'Roof' }).click()
  await page.keyboard.type(' EARLIER')
  await page.getByRole('option', { name: /^Trip/ }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Merge into another note…' }).click()
  await expect(page.getByRole('dialog').getByRole('option')).toHaveCount(1)
  await page.keyboard.type('\nmore')
  await stored().toContain('more')
  for (const text of ['Roof EARLIER\n\n# Trip\nTent', 'Roof EARLIER', 'Roof']) {
    await press(page, 'ControlOrMeta+z')
    await stored().toBe(`Plan\n${text}`)
  }
  await expect(page.getByRole('option')).toHaveCount(2)
})
