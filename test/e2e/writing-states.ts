import type { Page } from '@playwright/test'
import { reveal, type State } from './state-actions.ts'
import { svgPicture } from './support/editor-page.ts'
import { someNotes } from './support/sample-library.ts'
import { everyConstruct, showcase } from './support/sample-notes.ts'
import type { TestDevice } from './support/test-device.ts'

/** The usual notes, with this text in the one that opens. */
const withText = (body: string) => (device: TestDevice) => {
  const [first, ...others] = someNotes
  return device.addAll([{ ...first, body, tags: ['kitchen'], age: 0 }, ...others])
}

const afterKey = (key: string) => async (page: Page) => {
  await reveal(page, 'main')
  await page.locator('.cm-content').press(key)
}

const titled = async (device: TestDevice) => {
  const title = 'What to plant along the north wall, and what to leave alone'
  const text =
    'Press ![[icon.svg]] to see [[Plum tart]], or [the nursery](https://example.org) and www.example.org.'
  await device.attach('icon.svg', svgPicture(20, 20))
  await device.addAll([
    {
      title,
      body: `---\nseason: spring\n---\n# ${title}\n${text}\n\n## Ferns\n\nShade suits them.`,
      tags: ['garden'],
      pinned: true,
      age: 0,
    },
    ...someNotes,
  ])
}

const afterClick = (name: string) => async (page: Page) => {
  await reveal(page, 'main')
  await page.getByRole('button', { name, exact: true }).click()
}

/** The editor. */
export const writingStates: readonly State[] = [
  {
    name: 'writing',
    set: withText(showcase),
    go: async (page) => {
      await reveal(page, 'main')
      await page.locator('.md-diagram img').first().waitFor({ state: 'attached' })
      await page.mouse.move(0, 0)
    },
  },
  { name: 'writing-title', set: titled },
  {
    name: 'writing-find',
    set: withText(showcase),
    go: async (page) => {
      await afterKey('ControlOrMeta+f')(page)
      await page.keyboard.type('(cold')
      await afterClick('Replace')(page)
      await afterClick('Regular expression')(page)
      await page.locator('.find-problem').waitFor()
    },
  },
  { name: 'writing-menu', set: withText(showcase), go: afterClick('More actions') },
  { name: 'writing-format', set: withText(showcase), go: afterClick('Format') },
  { name: 'writing-constructs', set: withText(everyConstruct) },
  { name: 'writing-source', set: withText(everyConstruct), go: afterKey('ControlOrMeta+Shift+E') },
  { name: 'writing-reading', set: withText(everyConstruct), go: afterKey('ControlOrMeta+e') },
]
