/** The manual's pages, and the places in them that links lead to. */
import { headingSlug } from '../../../src-shared/links/anchors.ts'
import { headingsOf } from '../../../src-shared/markdown/structure.ts'

export interface ManualPage {
  /** Its name in docs/, such as `devices.md`. */
  readonly file: string
  readonly title: string
  /** Markdown, with wrapped lines. */
  readonly text: string
}

export interface ManualChapter {
  readonly title: string
  readonly pages: readonly ManualPage[]
}

export interface Place {
  readonly page: ManualPage
  /** Which of the page's headings, counted from its title at 0. */
  readonly heading: number
}

/** Where an address such as `devices.md#add-a-device` leads. Null: the app has no such page, or the page no such heading. */
export function placeOf(pages: readonly ManualPage[], address: string): Place | null {
  const [file, slug] = address.split('#')
  const page = pages.find((each) => each.file === file)
  if (page === undefined) return null
  if (slug === undefined) return { page, heading: 0 }
  const heading = headingsOf(page.text).findIndex(({ text }) => headingSlug(text) === slug)
  return heading < 0 ? null : { page, heading }
}
