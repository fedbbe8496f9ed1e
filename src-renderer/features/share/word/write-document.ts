/** Turns the prepared page into the bytes of a Word document. It needs no DOM. */
import {
  Document,
  type FileChild,
  Footer,
  type IContext,
  type IXmlableObject,
  Packer,
  PageNumber,
  Paragraph,
  TableOfContents,
  TextRun,
} from 'docx'
import { htmlToContent } from 'docx/html'
import { estimatePageNumbersWith } from 'docx/layout'
import { latexToMath } from 'docx/math'
import { wordTex } from './equations.ts'
import { marginTwips, paperTwips, textAreaOf, type WordRequest } from './request.ts'
import { styleMap, stylesheet, tableStyles, wordStyles } from './styles.ts'

// The library takes a run whose text is `CURRENT` or `SECTION` for a field. No text of a page has a NUL.
for (const name of Object.keys(PageNumber)) Object.assign(PageNumber, { [name]: `\0${name}` })

/** The table of contents goes between the title and what follows it. */
const breakAfterContents = '#word-title + * { break-before: page }'

export async function writeDocument(
  { title, html, pictures, paper, contents }: WordRequest,
  onConverted: () => void,
): Promise<Uint8Array<ArrayBuffer>> {
  const maxImageWidth = textAreaOf(paper).width
  const blocks: readonly FileChild[] = htmlToContent(html, {
    styleMap,
    stylesheet: contents === null ? stylesheet : stylesheet + breakAfterContents,
    images: pictures,
    maxImageWidth,
  })
  for (const block of blocks) displayEquationsOf(block)
  onConverted()
  const pageNumber = new TextRun({ children: [PageNumber.CURRENT] })
  const margin = { top: marginTwips, right: marginTwips, bottom: marginTwips, left: marginTwips }
  const document = new Document({
    title,
    creator: '',
    lastModifiedBy: '',
    styles: wordStyles,
    externalStyles: tableStyles,
    ...(contents === null ? {} : { pageNumbers: estimatePageNumbersWith({ guess: true }) }),
    sections: [
      {
        properties: { page: { size: paperTwips[paper], margin } },
        footers: {
          default: new Footer({
            children: [new Paragraph({ style: 'Footer', children: [pageNumber] })],
          }),
        },
        children: blocks.toSpliced(1, 0, ...(contents === null ? [] : tableOfContents(contents))),
      },
    ],
  })
  return new Uint8Array(await Packer.toArrayBuffer(document))
}

/** If not, the library takes the equation's MathML, of which it leaves out boxes and strokes. */
export function isReadAsTex(tex: string): boolean {
  try {
    latexToMath(wordTex(tex))
    return true
  } catch {
    return false
  }
}

/** Its page numbers are estimates, so it is marked for Word to update. */
function tableOfContents(heading: string): readonly FileChild[] {
  return [
    new Paragraph({ style: 'TOCHeading', text: heading }),
    new TableOfContents(heading, { hyperlink: true, headingStyleRange: '1-3', beginDirty: true }),
  ]
}

/** The library writes every equation as part of a line, with small fractions and with limits at the side. */
function displayEquationsOf(block: FileChild): void {
  const write = block.prepForXml.bind(block)
  block.prepForXml = (context: IContext) => {
    const xml = write(context)
    const parts: IXmlableObject[] = Array.isArray(xml?.['w:p']) ? xml['w:p'] : []
    const at = parts.findIndex((part) => 'm:oMath' in part)
    if (at > 0 && JSON.stringify(parts[0]).includes('"Equation"'))
      parts[at] = { 'm:oMathPara': [parts[at]] }
    return xml
  }
}
