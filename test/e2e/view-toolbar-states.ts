import type { Page } from '@playwright/test'
import { reveal, type State } from './state-actions.ts'
import { books, booksBase, fenced } from './support/sample-books.ts'
import type { TestDevice } from './support/test-device.ts'

const withText = (text: string) => async (device: TestDevice) => {
  await device.attach('Books.base', booksBase)
  await device.attach('Latin.base', Buffer.from([0xe9]))
  await device.addAll([...books, { body: `# Reading\n\nWhat is on the shelf.\n\n${text}\n` }])
}

/** Presses the buttons with these names, one after the other. */
const pressing =
  (...names: readonly (string | RegExp)[]) =>
  async (page: Page) => {
    await reveal(page, 'main')
    await page.locator('.base[aria-busy="false"]').first().waitFor()
    for (const name of names)
      await page.locator('.base').getByRole('button', { name, exact: true }).first().click()
  }

const embedded = (name: string, go: NonNullable<State['go']>): State => ({
  name: `view-${name}`,
  isAlone: true,
  set: withText('![[Books.base#Read]]'),
  go,
})

const faulty = [
  fenced('filters: year > > 3'),
  fenced(
    'filters: file.hasTag("book")\nformulas:\n  age: yeer(2) - year\nviews:\n  - type: map\n    limit: 1\n    order: [file.name, formula.age]',
  ),
  '![[Latin.base]]',
]

export const viewToolbarStates: readonly State[] = [
  {
    name: 'view-in-callout',
    isAlone: true,
    set: withText(`> [!note] Books\n${fenced(booksBase, '> ')}`),
    go: pressing(),
  },
  { name: 'view-faults', isAlone: true, set: withText(faulty.join('\n\n')), go: pressing() },
  embedded('filter', pressing(/^Filter/)),
  embedded('filter-shared', async (page) => {
    await pressing(/^Filter/)(page)
    await page.getByText(/^All views/).click()
  }),
  embedded('yaml-invalid', async (page) => {
    await pressing('Read', 'Edit YAML')(page)
    await page.getByRole('textbox', { name: 'YAML' }).fill('views:\n  - name: a: b')
  }),
  embedded('sort', pressing(/^Sort \d/)),
  embedded('properties', pressing('Properties')),
  embedded('switcher', pressing('Read')),
  embedded('settings', pressing('Read', 'Settings of “Read”', 'Cards')),
  embedded('yaml', pressing('Read', 'Edit YAML')),
  embedded('tab', async (page) => {
    await pressing('Open Books.base')(page)
    await page.locator('.base-page').getByText('Dune').waitFor()
  }),
  embedded('formula', async (page) => {
    await pressing('Properties', 'Add formula')(page)
    await page.getByRole('textbox', { name: 'Formula' }).fill('2026 - year.rund()')
    await page.locator('.base-fault mark').waitFor()
  }),
  {
    name: 'view-new',
    isAlone: true,
    set: withText(''),
    go: async (page) => {
      await reveal(page, 'main')
      await page.locator('.cm-content').press('ControlOrMeta+End')
      await page.keyboard.type('/table view')
      await page.getByRole('option', { name: 'Table view', exact: true }).click()
      await page.getByRole('dialog', { name: 'Filter' }).waitFor()
    },
  },
]
