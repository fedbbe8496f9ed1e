import { expect } from '@playwright/test'
import { test } from './support/editor-page.ts'
import { runCommand } from './support/open-note.ts'
import { fenced } from './support/sample-books.ts'
import { library } from './support/sample-views.ts'
import { saveAsHtml, whenPrepared } from './support/share-dialog.ts'

const dot =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg=='

const books = `filters: file.hasTag("book")
formulas:
  markup: html("<i>" + year + "</i><script>alert(1)</script><img src='https://example.org/a.png'>")
  text: '"<b>" + year'
views:
  - name: All
    order: [file.name, author, year, owned, formula.markup, formula.text]
    groupBy: status
    summaries: {year: Min}
  - {name: Covers, type: cards, image: cover, order: [file.name, author]}
  - {name: Board, type: board, groupBy: status, groupOrder: [Planned], order: [file.name, genres]}
`

test('views are printed and saved as HTML in every layout, and a bad one spoils no other', async ({
  editor,
  page,
  context,
  device,
}) => {
  await device.addAll(library)
  await device.attach('Books.base', books)
  await device.attach('dot.png', Buffer.from(dot, 'base64'))
  await device.add({ title: 'Emma', body: '---\ntags: [book]\ncover: "[[dot.png]]"\n---\n' })
  const written = 'filters: author == this\nviews: [{type: list, order: [file.name, year]}]'
  await device.add({ title: 'Frank Herbert', body: fenced(written) })
  const embeds = ['Books.base', 'Books.base#Covers', 'Books.base#Board', 'Frank Herbert']
  await editor.open(
    ['Sample\nMy shelf', fenced('filters: year >'), ...embeds.map((name) => `![[${name}]]`)].join(
      '\n\n',
    ),
  )

  const html = await saveAsHtml(page)
  expect(html).not.toMatch(/<script|example\.org|views:/)
  const saved = await context.newPage()
  await saved.setContent(html)
  const [bad, table, cards, board, list] = await saved.locator('.page-view').all()
  await expect(saved.getByRole('columnheader').first()).toHaveText('Name')
  await expect(saved.locator('h1, h1 + p')).toHaveText(['Sample', 'My shelf'])
  await expect(bad).toHaveText('The expression is incomplete.')
  await expect(table.getByRole('row', { name: 'Dune' }).getByRole('cell')).toHaveText([
    'Dune',
    'Frank Herbert',
    '1965',
    '☑',
    '1965',
    '<b>1965',
  ])
  await expect(table.locator('.page-view-summary').last()).toHaveText('Minimum 1871')
  await expect(cards.locator('.page-card')).toHaveCount(6)
  await expect(cards.locator('img')).toHaveJSProperty('naturalWidth', 1)
  await expect(board.getByRole('heading')).toHaveText([
    'Planned (1)',
    'Finished (2)',
    'Reading (1)',
    'No value (2)',
  ])
  await expect(list.getByRole('listitem')).toHaveText(['Dune, 1965'])
  await saved.close()

  await page.evaluate(() => {
    window.print = () => document.body.setAttribute('data-printed', '')
  })
  await runCommand(page, 'Print')
  await (await whenPrepared(page)).click()
  await expect(page.locator('body')).toHaveAttribute('data-printed')
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('.paper').getByRole('cell', { name: '三体' })).toBeVisible()
})
