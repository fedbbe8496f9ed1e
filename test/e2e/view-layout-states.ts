import type { Page } from '@playwright/test'
import { reveal, type State } from './state-actions.ts'
import { library, shelf } from './support/sample-views.ts'

function shelfState(name: string, body: string, go?: (page: Page) => Promise<void>): State {
  return {
    name: `layout-${name}`,
    isAlone: true,
    set: (device) => device.addAll([...library, { body }]),
    go: async (page) => {
      await reveal(page, 'main')
      await page.locator('.rows').waitFor()
      await go?.(page)
    },
  }
}

const byStatus = 'groupBy: {property: status, direction: DESC}'
const table = ['type: table', 'order: [file.name, author, year, genres, owned, started]']
const formulas = `formulas:
  mark: icon(if(owned, "library", "home"))
  since: date("2025-01-01") - started
  styled: html("<b>" + year + "</b> <i>AD</i>")
  broken: number(author)
`

export const viewLayoutStates: readonly State[] = [
  shelfState('table', shelf([...table, 'sort: [{property: year, direction: ASC}]'])),
  shelfState('groups', shelf([...table, byStatus, 'summaries: {year: Average, owned: Checked}'])),
  shelfState(
    'values',
    shelf(
      [
        'type: table',
        'rowHeight: medium',
        'order: [formula.mark, formula.since, formula.styled, formula.broken, tags, cover]',
      ],
      formulas,
    ),
  ),
  shelfState('editing', shelf(['type: table', 'order: [file.name, genres]']), async (page) => {
    await page.getByRole('gridcell', { name: 'Fantasy' }).click()
    await page.keyboard.type('o')
    await page.getByRole('option', { name: 'Utopia', exact: true }).waitFor()
  }),
  shelfState(
    'refused',
    shelf(['type: table', 'order: [year, genres, file.name]', 'columnSize: {note.genres: 150}']),
    async (page) => {
      await page.getByRole('gridcell', { name: '1965' }).click()
      await page.keyboard.type('o')
      await page.getByRole('gridcell', { name: '1968' }).click({ button: 'right' })
      await page.getByRole('menuitem', { name: 'Rename…' }).waitFor()
    },
  ),
  shelfState('empty', shelf([...table, 'filters: year > 3000'])),
  shelfState(
    'cards',
    shelf([
      'type: cards',
      'order: [file.name, author, genres]',
      'image: note.cover',
      'imageAspectRatio: 0.6',
    ]),
  ),
  shelfState('list', shelf(['type: list', 'order: [file.name, author, year]', byStatus])),
  shelfState('board', shelf(['type: board', 'order: [file.name, author, genres]', byStatus])),
]
