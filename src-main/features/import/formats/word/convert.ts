/** A Word file as HTML. Mammoth converts it, after `spell-out.ts` has written into it what Mammoth does not read. */
import { textOfMarkup } from '../../text/lost-words.ts'
import { noFindings, type WordFindings } from '../../text/word-report.ts'
import { Numbering } from './numbering.ts'
import { hidingStyles, runStyleMap } from './runs.ts'
import { spellOut } from './spell-out.ts'
import { parseXml, writeXml, type XmlElement } from './xml.ts'

export const textPart = /^word\/(document|footnotes|endnotes|comments|header|footer)\d*\.xml$/
const convertedPart = /^word\/(document|footnotes|endnotes|comments)\d*\.xml$/
const numberingPart = /^word\/numbering\d*\.xml$/

const styleMap = [
  ...runStyleMap,
  'u => u',
  'highlight => mark',
  'comment-reference => sup',
  "p[style-name='Title'] => h1:fresh",
  "p[style-name='Quote'] => blockquote > p:fresh",
]

interface WordHtml {
  readonly html: string
  /** The text of all parts, to compare with that of the HTML. */
  readonly written: string
  readonly findings: WordFindings
}

/** `members` are the files of the zip, by their paths. Throws if the document is damaged. */
export async function wordToHtml(members: ReadonlyMap<string, Buffer>): Promise<WordHtml> {
  const parsed = (name: RegExp): XmlElement | undefined => {
    const found = [...members].find(([path]) => name.test(path))
    return found && parseXml(found[1].toString())
  }
  const styles = parsed(/^word\/styles\d*\.xml$/)
  const numbering = new Numbering(parsed(numberingPart), styles)
  const hiding = hidingStyles(styles)
  const findings = noFindings()
  const texts: string[] = []
  const files = new Map<string, Buffer>()
  for (const [path, bytes] of members) {
    // Without it, Mammoth makes no lists of its own.
    if (numberingPart.test(path)) continue
    let content = bytes
    if (convertedPart.test(path)) {
      const part = parseXml(bytes.toString())
      spellOut(part, numbering, hiding, findings)
      content = Buffer.from(writeXml(part))
    }
    if (textPart.test(path)) texts.push(textOfPart(content.toString()))
    // The file that names the main part is hidden, so it is no member. Mammoth then takes the usual name.
    const usual = path.replace(/^(word\/(?:_rels\/)?document)\d+(?=\.xml)/, '$1')
    files.set(members.has(usual) ? path : usual, content)
  }
  const file = {
    exists: (path: string) => files.has(path),
    read: async (path: string, encoding?: BufferEncoding) => {
      const bytes = files.get(path)
      if (bytes === undefined) throw new Error(`no ${path}`)
      return encoding === undefined ? bytes : bytes.toString(encoding)
    },
  }
  const { default: mammoth } = await import('mammoth')
  const options = { styleMap, externalFileAccess: false }
  const { value: html } = await mammoth.convertToHtml({ file } as never, options)
  return { html, written: texts.join('\n'), findings }
}

/** Without field codes. A word may be spread over several runs. */
function textOfPart(xml: string): string {
  const pieces = xml.matchAll(/<[wm]:t(?:\s[^<>]*)?>([^<]*)|<\/w:p>|<w:(?:tab|br|cr)\b/g)
  return textOfMarkup(Array.from(pieces, ([, text]) => text ?? ' ').join(''))
}
