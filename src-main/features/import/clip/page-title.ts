/** A clipped note's title. It loses the site's name only if the page shows which part that is. */
import { utf8Length } from '../../../../src-shared/basics/utf8.ts'
import {
  ancestorsOf,
  classOf,
  closest,
  type HtmlElement,
  selectAll,
} from '../../../../src-shared/html/dom.ts'
import { titleLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { onOneLine } from '../../../../src-shared/notes/title.ts'

/** A longer heading is taken for the article's. */
export const siteNameBytesMax = 30

const separator =
  /\s+(?:[-|·•–—»_/]|::)\s+| _|:\s+|\s*[|｜·•—»]\s*|(?<=\p{Lo})[-_]|[-_](?=\p{Lo})/gu

/** Some sites mark their titles with invisible characters, which nobody could type in a link. Joiners belong to words and emoji. */
export function typeable(title: string | null | undefined): string {
  return onOneLine((title ?? '').replace(/[\u200b\u202a-\u202e\u2060-\u2064\ufeff]/g, ''))
}

const keyOf = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

/** Whether the heading is the site's logo. */
export function namesSite(heading: HtmlElement): boolean {
  const link = heading.querySelector('a') ?? closest(heading, /^A$/)
  if (/^(https?:\/\/[^/]+\/?|\/)$/.test(link?.getAttribute('href') ?? ''))
    return !closest(heading, /^ARTICLE$/)
  return [heading, ...ancestorsOf(heading).slice(0, 1)].some((each) =>
    /site-?(title|name|header)|\b(logo|brand|masthead)\b/i.test(
      `${classOf(each)} ${each.getAttribute('id')}`,
    ),
  )
}

interface Found {
  readonly title?: string | null | undefined
  readonly siteName?: string | null | undefined
}

/** How surely each text names the article. Below zero, it names the site. */
function ranksIn(
  root: HtmlElement,
  { siteName }: Found,
  pageUrl: string | null,
): Map<string, number> {
  const ranks = new Map<string, number>()
  for (const heading of selectAll(root, 'h1,h2,h3')) {
    const key = keyOf(heading.textContent ?? '')
    const isOfArticle =
      closest(heading, /^ARTICLE$/) ||
      /(entry|post|article)[-_]*title|headline/i.test(classOf(heading))
    const isInBanner =
      closest(heading, /^(HEADER|NAV|ASIDE|FOOTER)$/) && !closest(heading, /^MAIN$/)
    const rank = isOfArticle ? 2 : isInBanner ? 0 : 1
    ranks.set(key, namesSite(heading) ? -2 : Math.max(rank, ranks.get(key) ?? 0))
  }
  const host = URL.parse(pageUrl ?? '')?.hostname.replace(/^www\./, '') ?? ''
  // A heading may be about what the site is named after.
  for (const key of [host, host.split('.').at(-2) ?? ''].map(keyOf))
    ranks.set(key, (ranks.get(key) ?? 0) > 0 ? 0 : -2)
  ranks.set(keyOf(siteName ?? ''), -2)
  ranks.delete('')
  return ranks
}

/** The start or end of `whole` that is a heading or stands beside the site's name, whichever is surest. */
function articlePartOf(whole: string, rankOf: (text: string) => number): string | undefined {
  if (rankOf(whole) > 0) return whole
  const choices = [...whole.matchAll(separator)].flatMap(({ 0: sign, index }) => {
    const start = whole.slice(0, index)
    const end = whole.slice(index + sign.length)
    const [part, rest] = rankOf(start) > rankOf(end) ? [start, end] : [end, start]
    const lead = rankOf(part) - rankOf(rest)
    // A colon mostly parts a title from its subtitle.
    if (part === '' || lead < (sign.startsWith(':') ? 3 : 1)) return []
    const isHeadline =
      part.length > rest.length && (lead > 1 || utf8Length(part) > siteNameBytesMax)
    return rankOf(rest) < 0 || isHeadline ? [{ part, lead }] : []
  })
  return choices.sort((a, b) => b.lead - a.lead)[0]?.part
}

export function titleOf(root: HtmlElement, found: Found, pageUrl: string | null): string | null {
  const ranks = ranksIn(root, found, pageUrl)
  const rankOf = (text: string): number => ranks.get(keyOf(text)) ?? 0
  const proposed = typeable(found.title)
  const inTab = typeable(root.querySelector('title')?.textContent)
  // Readability cuts off the end of a long title, and some sites give their name as the title for sharing.
  const isStated = root.querySelector(
    'meta[property="og:title"],script[type="application/ld+json"]',
  )
  const isCut = rankOf(proposed) < 0 || (!isStated && inTab.startsWith(proposed))
  const whole = ((isCut && inTab) || proposed).slice(0, 2 * titleLengthMax)
  const heading = typeable(selectAll(root, 'h1').find((each) => !namesSite(each))?.textContent)
  const title =
    articlePartOf(whole, rankOf) ?? (rankOf(whole) < 0 ? heading || whole : whole || heading)
  return (
    title
      .slice(0, titleLengthMax)
      .replace(/\p{Surrogate}/gu, '')
      .trim() || null
  )
}
