/** A clipped note's title and properties. */
import { withinBytes } from '../../../../src-shared/basics/utf8.ts'
import { type HtmlElement, selectAll } from '../../../../src-shared/html/dom.ts'
import { isPageAddress } from '../../../../src-shared/ipc/clips.ts'
import { linkInValue } from '../../../../src-shared/markdown/front-matter-links.ts'
import { onOneLine } from '../../../../src-shared/notes/title.ts'
import { setProperty } from '../../../../src-shared/properties/set-property.ts'
import { isDate } from '../../../../src-shared/time/local-time.ts'
import { timeFrom } from '../../../core/note-files/reading/dates.ts'

const authorBytesMax = 500

function valuesOf(root: HtmlElement, selectors: readonly string[]): string[] {
  return selectors
    .flatMap((selector) => selectAll(root, selector).slice(0, 1))
    .map((element) => {
      const values = ['content', 'datetime', 'href'].map((name) => element.getAttribute(name))
      return (values.find(Boolean) ?? element.textContent ?? '').trim()
    })
}

/** The address that a saved page gives for itself. */
export function ownAddressOf(root: HtmlElement): string | null {
  const addresses = valuesOf(root, ['link[rel="canonical"]', 'meta[property="og:url"]'])
  return addresses.find(isPageAddress) ?? null
}

/** Dates of publication in the places that Readability does not read, the most reliable first. */
export function publishedIn(root: HtmlElement): readonly string[] {
  const data = selectAll(root, 'script[type="application/ld+json"]').map((each) => each.textContent)
  const stated = valuesOf(root, [
    '[itemprop="datePublished"]',
    'meta[name="article:published_time"],meta[property="og:published_time"]',
    'meta[name="citation_publication_date"],meta[name="citation_date"]',
    'meta[name="date"],meta[name="dc.date"],meta[name="DC.date"],meta[name="DC.date.issued"]',
    'time[pubdate],time.published,time.dt-published',
    'article time[datetime]',
  ])
  return [...stated, /"datePublished"\s*:\s*"([^"]+)/.exec(data.join())?.[1] ?? '']
}

/** The day as the publisher wrote it, whatever this device's zone. */
function dayOf(written: string): string | null {
  const [day = ''] = /^\d{4}-\d\d-\d\d/.exec(written) ?? []
  if (isDate(day)) return day
  const withoutTime = written.replace(/[ ,T]+(at )?\d{1,2}:\d\d.*/, '')
  return timeFrom(`${withoutTime} 00:00Z`)?.slice(0, 10) ?? null
}

interface Facts {
  readonly source: string | null
  readonly author: string
  /** The first that can be read counts. */
  readonly dates: readonly string[]
}

/** With the empty line after it. What is not known is left out. */
export function frontMatterFor({ source, author, dates }: Facts): string {
  const name = withinBytes(onOneLine(author).replace(/^by:? |\p{Surrogate}/giu, ''), authorBytesMax)
  const properties = {
    source,
    // A page must not link to the user's notes.
    author: linkInValue(name) === null ? name : name.replaceAll('[', '\\['),
    date: dates.map(dayOf).find(Boolean),
  }
  let text = ''
  for (const [name, value] of Object.entries(properties)) {
    const set = value ? setProperty(text, name, { kind: 'set', value }) : null
    if (set?.ok) text = set.value.text
  }
  return text && `${text.trimEnd()}\n\n`
}
