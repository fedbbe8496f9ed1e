/** Each shortcut has one meaning, no key that edits text deletes a note, and a notice names its note. */
import { expect, type Page } from '@playwright/test'
import { press, runCommand, test } from './support/open-note.ts'

const systems = [
  { platform: 'Linux x86_64', main: 'Control' },
  { platform: 'MacIntel', main: 'Meta' },
]
const notice = (page: Page) => page.locator('.notice')

async function pretend(page: Page, platform: string): Promise<void> {
  await page.addInitScript(
    (value) => Object.defineProperty(navigator, 'platform', { value }),
    platform,
  )
}

for (const { platform, main } of systems) {
  test(`the palette opens over a found word, which Shift makes a link (${platform})`, async ({
    page,
    note,
  }) => {
    await pretend(page, platform)
    await note.open('Title\n\nA word and a site')
    const find = async (word: string): Promise<void> => {
      await press(page, `${main}+f`, 'ControlOrMeta+a')
      await page.keyboard.type(word)
      await expect(page.locator('.find-count')).toHaveText('1 of 1')
      await press(page, 'Escape')
    }
    await find('word')
    await press(page, `${main}+k`)
    await page.keyboard.type('highlight')
    await press(page, 'Enter')
    await note.becomes('Title\n\nA ==word== and a site')
    await find('site')
    await press(page, `${main}+Shift+K`)
    await page.keyboard.type('url')
    await note.becomes('Title\n\nA ==word== and a [site](url)')
  })

  test(`keys that delete text trash no note after a property was added, or in the list (${platform})`, async ({
    page,
    note,
    device,
  }) => {
    await pretend(page, platform)
    // As an earlier release let the user choose.
    await page.addInitScript(() =>
      localStorage.setItem('quire.shortcuts', '{"note.trash":"Alt+Backspace"}'),
    )
    await note.open('Plan\n')
    const deleting = ['Backspace', 'Delete'].flatMap((key) =>
      [main, 'Alt', 'Shift', `${main}+Shift`].map((held) => `${held}+${key}`),
    )
    await press(page, `${main}+;`)
    await page.keyboard.type('state\n')
    await page.keyboard.type('in wrok\n')
    await note.becomes('---\nstate: in wrok\n---\nPlan\n')
    await press(page, ...deleting)
    await page.getByRole('listbox').focus()
    await press(page, ...deleting, 'Backspace', `${main}+d`)
    // The pin is written after whatever the keys before it did.
    await expect.poll(device.notes).toMatchObject([{ pinned: true, trashed: false }])
  })
}

test('Delete in the list asks first, and further typing does not confirm', async ({
  page,
  device,
}) => {
  await device.addAll(['Plan', 'Trip'].map((body, age) => ({ body, age })))
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toHaveText('Plan')
  const question = page.getByRole('dialog', { name: 'Move 1 note to Trash?' })
  await page.getByRole('listbox').press('Delete')
  await expect(question).toContainText('“Plan” will be moved')
  await press(page, 'Enter')
  await expect(question).toBeHidden()
  await expect(page.getByRole('option')).toHaveCount(2)
  await press(page, 'Delete', 'Tab', 'Enter')
  await expect(notice(page)).toContainText('Plan Moved to Trash.')
  await expect(page.getByRole('option')).toHaveText([/Trip/])
  await expect(page.getByRole('listbox')).toBeFocused()
})

test('Settings refuses keys that edit text for Move to Trash', async ({ page, note }) => {
  await note.open('Plan')
  await runCommand(page, 'Keyboard shortcuts')
  await page.getByRole('button', { name: 'Change shortcut for “Move to Trash”' }).click()
  await press(page, 'ControlOrMeta+Backspace')
  await expect(page.getByRole('alert')).toContainText('edits text, so it can’t delete notes')
  await press(page, 'F8')
  await expect(page.getByRole('button', { name: '“Move to Trash”: F8' })).toBeVisible()
})

test('each notice about a note names it, also after another note has opened', async ({
  page,
  device,
}) => {
  await device.addAll(['Plan', 'Trip'].map((body, age) => ({ body, age })))
  await page.goto(device.open)
  for (const [command, said] of [
    ['Pin note', 'Pinned to the top.'],
    ['Archive', 'Archived.'],
    ['Duplicate', 'Duplicated the note.'],
    ['Move to Trash', 'Moved to Trash.'],
  ] as const) {
    await expect(page.locator('.cm-content')).toHaveText('Plan')
    await runCommand(page, command)
    await expect(notice(page)).toContainText(`Plan ${said}`)
    await notice(page).getByRole('button', { name: 'Undo' }).click()
    await expect(notice(page)).toContainText(`Plan Undone: ${said}`)
  }
})

test('a note’s name begins the first line of a notice that wraps', async ({ page, note }) => {
  await note.open('Plan for the roof')
  await runCommand(page, 'Move to Trash')
  await notice(page).hover()
  await page.setViewportSize({ width: 300, height: 600 })
  const name = await notice(page).locator('.notice-subject').boundingBox()
  const text = await notice(page).locator('.notice-text').boundingBox()
  expect(text?.height).toBeGreaterThan(name?.height ?? 0)
  expect(name).toMatchObject({ x: text?.x, y: text?.y })
})
