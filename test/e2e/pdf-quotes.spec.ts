import { createHash } from 'node:crypto'
import { expect, type Page } from '@playwright/test'
import { quotePagesMax } from '../../src-renderer/features/pdf/quotes/passages.ts'
import { addHashSuffix } from '../../src-shared/files/choosing.ts'
import { pdfOf, samplePdf } from '../support/sample-pdfs.ts'
import { type EditorPage, test } from './support/editor-page.ts'
import { manualPdf } from './support/handmade-pdfs.ts'
import { highlightedText, selectBetween, sheet } from './support/pdf-selection.ts'

test.use({
  actionTimeout: 30_000,
  permissions: ['clipboard-read', 'clipboard-write'],
  viewport: { width: 1440, height: 900 },
})

const paper = pdfOf([
  'The rent is *due* monthly.\nIt is a well-\nknown respon-\nsibility of tenants.',
  'Responsibility ends with the lease.',
  `${'A line of filler.\n'.repeat(48)}The deposit is returned.`,
])
/** Its pages are numbered from 59, as in a journal. */
const pages = (count: number) =>
  pdfOf(
    Array.from({ length: count }, (_, at) => `Leaf ${at + 1}`),
    '/PageLabels << /Nums [0 << /S /D /St 59 >>] >>',
  )
const clipboard = (page: Page) => page.evaluate(() => navigator.clipboard.readText())
const offered = (page: Page, name: string) =>
  page.getByRole('toolbar', { name: 'Selected text' }).getByRole('button', { name })

async function openBeside(editor: EditorPage, pdf: Buffer, more = ''): Promise<string> {
  const body = `Read [[a.pdf|the paper]] today.\n\n${more}End`
  await editor.device.attach('a.pdf', pdf)
  await editor.open(body)
  await editor.click('End')
  await editor.page.keyboard.down('ControlOrMeta')
  await editor.click('the paper')
  await editor.page.keyboard.up('ControlOrMeta')
  return body
}

test('a dragged passage is quoted in the note beside it, drawn, listed, and undone', async ({
  editor,
  page,
}) => {
  const body = await openBeside(editor, paper)
  const first = await sheet(page, 1).getByText('The rent').boundingBox()
  const last = await sheet(page, 1).getByText('of tenants').boundingBox()
  await page.mouse.move(first.x + 0.5, first.y + first.height / 2)
  await page.mouse.down()
  await page.mouse.move(last.x + last.width - 0.5, last.y + last.height / 2, { steps: 4 })
  await page.mouse.up()
  await offered(page, 'Quote in note').click()
  const words = 'The rent is \\*due\\* monthly. It is a well-known responsibility of tenants.'
  const quoted = `${body}\n\n> ${words} [[a.pdf#page=1&selection=0,0,3,20|a, p. 1]]\n\n`
  await expect.poll(editor.saved).toBe(quoted)
  await expect(editor.content).toBeFocused()
  await expect
    .poll(() => highlightedText(sheet(page, 1)))
    .toBe('Therentis*due*monthly.Itisawell-knownrespon-sibilityoftenants.')
  await page.getByRole('button', { name: 'Highlights' }).click()
  const list = page.getByRole('navigation', { name: 'Highlights' })
  await expect(list.getByRole('listitem')).toHaveText([/^Page 1The rent is \*due\*.*Sample$/])
  await list.getByRole('button', { name: 'Sample' }).click()
  await expect(editor.content).toBeFocused()
  await editor.press('ControlOrMeta+z')
  await expect.poll(editor.saved).toBe(body)
  await expect(page.locator('.pdf-highlight')).toHaveCount(0)
})

test('a copied passage over two pages has two links, and one at the limit is still quoted', async ({
  editor,
  page,
}) => {
  await openBeside(editor, pages(quotePagesMax))
  await selectBetween(page.getByText('Leaf 1', { exact: true }), page.getByText('Leaf 2'))
  await offered(page, 'Copy quote').click()
  await expect
    .poll(() => clipboard(page))
    .toBe(
      '> Leaf 1 [[a.pdf#page=1&selection=0,0,0,6|a, p. 59]] Leaf 2 [[a.pdf#page=2&selection=0,0,0,6|a, p. 60]]',
    )
  await editor.press('ControlOrMeta+a')
  await offered(page, 'Copy quote').click()
  await expect.poll(() => clipboard(page)).toContain(`Leaf ${quotePagesMax} [[`)
})

test('page numbers between two pages are neither quoted nor marked', async ({ editor, page }) => {
  const body = await openBeside(editor, pdfOf(['The rent\n\n\n1', '2\n\n\nis due.']))
  await selectBetween(page.getByText('The rent'), page.getByText('is due.'))
  await offered(page, 'Quote in note').click()
  await expect
    .poll(async () => (await editor.saved()).replace(/\[\[a.pdf#.*?\|(.*?)\]\]/g, '($1)'))
    .toBe(`${body}\n\n> The rent (a, p. 1) is due. (a, p. 2)\n\n`)
  await expect.poll(() => highlightedText(sheet(page, 1))).toBe('Therent')
  await expect.poll(() => highlightedText(sheet(page, 2))).toBe('isdue.')
})

test('a pasted quote gets a place of its own, except in code', async ({ editor, page }) => {
  const quote = '> The rent [1] [[a.pdf#page=1&selection=0,0,0,8|a, p. 1]]'
  const stressed = quote.replace('rent', '**rent**')
  const paste = async (text: string): Promise<void> => {
    await page.evaluate((text) => navigator.clipboard.writeText(text), text)
    await editor.press('ControlOrMeta+v')
  }
  const body = 'Costs `code`.\n\nThey go on:'
  await editor.open(body)
  await editor.enter('End')
  await paste(quote)
  await expect.poll(editor.saved).toBe(`${body}\n\n${quote}\n\n`)
  await page.keyboard.type('Mine, or so')
  await editor.press(...Array(7).fill('Shift+ArrowLeft'))
  await paste(`${stressed}\n`)
  await expect.poll(editor.saved).toBe(`${body}\n\n${quote}\n\nMine\n\n${stressed}\n\n`)
  await editor.press('ControlOrMeta+z')
  await expect.poll(editor.saved).toBe(`${body}\n\n${quote}\n\nMine, or so`)
  await editor.click('code')
  await paste(quote)
  await expect.poll(editor.saved).toContain(`\`co${quote}de\``)
})

test('a passage over more pages than the limit is refused', async ({ editor, page }) => {
  await openBeside(editor, pages(quotePagesMax + 1))
  await page.getByText('Leaf 1', { exact: true }).click()
  await editor.press('ControlOrMeta+a')
  await offered(page, 'Copy quote').click()
  await expect(
    page.getByText(`A quote can have up to ${quotePagesMax} pages.`).first(),
  ).toBeVisible()
})

test('a link leads to its words whatever its numbers say, and a click on them leads back', async ({
  editor,
  page,
}) => {
  await editor.device.attach('a.pdf', paper)
  await editor.device.add({ body: '> A line [[a.pdf#page=3&selection=0,0,0,6]]', trashed: true })
  await editor.open(
    [
      '> deposit is returned [[a.pdf#page=3&selection=2,0,2,9&color=red|moved]]',
      '> Words of another edition [[a.pdf#page=3&selection=1,0,1,9|lost]]',
      'End',
    ].join('\n\n'),
  )
  await editor.click('moved')
  const mark = page.locator('.pdf-highlight.is-revealed > div')
  await expect(mark).toBeInViewport()
  await expect(mark).toHaveCSS('background-color', 'rgb(234, 82, 82)')
  expect(await highlightedText(sheet(page, 3))).toBe('depositisreturned')
  await page.getByRole('button', { name: 'Zoom in' }).click()
  await expect.poll(() => highlightedText(sheet(page, 3))).toBe('depositisreturned')
  await sheet(page, 3).getByText('The deposit').click()
  await expect(editor.content).toBeFocused()
  await editor.click('lost')
  const opened = page.locator('.workspace-pane.is-active')
  await expect(opened.getByLabel(/^Page, of/)).toHaveValue('3')
  await expect(opened.locator('.pdf-highlight.is-revealed')).toBeEmpty()
})

test('a citation scrolls the PDF that is open beside its note', async ({ editor, page }) => {
  await openBeside(editor, paper, '> deposit [[a.pdf#page=3&selection=48,4,48,11|cited]]\n\n')
  await expect(sheet(page, 1).getByText('The rent')).toBeVisible()
  await editor.click('cited')
  await expect(page.locator('.pdf-highlight.is-revealed > div')).toBeInViewport()
  await expect(editor.content).toBeVisible()
  await expect(page.locator('[data-pdf-page]')).toHaveCount(1)
  await editor.content.getByText('cited').click({ button: 'middle' })
  await expect(page.locator('[data-pdf-page]')).toHaveCount(2)
})

test('a citation has no buttons, and a context menu hides the bar', async ({ editor, page }) => {
  const links =
    '> [[a.pdf#page=1]]\n\n[[a.pdf#page=1&selection=0,0,0,3]] [[a.pdf#page=2|plain]]\n\n'
  await openBeside(editor, paper, links)
  await expect(page.locator('.file-link-actions')).toHaveCount(2)
  await expect(editor.line('plain').locator('.file-link-actions')).toHaveCount(1)
  const line = sheet(page, 1).getByText('of tenants')
  await selectBetween(line, line)
  await expect(offered(page, 'Copy quote')).toBeVisible()
  await line.click({ button: 'right' })
  await expect(offered(page, 'Copy quote')).toBeHidden()
  await editor.press('Shift')
  await expect(offered(page, 'Copy quote')).toBeVisible()
})

test('a turned page is quoted into a new note if none is beside it', async ({ editor, page }) => {
  await editor.device.attach('a.pdf', manualPdf())
  await editor.open('Read [[a.pdf#page=2|the paper]].\n\nEnd')
  await editor.click('the paper')
  const word = sheet(page, 2).getByText('Descaling')
  await selectBetween(word, word)
  await offered(page, 'Quote in note').click()
  await expect(editor.content).toContainText('Descaling a, p. 2')
  await expect.poll(() => highlightedText(sheet(page, 2))).toBe('Descaling')
  await page.getByRole('button', { name: 'Highlights' }).click()
  await expect(page.locator('.pdf-highlight-note')).toHaveText('Notes on a')
})

test('a PDF that was added offline is cited without its suffix', async ({ editor, page }) => {
  const name = addHashSuffix('lease.pdf', createHash('sha256').update(paper).digest('hex'))
  await editor.device.attach(name, paper)
  await editor.open(`Read [[${name}|the paper]].\n\nEnd`)
  await editor.click('the paper')
  await page.getByRole('button', { name: 'Quote in note' }).click()
  await expect(editor.content).toContainText(/Notes on lease\W+lease, p\. 1/)
})

test('a canvas beside the PDF makes room for a new note', async ({ editor, page }) => {
  await editor.device.attach('a.pdf', paper)
  await editor.device.attach('b.canvas', '{"nodes":[],"edges":[]}')
  await editor.open('Read [[a.pdf|the paper]] for [[b.canvas|the board]].\n\nEnd')
  await editor.content.getByText('the board').click({ modifiers: ['ControlOrMeta'] })
  await expect(page.locator('.react-flow')).toBeVisible()
  await editor.content.getByText('the paper').click()
  await page.getByRole('button', { name: 'Quote in note' }).click()
  await expect(editor.content).toContainText('a, p. 1')
})

test('a scan gets a link to its page', async ({ editor, page }) => {
  const body = await openBeside(editor, samplePdf('scanned'))
  await page.getByRole('button', { name: 'Quote in note' }).click()
  await expect.poll(editor.saved).toBe(`${body}\n\n> [[a.pdf#page=1|a, p. 1]]\n\n`)
})

test('a PDF within a note is quoted into that note', async ({ editor, page }) => {
  await editor.device.attach('a.pdf', paper)
  await editor.open('![[a.pdf#page=2]]\n\nEnd')
  await editor.click('End')
  const line = sheet(page, 2).getByText('ends with')
  await selectBetween(line, line)
  await offered(page, 'Quote in note').click()
  await expect.poll(editor.saved).toMatch(/End\n\n> Responsibility ends with the lease\. \[\[a/)
  await expect.poll(() => highlightedText(sheet(page, 2))).toBe('Responsibilityendswiththelease.')
})

test('raised and lowered digits are quoted so, and highlighted', async ({ editor, page }) => {
  const printer = await page.context().newPage()
  await printer.setContent(
    '<p>Seed 10<sup>6</sup> cells in H<sub>2</sub>O as in 1850<sup>12</sup> again</p>',
  )
  const pdf = await printer.pdf()
  await printer.close()
  await openBeside(editor, pdf)
  await selectBetween(sheet(page, 1).getByText('Seed'), sheet(page, 1).getByText('again'))
  await offered(page, 'Quote in note').click()
  await expect.poll(editor.saved).toContain('> Seed 10⁶ cells in H₂O as in 1850¹² again [[a.pdf')
  await expect.poll(() => highlightedText(sheet(page, 1))).toBe('Seed106cellsinH2Oasin185012again')
})
