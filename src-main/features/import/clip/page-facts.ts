/** A clipped note's title and properties. */
import { withinBytes } from '../../../../src-shared/base/utf8.ts'
import { type HtmlElement, selectAll } from '../../../../src-shared/html/dom.ts'
import { isPageAddress } from '../../../../src-shared/ipc/clips.ts'
import { titleLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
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
  return valuesOf(root, [
    '[itemprop="datePublished"]',
    'meta[name="article:published_time"]',
    'meta[name="citation_publication_date"],meta[name="citation_date"]',
    'meta[name="date"],meta[name="dc.date"],meta[name="DC.date"],meta[name="DC.date.issued"]',
    'time[pubdate],time.published,time.dt-published',
    'article time[datetime]',
  ])
}

/** Some sites mark their titles with invisible characters, which nobody could type in a link. Joiners belong to words and emoji. */
export function typeable(title: string): string {
  return onOneLine(title.replace(/[\u200b\u202a-\u202e\u2060-\u2064\ufeff]/g, ''))
}

/** A title that only adds the site's name to one of the main `headings` loses it. */
export function titleOf(written: string, headings: readonly string[]): string | null {
  const whole = typeable(written)
  const isWithoutSite = (heading: string): boolean =>
    whole.startsWith(heading) && /^ ?[-|·•–—»_] ?\S/.test(whole.slice(heading.length).trimStart())
  const title =
    headings.find((each) => each !== '' && isWithoutSite(each)) ?? (whole || headings[0])
  return (
    title
      ?.slice(0, titleLengthMax)
      .replace(/\p{Surrogate}/gu, '')
      .trim() || null
  )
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
  const properties = {
    source,
    author: withinBytes(onOneLine(author).replace(/^by:? /i, ''), authorBytesMax),
    date: dates.map(dayOf).find(Boolean),
  }
  let text = ''
  for (const [name, value] of Object.entries(properties)) {
    const set = value ? setProperty(text, name, { kind: 'set', value }) : null
    if (set?.ok) text = set.value.text
  }
  return text && `${text.trimEnd()}\n\n`
}
