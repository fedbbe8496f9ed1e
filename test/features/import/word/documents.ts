/** Writes Word files, and imports them. */
import { zipOf } from '../exports.ts'
import { read } from '../items.ts'

const namespaces = [
  'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"',
  'xmlns:m="http://schemas.openxmlformats.org/officeDocument/2006/math"',
  'xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006"',
  'xmlns:v="urn:schemas-microsoft-com:vml"',
  'xmlns:o="urn:schemas-microsoft-com:office:office"',
].join(' ')

export const run = (text: string, properties = '') =>
  `<w:r><w:rPr>${properties}</w:rPr><w:t xml:space="preserve">${text}</w:t></w:r>`

/** `content` is runs, or plain words. */
export const paragraph = (content: string, properties = '') =>
  `<w:p><w:pPr>${properties}</w:pPr>${/^<|^$/.test(content) ? content : run(content)}</w:p>`

export const inList = (list = 1, depth = 0) =>
  `<w:numPr><w:ilvl w:val="${depth}"/><w:numId w:val="${list}"/></w:numPr>`

export const item = (content: string, list = 1, depth = 0) =>
  paragraph(content, inList(list, depth))

export const level = (depth: number, pattern: string, format = 'decimal', start = 1, more = '') =>
  `<w:lvl w:ilvl="${depth}"><w:start w:val="${start}"/><w:numFmt w:val="${format}"/>${more}<w:lvlText w:val="${pattern}"/></w:lvl>`

export const instance = (id: number, definition: number, overrides = '') =>
  `<w:num w:numId="${id}"><w:abstractNumId w:val="${definition}"/>${overrides}</w:num>`

export const list = (id: number, ...levels: string[]) =>
  `<w:abstractNum w:abstractNumId="${id}">${levels.join('')}</w:abstractNum>${instance(id, id)}`

export const row = (cells: string[], properties = '') =>
  `<w:tr><w:trPr>${properties}</w:trPr>${cells.map((cell) => `<w:tc>${cell}</w:tc>`).join('')}</w:tr>`

export const field = (code: string) =>
  `<w:r><w:fldChar w:fldCharType="begin"/></w:r><w:r><w:instrText>${code}</w:instrText></w:r><w:r><w:fldChar w:fldCharType="end"/></w:r>`

/** `parts` has the content of `numbering`, `styles` or `footnotes`. */
export function wordFiles(
  body: string,
  parts: Record<string, string> = {},
): Record<string, string> {
  const all = Object.entries({ document: `<w:body>${body}</w:body>`, ...parts })
  return {
    '[Content_Types].xml':
      '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>',
    ...Object.fromEntries(
      all.map(([name, xml]) => [`word/${name}.xml`, `<w:${name} ${namespaces}>${xml}</w:${name}>`]),
    ),
  }
}

/** The note without its link to the original, and the lines of the report. */
export async function importedFiles(files: Record<string, string>) {
  const { notes, lines } = await read('A.docx', zipOf(files))
  return { text: notes[0]?.text.replace(/\n*\[A\.docx\].*\n$/, ''), lines }
}

export const imported = (body: string | string[], parts: Record<string, string> = {}) =>
  importedFiles(wordFiles([body].flat().join(''), parts))
