import { expect } from '@playwright/test'
import { test } from './support/editor-page.ts'
import { runCommand } from './support/open-note.ts'

const open = '- [/] Pills 🔁 every day 📅 2027-03-01'
const checked = '- [ ] Pills 🔁 every day 📅 2027-03-02\n- [x] Pills 🔁 every day 📅 2027-03-01 ✅'
const undated = (text: string) => text.replace(/✅ [\d-]{10}/, '✅')

test('a task repeats from the editor, a query and the reading view, and one Undo takes it back', async ({
  editor,
  page,
}) => {
  const rest =
    '\n- [ ] Mow 🔁 every other week\n- [-] Dust\n\n```dataview\nTASK WHERE !completed\n```\n\nEnd'
  const expectText = (task: string) =>
    expect.poll(async () => undated(await editor.saved())).toBe(`Health\n\n${task}${rest}`)
  await editor.open(`Health\n\n${open}${rest}`)
  await expect(page.locator('.md-rule-notice')).toHaveCount(1)
  await expect(editor.line('Mow').first()).toContainText('Won’t repeat')
  const boxes = editor.line('Pills').locator('.md-checkbox')
  await expect(boxes).not.toBeChecked()
  await boxes.click()
  await expectText(checked)
  await expect(boxes.first()).not.toBeChecked()
  await expect(boxes.last()).toBeChecked()
  await editor.content.press('ControlOrMeta+z')
  await expectText(open)

  const query = page.getByRole('group', { name: 'Dataview query' })
  await query.getByRole('checkbox', { name: /Pills.*03-01/ }).click()
  await expectText(checked)
  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await expectText(open)

  await runCommand(page, 'Toggle reading view')
  await boxes.click()
  await expectText(checked)
})

test('keys that follow a check wait until the rules have loaded', async ({ editor, page }) => {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await editor.open(open)
  await page.route(/recurrence/, (route) => released.then(() => route.continue()))
  await page.reload({ waitUntil: 'commit' })
  await editor.enter('End')
  await editor.press('ControlOrMeta+Enter', 'Enter')
  await page.keyboard.type('Tea')
  expect(await editor.saved()).toBe(open)
  release()
  await expect.poll(async () => undated(await editor.saved())).toBe(`${checked}\n- [ ] Tea`)
})

test('a query names the next occurrence, and shows it once the pointer has left', async ({
  editor,
  page,
}) => {
  await editor.open(`Health\n\n${open}\n\n~~~tasks\nnot done\n~~~\n\nEnd`)
  const box = page.locator('.list-task-box')
  await box.click()
  await expect(page.locator('.notice')).toContainText(/The next one is on (2 Mar|Mar 2,) 2027/)
  await page.mouse.move(0, 0)
  await expect(box).toHaveAccessibleName(/03-02/)
  await expect(box).not.toBeChecked()
})
