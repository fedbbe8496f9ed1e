/** The device undoes a rename, and the editor's own history goes on from there. */
import { expect, type Page } from '@playwright/test'
import { press, runCommand, test } from './support/open-note.ts'

const undo = 'ControlOrMeta+z'
const redo = 'ControlOrMeta+Shift+Z'

const undoButton = (page: Page) => page.locator('.notice').getByRole('button', { name: 'Undo' })

const renames: Record<string, (page: Page) => Promise<void>> = {
  F2: async (page) => {
    await press(page, 'F2')
    await expect(page.getByRole('textbox', { name: 'Title' })).toBeFocused()
    await page.keyboard.type('Tomato\n')
  },
  typing: async (page) => {
    await press(page, 'ControlOrMeta+Home', 'Shift+End')
    await page.keyboard.insertText('Tomato')
    await press(page, 'ArrowDown')
  },
}

for (const [way, rename] of Object.entries(renames)) {
  test(`undo goes on to the edit before a rename by ${way}, and redo repeats both`, async ({
    page,
    device,
    note,
  }) => {
    const index = await device.add({ body: 'Index\n[[Cherry]]', age: 5 })
    await note.open('Cherry\nRed')
    await press(page, 'ControlOrMeta+End', '!')
    await rename(page)
    await expect(undoButton(page)).toBeVisible()
    await press(page, undo, undo)
    await note.becomes('Cherry\nRed')
    await expect.poll(() => device.text(index)).toBe('Index\n[[Cherry]]')
    await press(page, redo, redo, 'ControlOrMeta+End')
    await note.becomes('Tomato\nRed!')
    await expect.poll(() => device.text(index)).toBe('Index\n[[Tomato]]')
    await expect(page.locator('.notice')).toContainText(/^Renamed to “Tomato”/)
    await press(page, undo, undo, 'ControlOrMeta+End')
    await note.becomes('Cherry\nRed')
    await expect.poll(() => device.text(index)).toBe('Index\n[[Cherry]]')
  })
}

test('Undo in the notice of a rename, after more typing, is a step of its own', async ({
  page,
  device,
  note,
}) => {
  const index = await device.add({ body: 'Index\n[[Cherry]]', age: 5 })
  await note.open('Cherry\nRed')
  await renames.F2(page)
  await expect(undoButton(page)).toBeVisible()
  await press(page, 'ControlOrMeta+End', '!')
  await undoButton(page).click()
  await expect(page.locator('.notice')).toContainText('Undone')
  await note.becomes('Cherry\nRed!')
  await page.locator('.cm-content').focus()
  await press(page, undo)
  await note.becomes('Tomato\nRed!')
  await expect(page.locator('.notice')).toContainText(/^Renamed to “Tomato”/)
  for (const text of ['Tomato\nRed', 'Cherry\nRed']) {
    await press(page, undo)
    await note.becomes(text)
  }
  // Links follow when the cursor leaves the title.
  await press(page, 'ControlOrMeta+End')
  await expect.poll(() => device.text(index)).toBe('Index\n[[Cherry]]')
})

for (const way of ['key', 'button']) {
  test(`a heading that was typed and renamed is undone step by step, by ${way}`, async ({
    page,
    note,
  }) => {
    await note.open('Garden\n\n## Beds\nDig')
    await press(page, 'ControlOrMeta+End', 'ArrowUp', 'End', 'ControlOrMeta+Shift+ArrowLeft')
    await page.keyboard.insertText('Tools')
    await note.becomes('Garden\n\n## Tools\nDig')
    await runCommand(page, 'Rename this heading')
    await expect(page.getByRole('textbox', { name: 'Heading' })).toHaveValue('Tools')
    await page.keyboard.type('Shed\n')
    await expect(undoButton(page)).toBeVisible()
    await expect(page.locator('.cm-content')).toBeFocused()
    await press(page, 'ControlOrMeta+End', '!')
    await note.becomes('Garden\n\n## Shed\nDig!')
    if (way === 'key') await press(page, undo, undo)
    else await undoButton(page).click()
    await expect(page.locator('.notice')).toContainText('Undone')
    await page.locator('.cm-content').focus()
    if (way === 'button') await press(page, undo)
    await note.becomes('Garden\n\n## Tools\nDig')
    await press(page, undo)
    await note.becomes('Garden\n\n## Beds\nDig')
    await press(page, redo, redo)
    await note.becomes('Garden\n\n## Tools\nDig!')
  })
}

test('a first title that changes links is not called a rename', async ({ page, device, note }) => {
  await device.add({ body: 'Plan\nRoof', notebook: 'House', age: 6 })
  const index = await device.add({ body: 'Index\n[[Plan]]', age: 5 })
  await note.open('')
  await page.keyboard.type('Plan\n')
  await expect(page.locator('.notice')).toHaveText(/^Updated links in 1 note\./)
  await expect.poll(() => device.text(index)).toBe('Index\n[[House/Plan]]')
})

for (const [what, note] of Object.entries({
  'a title': { title: 'Jazz', body: 'Records' },
  'a first line': { body: 'Jazz\nRecords' },
})) {
  test(`F2 takes every key of a name that begins with the old one, for ${what}`, async ({
    page,
    device,
  }) => {
    const index = await device.add({ body: 'Index\n[[Jazz]]', age: 5 })
    await device.add(note)
    await page.goto(device.open)
    await page.locator('.cm-content').getByText('Records').click()
    await press(page, 'F2')
    await expect(page.getByRole('textbox', { name: 'Title' })).toBeFocused()
    await page.keyboard.type('Jazz music\n', { delay: 30 })
    await expect.poll(() => device.text(index)).toBe('Index\n[[Jazz music]]')
  })
}

for (const way of ['button', 'field', 'text']) {
  test(`one Undo in the ${way} takes back a replace with its title and links, and Redo repeats it`, async ({
    page,
    device,
    note,
  }) => {
    const index = await device.add({ body: 'Index\n[[Cat diary]]', age: 5 })
    await note.open('Cat diary\nThe cat sleeps.')
    const becomes = async (title: string, text: string) => {
      await note.becomes(`${title}\n${text}`)
      await expect.poll(() => device.text(index)).toBe(`Index\n[[${title}]]`)
    }
    await press(page, 'ControlOrMeta+End', '!', 'ControlOrMeta+f')
    await page.getByRole('textbox', { name: 'Find in this note' }).fill('cat')
    await page.getByRole('button', { name: 'Replace', exact: true }).click()
    await page.keyboard.type('dog')
    await page.getByRole('button', { name: 'Replace all' }).click()
    await becomes('dog diary', 'The dog sleeps.!')
    if (way === 'field') await page.locator('.find-replacement').focus()
    if (way === 'text') await press(page, 'Escape', 'ControlOrMeta+Home')
    await press(page, undo)
    await becomes('Cat diary', 'The cat sleeps.!')
    await press(page, redo)
    await becomes('dog diary', 'The dog sleeps.!')
    await press(page, undo, redo, undo, undo)
    await becomes('Cat diary', 'The cat sleeps.')
  })
}

test('one Undo takes back a cut that took the title and more', async ({ page, device, note }) => {
  const index = await device.add({ body: 'Index\n[[Cat diary]]', age: 5 })
  await note.open('Cat diary\nMonday\nDog diary\nTuesday')
  await press(
    page,
    'ControlOrMeta+Home',
    'Shift+ArrowDown',
    'Shift+ArrowDown',
    'Delete',
    'ArrowDown',
  )
  await expect.poll(() => device.text(index)).toBe('Index\n[[Dog diary]]')
  await press(page, undo)
  await note.becomes('Cat diary\nMonday\nDog diary\nTuesday')
  await expect.poll(() => device.text(index)).toBe('Index\n[[Cat diary]]')
})

test('undoing the typing of a link removes the path that it was given since', async ({
  page,
  device,
  note,
}) => {
  await device.add({ body: 'Slides', notebook: 'Plugins', age: 5 })
  await note.open('Talk\nHello.')
  await press(page, 'ControlOrMeta+End')
  await page.keyboard.insertText('[[Slides]]')
  await note.becomes('Talk\nHello.[[Slides]]')
  await device.add({ body: 'Slides' })
  await expect(page.locator('.cm-content')).toContainText('Plugins/Slides')
  await press(page, undo)
  await note.becomes('Talk\nHello.')
  await press(page, redo)
  await note.becomes('Talk\nHello.[[Plugins/Slides]]')
})
