import type { Page } from '@playwright/test'
import { reveal, type State } from './state-actions.ts'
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
  { name: 'writing-source', set: withText(everyConstruct), go: afterKey('ControlOrMeta+Shift+E') },
  { name: 'writing-reading', set: withText(everyConstruct), go: afterKey('ControlOrMeta+e') },
]
