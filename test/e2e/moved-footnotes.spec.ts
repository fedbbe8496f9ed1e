/** The ways into a note that need a browser. The rules are in `test/renderer/editor/definitions`. */
import { expect, type Page } from '@playwright/test'
import { readText } from '../../src-main/core/attachments/text-files.ts'
import { noteHash } from '../../src-shared/ipc/note-address.ts'
import { nodeValues } from '../support/canvases.ts'
import { press, runCommand, test } from './support/open-note.ts'
import { showNote } from './support/shared-window.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

const kestrels = 'Kestrels\n\nKestrels hover.[^1]\n\n[^1]: Brown'
const owls = 'Owls\n\nOwls hoot.[^1]\n\n[^1]: Smith'
const sources = '\n\n[^1]: Smith\n\n[^1-2]: Brown'

async function toSentence(page: Page, ...keys: string[]): Promise<void> {
  await press(page, 'ControlOrMeta+End', 'ArrowUp', 'ArrowUp', 'End', ...keys)
}

test('a cut sentence takes its source along, but not as plain text', async ({ page, note }) => {
  await note.open(kestrels)
  await toSentence(page, 'Shift+Home', 'ControlOrMeta+x')
  await note.becomes('Kestrels\n\n\n\n[^1]: Brown')
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('Kestrels hover.[^1]')
  await note.open(owls)
  await toSentence(page, 'ControlOrMeta+v')
  await note.becomes(`Owls\n\nOwls hoot.[^1]Kestrels hover.[^1-2]${sources}`)
  await press(page, 'ControlOrMeta+z')
  await note.becomes(owls)
  await press(page, 'ControlOrMeta+Shift+V')
  await note.becomes(owls.replace('\n\n[', 'Kestrels hover.[^1]\n\n['))
})

test('a line that is cut without a selection is pasted as a line', async ({ page, note }) => {
  await note.open(kestrels)
  await toSentence(page, 'ControlOrMeta+x')
  await note.open(owls)
  await toSentence(page, 'ControlOrMeta+v')
  await note.becomes(`Owls\n\nKestrels hover.[^1-2]\nOwls hoot.[^1]${sources}`)
})

test('rows that fill a table keep their sources', async ({ page, note }) => {
  const table = (first: string, second: string) => `| ${first} |\n| --- |\n| ${second} |`
  await note.open(`${table('a', 'b[^1]')}\n\n[^1]: Brown`)
  await press(
    page,
    'ControlOrMeta+End',
    'Home',
    'Home',
    'ControlOrMeta+Shift+Home',
    'ControlOrMeta+c',
  )
  const before = `Owls\n\n${table('c', 'd')}\n| e[^1] |\n\n[^1]: Smith`
  await note.open(before)
  await page.getByRole('columnheader').click()
  await press(page, 'ControlOrMeta+v')
  await note.becomes(`Owls\n\n${table('a', 'b[^1-2]')}\n| e[^1] |${sources}`)
  await press(page, 'ControlOrMeta+z')
  await note.becomes(before)
})

// Not with `note`: Chromium reports the styles in the HTML that it makes of any dragged text.
test('a sentence that is dragged to the other pane keeps its source', async ({ page, device }) => {
  await showNote(page, device, await device.add({ body: kestrels }))
  await page.locator('.cm-content').focus()
  await runCommand(page, 'Split the view')
  const editors = page.locator('.cm-content')
  await expect(editors).toHaveCount(2)
  const id = await device.add({ body: owls })
  await page.evaluate((hash) => location.assign(hash), noteHash(id))
  const target = page.locator('.cm-line', { hasText: 'Owls hoot' })
  await target.waitFor()
  const source = page.locator('.cm-line', { hasText: 'Kestrels hover' })
  await source.click()
  await press(page, 'End', 'Shift+Home')
  const { x, y, height } = await source.boundingBox()
  const to = await target.boundingBox()
  await page.mouse.move(x + 30, y + height / 2)
  await page.mouse.down()
  // A longer first step would select.
  await page.mouse.move(x + 38, y + height / 2, { steps: 4 })
  await page.mouse.move(to.x + to.width - 20, to.y + to.height / 2, { steps: 8 })
  await page.mouse.up()
  await expect
    .poll(() => device.text(id))
    .toBe(`Owls\n\nOwls hoot.[^1]Kestrels hover.[^1-2]${sources}`)
})

test('each of Vim’s registers keeps its own sources', async ({ page, note }) => {
  await page.addInitScript(() => localStorage.setItem('quire.vim', 'true'))
  const open = async (text: string, keys: string) => {
    await note.open(text)
    await expect(page.getByText('--NORMAL--')).toBeVisible()
    await page.keyboard.type(keys)
  }
  await open(kestrels.replace('Brown', 'Jones'), 'Gkk"ayy"byy')
  await open(kestrels, 'Gkk"Byydd')
  await note.becomes('Kestrels\n\n\n[^1]: Brown')
  await open(owls, 'Gkkp')
  await note.becomes(`Owls\n\nOwls hoot.[^1]\nKestrels hover.[^1-2]${sources}`)
  await page.keyboard.type('u')
  await note.becomes(owls)
  await page.keyboard.type('Gkk"aP')
  await note.becomes(
    'Owls\n\nKestrels hover.[^1-2]\nOwls hoot.[^1]\n\n[^1]: Smith\n\n[^1-2]: Jones',
  )
  await open('Both', '"bp')
  await note.becomes(
    'Both\nKestrels hover.[^1]\nKestrels hover.[^1-2]\n\n[^1]: Jones\n\n[^1-2]: Brown',
  )
  // A put over a selection leaves that in the register.
  await open(owls, 'GkkV"1p')
  await note.becomes(`Owls\n\nKestrels hover.[^1-2]${sources}`)
  await open('Swapped', 'p')
  await expect.poll(note.text).toMatch(/Owls hoot\.\[\^1\].*\n\n\[\^1\]: Smith$/s)
  await open('Shared\n\nA[^1]\n\nB[^1]\n\n[^1]: x', 'GkkdG')
  await expect.poll(note.text).toMatch(/^Shared\n\nA\[\^1\]\n\n+\[\^1\]: x$/)
  await page.keyboard.type('u')
  await note.becomes('Shared\n\nA[^1]\n\nB[^1]\n\n[^1]: x')
})

test('a sentence keeps its source on a canvas, and in a card', async ({ page, note, device }) => {
  await device.attach('Birds.canvas', '{}')
  await note.open(kestrels)
  await toSentence(page, 'Shift+Home', 'ControlOrMeta+c')
  await runCommand(page, 'Go to note')
  await page.getByRole('combobox').fill('birds')
  await page.getByRole('option', { name: /^Birds.canvas/ }).click()
  await expect(page.locator('.canvas-surface')).toBeFocused()
  await press(page, 'ControlOrMeta+v', 'n')
  await page.getByRole('textbox', { name: 'Card text' }).pressSequentially('A[^1] ')
  await press(page, 'ControlOrMeta+v')
  await expect
    .poll(async () =>
      nodeValues((await readText(await device.api.member(), 'Birds.canvas')).text, 'text'),
    )
    .toEqual(['Kestrels hover.[^1]\n\n[^1]: Brown', 'A[^1] Kestrels hover.[^1-2]\n\n[^1-2]: Brown'])
})
