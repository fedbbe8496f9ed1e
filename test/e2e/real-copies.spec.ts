/** Chromium rewrites what it copies, so these pages are really copied, with the keyboard. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, type Page } from '@playwright/test'
import katex from 'katex'
import { press, test } from './support/open-note.ts'

async function copyFrom(page: Page, body: string): Promise<void> {
  const server = createServer((_request, response) => {
    response.setHeader('content-type', 'text/html; charset=utf-8')
    response.end(`<!doctype html>${body}`)
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const source = await page.context().newPage()
  try {
    await source.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
    await press(source, 'ControlOrMeta+a', 'ControlOrMeta+c')
  } finally {
    await source.close()
    server.close()
    server.closeAllConnections()
  }
}

test('a copied page keeps its formulas, lines and gaps', async ({ page, note }) => {
  await copyFrom(
    page,
    `<style>.lines { white-space: pre-wrap } .row { display: flex; gap: 1em }</style>
    <p>Area ${katex.renderToString('x^2')} or <math><mfrac><mn>1</mn><mn>2</mn></mfrac></math> here</p>
    <div class="lines">Room 12\n3 nights</div><div class="row"><span>4</span><span>5</span></div><p>End</p>`,
  )
  await note.open('')
  await press(page, 'ControlOrMeta+v')
  await note.becomes('Area $x^2$ or $\\frac{1}{2}$ here\n\nRoom 12\n3 nights\n4 5\n\nEnd')
})

test('a copied column or range fills a table, with its formatting', async ({ page, note }) => {
  const head = '| Item | Qty |\n| --- | --- |\n'
  await copyFrom(page, '<table><tr><td style="font-weight:bold">11<tr><td>22</table>')
  await note.open(`${head}| Fig | 10 |`)
  await page.getByRole('cell').last().click()
  await press(page, 'ControlOrMeta+v')
  await note.becomes(`${head}| Fig | **11** |\n|  | 22 |`)
  await copyFrom(page, '<table><tr><td><i>Nut</i><td>*1*</table>')
  await page.getByRole('cell', { name: 'Fig' }).click()
  await press(page, 'ControlOrMeta+v')
  await note.becomes(`${head}| *Nut* | \\*1\\* |\n|  | 22 |`)
})

test('a copy from Word shows its numbers, formulas and both texts of a change', async ({
  page,
  note,
}) => {
  const item = (label: string, html: string) =>
    `<p style='mso-list:l0 level1 lfo1'><span style='mso-list:Ignore'>${label}&nbsp; </span>${html}</p>`
  const change = (tag: string, html: string) => `<${tag} cite="mailto:Ann">${html}</${tag}>`
  const part = (below: number) =>
    `<!--[if gte msEquation 12]><m:oMath><m:f><m:num><m:r>1</m:r></m:num><m:den><m:r>${below}</m:r></m:den></m:f></m:oMath><![endif]--><![if !msEquation]><img src="file:///clip.png"><![endif]>`
  const html =
    item('7.', `Rent${change('del', ', 900')}${change('ins', ': 1200')}`) +
    item('1.', `Take ${change('del', part(2))} ${change('ins', part(4))} tablet`) +
    item('§ 5', 'Pets')
  await note.open('')
  // Chromium would rewrite HTML that a page puts on the clipboard, but not Word's.
  await page.locator('.cm-content').evaluate((editor, data) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/html', data)
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  }, html)
  await note.becomes(
    '7. Rent<del>, 900</del>==: 1200==\n\n<!-- -->\n\n1. Take ~~$\\cancel{\\frac{1}{2}}$~~ ==$\\frac{1}{4}$== tablet\n\n§ 5 Pets',
  )
  await page.getByRole('button', { name: 'Reading view' }).click()
  await expect(page.locator('.md-number')).toHaveText(['7.', '1.'])
  await expect(page.locator('.cm-content')).toContainText('Rent, 900: 1200')
  await expect(page.locator('.cm-content')).not.toContainText('<!--')
  await expect(page.locator('.katex')).toHaveCount(2)
})
