import type { Page } from '@playwright/test'
import { reveal, type State } from './state-actions.ts'
import type { FakeMain } from './support/fake-main.ts'
import { everyConstruct, showcase } from './support/sample-notes.ts'
import { someNotes } from './support/worlds.ts'

/** The usual notes, all on every device as the sidebar says, with this text in the one that opens. */
const withText = (body: string) => (main: FakeMain) => {
  const [first, ...others] = someNotes
  main.answers['links/resolve'] = async ({ links }) =>
    links.map(({ name }) => {
      const found = main.notes.list().find(({ title }) => title.startsWith(name))
      return found === undefined ? null : { id: found.id, title: found.title }
    })
  for (const note of [{ ...first, body, tags: ['kitchen'], age: 0 }, ...others])
    main.notes.add({ ...note, durability: main.notes.durabilityOfEdit })
}

const afterKey = (key: string) => async (page: Page) => {
  await reveal(page, 'main')
  await page.locator('.cm-content').press(key)
}

/** The editor. `writing-1440-light.png` is the README's picture. */
export const writingStates: readonly State[] = [
  {
    name: 'writing',
    set: withText(showcase),
    go: async (page) => {
      await reveal(page, 'main')
      await page.locator('.md-diagram img').first().waitFor({ state: 'attached' })
    },
  },
  { name: 'writing-constructs', set: withText(everyConstruct) },
  { name: 'writing-source', set: withText(everyConstruct), go: afterKey('Control+Shift+E') },
  { name: 'writing-reading', set: withText(everyConstruct), go: afterKey('Control+e') },
]
