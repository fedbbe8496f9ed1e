/** Dataview queries in a note: they follow the notes, tick tasks, name their faults, and go on paper. */
import { expect } from '@playwright/test'
import { test } from './support/editor-page.ts'
import { books } from './support/sample-books.ts'
import { saveAsHtml } from './support/share-dialog.ts'

const fenced = (query: string, language = 'dataview') => `\`\`\`${language}\n${query}\n\`\`\``

test('queries show live, are read-only but for their tasks, and are saved as HTML', async ({
  editor,
  page,
  context,
  device,
}) => {
  await page.setViewportSize({ width: 1280, height: 1400 })
  await device.addAll(books)
  const errands = 'Errands\n\n- [ ] Return [[Dune]]\n- [ ] Water\n- [ ] Water\n- [x] Sweep\n'
  await device.add({ body: errands })
  const text = [
    'Shelf',
    fenced('TABLE year AS "Year" FROM #book\nWHERE year < 1970 SORT year'),
    `> [!note]\n${fenced('LIST rows.file.link FROM #book GROUP BY status').replace(/^/gm, '> ')}`,
    fenced('TASK WHERE !completed'),
    fenced('LIST\nWHERE file.lists'),
    fenced('dv.paragraph("ran")', 'dataviewjs'),
    'The end',
  ].join('\n\n')
  await editor.open(text)
  const queries = page.getByRole('group', { name: 'Dataview query' })
  const table = queries.nth(0)
  const tasks = queries.nth(2)
  const bad = queries.nth(3)

  await expect(table.getByRole('columnheader')).toHaveText(['Name', 'Year'])
  await expect(table.getByRole('gridcell')).toHaveText(['Solaris', '1961', 'Dune', '1965'])
  await expect(queries.nth(1).getByRole('gridcell').first()).toContainText('read: Dune')
  await expect(page.locator('.md-script-notice')).toContainText('doesn’t run JavaScript')
  await table.getByRole('gridcell', { name: '1961' }).click()
  await page.keyboard.press('Delete')
  await page.keyboard.type('7')
  await expect(table.getByRole('gridcell', { name: '1961' })).toHaveAttribute(
    'aria-readonly',
    'true',
  )

  // The ticked row stays under the pointer, and its twin stays open.
  await tasks.getByRole('checkbox', { name: 'Water' }).last().click()
  await expect
    .poll(() => device.text(books.length))
    .toBe(errands.replace('[ ] Water\n- [x]', '[x] Water\n- [x]'))
  await expect(tasks.locator('.base-count')).toHaveText('2 results')
  await expect(tasks.getByRole('checkbox', { checked: true })).toHaveCount(1)
  await page.keyboard.press('Space')
  await expect.poll(() => device.text(books.length)).toBe(errands)
  await expect(tasks.getByRole('checkbox', { checked: false })).toHaveCount(3)

  await device.add({ body: '# Emma\n#book\n\nyear:: 1815' })
  await expect(bad.locator('mark')).toHaveText('lists')
  expect(await editor.saved()).toBe(text)
  await bad.getByRole('button', { name: 'Line 2, column 12' }).click()
  await expect(table.getByRole('gridcell').first()).toHaveText('Emma')
  await page.keyboard.type('x')
  await expect(bad.locator('.base-count')).toHaveText('0 results')

  const html = await saveAsHtml(page)
  const saved = await context.newPage()
  await saved.setContent(html)
  const printed = saved.locator('.page-view')
  await expect(printed.nth(0).getByRole('row').nth(1).getByRole('cell')).toHaveText([
    'Emma',
    '1815',
  ])
  await expect(printed.nth(2).getByRole('listitem').first()).toHaveText('☐ Return Dune Errands')
  await expect(saved.locator('pre')).toHaveText('dv.paragraph("ran")')
  await expect(saved.locator('.md-script-notice')).toBeVisible()
})

test('inline queries and tasks fences show live, in embeds and in HTML, and code stays code', async ({
  editor,
  page,
  context,
  device,
}) => {
  await device.add({
    body: '# Chores\n\nroom:: hall\n\nIn the `= this.room`.\n\n- [/] Paint\n- [x] Sweep\n',
  })
  const code = ['=SUM(A1)', '==', '=', '=> this.x', '=date(A1)', '= this.run()']
  const text = [
    'Plan',
    'Twice is `= this.size * 2`, see `= elink("https://example.org", "the shop")`.',
    code.map((each) => `\`${each}\``).join(' '),
    '![[Chores]]',
    fenced('not done\ngroup by filename', 'tasks'),
    fenced('not done\nurgent only', 'tasks'),
    'size:: 2',
  ].join('\n\n')
  await editor.open(text)
  const values = page.locator('quire-value')
  await expect(values).toHaveText(['4', 'the shop', '= this.run()', 'hall'])
  await expect(values.getByRole('link')).toHaveText('the shop')
  const queries = page.getByRole('group', { name: 'Tasks query' })
  await expect(queries.last()).toContainText('doesn’t understand “urgent only”')
  await editor.enter('End')
  await page.keyboard.type('1')
  await expect(values.first()).toHaveText('42')
  await values.first().click()
  await page.keyboard.type('0')
  await page.keyboard.press('Home')
  await expect(values.first()).toHaveText('420')

  const html = await saveAsHtml(page)
  const saved = await context.newPage()
  await saved.setContent(html)
  await expect(saved.locator('p', { hasText: 'Twice' })).toHaveText('Twice is 420, see the shop.')
  await expect(saved.locator('.page-embed')).toContainText('In the hall.')
  await expect(saved.locator('code')).toHaveText(code)
  await expect(saved.locator('.page-view li')).toHaveText('[/] Paint Chores')
  await saved.close()

  await queries.getByRole('checkbox', { name: 'Paint' }).click()
  await expect.poll(() => device.text(0)).toContain('- [x] Paint')
  await expect(queries.first().locator('.base-count')).toHaveText('0 results')
})
