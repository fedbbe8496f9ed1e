import { createHash } from 'node:crypto'
import { dataIn } from '../../../../src-shared/basics/data-address.ts'
import { cleanListings } from '../../../../src-shared/html/code-listings.ts'
import { type HtmlElement, parseHtml, selectAll } from '../../../../src-shared/html/dom.ts'
import { escapeMarkdown } from '../../../../src-shared/html/escape.ts'
import { markHiddenText } from '../../../../src-shared/html/hidden-text.ts'
import { elementToMarkdown, htmlToText } from '../../../../src-shared/html/to-markdown.ts'
import {
  convertWordEquations,
  markTrackedChanges,
} from '../../../../src-shared/html/word-markup.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { encodingNamed } from '../../../core/note-files/reading/encoding.ts'
import { warning } from '../../../core/note-files/reading/report-lines.ts'
import type { ImportItem } from '../importer.ts'
import { type AttachmentFolder, placeAttachment } from './attachment-folder.ts'
import { parseWellFormed } from './light-dom.ts'
import { expectedText, lossReport, lostWords, parsedText, textOfMarkup } from './lost-words.ts'
import { withExtension } from './note-paths.ts'
import { noFindings, wordReport } from './word-report.ts'

export interface HtmlRules {
  /** Rewrites what is particular to the app. */
  prepare?(root: HtmlElement): void
  /** The new destination of a link or picture; null keeps it. */
  resolve?(address: string, element: HtmlElement): string | null
  /** For the files that are embedded in it. */
  readonly folder?: AttachmentFolder | undefined
}

/** Converts the HTML of the note at `path`, and yields the files that are embedded in it. Use it with `yield*`. */
export function* convertHtml(
  html: string,
  path: string,
  rules: HtmlRules = {},
): Generator<ImportItem, string> {
  try {
    const wellFormed = parseWellFormed(html)
    const repaired = wellFormed === null ? asHtml(html) : html
    const root = wellFormed ?? parseHtml(repaired)
    const unparsed = wellFormed === null ? lostWords(textOfMarkup(repaired), parsedText(root)) : []
    rules.prepare?.(root)
    markHiddenText(root, 'word')
    const findings = {
      ...noFindings(),
      unconvertedEquations: convertWordEquations(root),
      hasTrackedChanges: markTrackedChanges(root),
    }
    // Line numbers and buttons are not the page's words.
    cleanListings(root)
    const expected = expectedText(root)
    for (const element of selectAll(root, 'a,img,video,audio,source,embed,iframe')) {
      const attribute = element.nodeName === 'A' ? 'href' : 'src'
      const address = element.getAttribute(attribute)?.trim()
      if (!address) continue
      const changed = /^data:/i.test(address)
        ? yield* extractData(address, path, rules.folder)
        : rules.resolve?.(address, element)
      if (typeof changed === 'string') element.setAttribute(attribute, changed)
    }
    const markdown = elementToMarkdown(root)
    yield* wordReport(path, findings)
    yield* lossReport(path, [...unparsed, ...lostWords(expected, markdown)])
    return markdown
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause
    yield warning(
      path,
      message('import.html-nested', 'Its HTML is nested too deeply. Only the text was kept.'),
    )
    return escapeMarkdown(htmlToText(html))
  }
}

/** Turns a `data:` address into an attachment, and returns the link to it. */
function* extractData(
  address: string,
  from: string,
  folder?: AttachmentFolder,
): Generator<ImportItem, string> {
  const { type, bytes } = dataIn(address)
  const name = withExtension(type.startsWith('image/') ? 'image' : 'attachment', type)
  const hash = createHash('md5').update(bytes).digest('hex')
  const { path, link } = placeAttachment(hash, name, from, folder)
  yield { kind: 'attachment', file: { path, bytes: [bytes] } }
  return link
}

/** How far into a page its encoding may be declared. */
const declarationBytesMax = 8192

/** The encoding that a page's `meta` element or XML declaration names; null if it names none that it can be in. */
export function declaredEncoding(page: Uint8Array): string | null {
  const head = Buffer.from(page.subarray(0, declarationBytesMax)).toString('latin1')
  const label = /<(?:meta\b[^>]*charset|\?xml\b[^>]*encoding)\s*=\s*["']?([\w-]+)/i.exec(head)?.[1]
  const encoding = encodingNamed(label ?? '')
  // A page in which this could be read is not UTF-16, although Word writes `charset=unicode`.
  return encoding?.startsWith('utf-16') ? null : encoding
}

const voidName = /^(area|base|br|col|embed|hr|img|input|link|meta|param|source|track|wbr)$/i
/** An HTML parser takes all that follows for the content of these, and the note shows none of it. */
const swallowingName =
  /^(script|style|title|textarea|iframe|noscript|noframes|noembed|template|select|video|audio|object|xmp)$/i
const selfClosed = /<([a-z][\w:-]*)((?:\s+[\w:.-]+(?:\s*=\s*(?:"[^"]*"|'[^']*'))?)*)\s*\/>/gi

/** Rewrites what only XML has, so that an HTML parser reads it as it was meant: `<script/>` and CDATA sections. */
function asHtml(markup: string): string {
  const isXhtml = /<\?xml\s|\/1999\/xhtml|DTD XHTML/.test(markup.slice(0, 2048))
  const [first = '', ...sections] = isXhtml ? markup.split('<![CDATA[') : [markup]
  const escaped = sections.map((section) => {
    const end = section.indexOf(']]>')
    if (end < 0) return section
    return (
      section.slice(0, end).replaceAll('&', '&amp;').replaceAll('<', '&lt;') +
      section.slice(end + 3)
    )
  })
  return (first + escaped.join('')).replace(selfClosed, (tag, name: string, attributes: string) =>
    (isXhtml ? !voidName.test(name) : swallowingName.test(name))
      ? `<${name}${attributes}></${name}>`
      : tag,
  )
}
