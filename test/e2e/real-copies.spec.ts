/** Chromium rewrites what it copies, so these pages are really copied, with the keyboard. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Page } from '@playwright/test'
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
