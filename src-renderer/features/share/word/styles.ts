/** The styles of a Word document, and which parts of the page get them. The names are Word's own, which it translates. */
import type { IBaseParagraphStyleOptions, IStylesOptions } from 'docx'

/** Sizes are in half points, and distances in twentieths of a point. */
const codeFont = { font: 'Consolas', size: 19 } as const
const codeShading = { type: 'clear', fill: 'F3F3F3', color: 'auto' } as const
/** Without the rule, LibreOffice takes the height as exact, and cuts pictures and equations. */
const singleSpaced = { line: 240, lineRule: 'auto' } as const

function heading(level: number, size: number): IBaseParagraphStyleOptions {
  return {
    run: { size, bold: true, italics: level > 4, color: '000000' },
    paragraph: {
      outlineLevel: level - 1,
      keepNext: true,
      keepLines: true,
      spacing: { before: level === 1 ? 400 : 280, after: 100 },
    },
  }
}

export const wordStyles: IStylesOptions = {
  default: {
    document: {
      run: { font: 'Calibri', size: 22 },
      paragraph: { spacing: { before: 120, after: 120, line: 276, lineRule: 'auto' } },
    },
    title: {
      run: { size: 52 },
      paragraph: { keepNext: true, spacing: { after: 280, ...singleSpaced } },
    },
    heading1: heading(1, 36),
    heading2: heading(2, 30),
    heading3: heading(3, 26),
    heading4: heading(4, 23),
    heading5: heading(5, 22),
    heading6: heading(6, 20),
    listParagraph: { paragraph: { spacing: { before: 40, after: 40 } } },
    caption: { run: { size: 18, italics: true, color: '444444' } },
    footnoteText: {
      run: { size: 18 },
      paragraph: { spacing: { before: 0, after: 40, ...singleSpaced } },
    },
  },
  paragraphStyles: [
    {
      id: 'Quote',
      name: 'Quote',
      basedOn: 'Normal',
      quickFormat: true,
      run: { color: '404040' },
      paragraph: { indent: { left: 480, right: 480 } },
    },
    {
      // Pandoc knows code by this name.
      id: 'SourceCode',
      name: 'Source Code',
      basedOn: 'Normal',
      run: { ...codeFont, noProof: true },
      paragraph: { shading: codeShading, spacing: { ...singleSpaced } },
    },
    { id: 'HTMLPreformatted', name: 'HTML Preformatted', basedOn: 'SourceCode', quickFormat: true },
    { id: 'Equation', name: 'Equation', basedOn: 'Normal', paragraph: { alignment: 'center' } },
    {
      id: 'TableText',
      name: 'Table Text',
      basedOn: 'Normal',
      run: { size: 20 },
      paragraph: { spacing: { before: 40, after: 40, ...singleSpaced } },
    },
    { id: 'TOCHeading', name: 'TOC Heading', basedOn: 'Normal', run: { size: 30, bold: true } },
    { id: 'Footer', name: 'footer', basedOn: 'Normal', paragraph: { alignment: 'center' } },
  ],
  characterStyles: [
    {
      id: 'HTMLCode',
      name: 'HTML Code',
      run: { ...codeFont, noProof: true, shading: codeShading },
    },
  ],
}

const gridLines = ['top', 'left', 'bottom', 'right', 'insideH', 'insideV']
  .map((side) => `<w:${side} w:val="single" w:sz="4" w:space="0" w:color="A6A6A6"/>`)
  .join('')

/** The library takes a table's style only as XML. */
export const tableStyles = `<w:styles xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
<w:style w:type="table" w:styleId="TableGrid"><w:name w:val="Table Grid"/><w:basedOn w:val="TableNormal"/>
<w:tblPr><w:tblBorders>${gridLines}</w:tblBorders></w:tblPr></w:style></w:styles>`

/** The ids of the styles, by CSS selector. */
export const styleMap: Readonly<Record<string, string>> = {
  '#word-title': 'Title',
  'blockquote, blockquote p, blockquote div': 'Quote',
  'td, th': 'TableText',
  'figcaption, caption, .page-figure > small': 'Caption',
  '.rendered pre': 'HTMLPreformatted',
  '.rendered .word-equation': 'Equation',
  ':not(pre) > code, kbd, samp, tt': 'HTMLCode',
  table: 'TableGrid',
}

/** Whatever it sets becomes direct formatting, so it also takes back what the styles provide. */
export const stylesheet = `
pre, code, kbd, samp, tt { font-family: inherit }
blockquote { margin: 0 }
blockquote blockquote { margin-left: 48pt }
li blockquote, blockquote blockquote blockquote, blockquote > :is(ul, ol) { margin-left: 24pt }
table { width: 100%; table-layout: fixed }
th { background-color: #f3f3f3 }
th:not([align]) { text-align: start }
ul > .rendered-task { list-style-type: none }
.page-figure, .page-figure > small { display: block; font-size: inherit }
.page-start { break-before: page }
.page-figure { break-inside: avoid }
.md-highlight-orange { background-color: #fbd3af }
.md-highlight-red { background-color: #fac3be }
.md-highlight-purple { background-color: #ddcef9 }
.md-highlight-blue { background-color: #bddbfa }
.md-highlight-green { background-color: #bae7c7 }
`
