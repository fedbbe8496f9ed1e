/** PDFs of our own text. `pdfs/make-pdfs.ts` made the stored ones. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'

/**
 * | name | content |
 * |---|---|
 * | `chromium`, `ghostscript` | page 1: "The official certificate…" with ligatures, "Café Zürich"; 2: two columns, "…until the" and "landlord returns…", and "respon-sibility" on two lines; 3: "The deposit is three months of rent." |
 * | `chromium` | also a link on page 3, and page 4: 租赁合同规定每月五日之前支付房租。 on two lines |
 * | `reportlab-chinese` | the same Chinese on page 2, in a font that is not embedded and needs character maps |
 * | `chromium-1000`, `ghostscript-1000` | "Ledger entry N of the harbour." on page N, and "A zeppelin landed." on page 777 |
 * | `encrypted` | `ghostscript` with the password "secret" |
 * | `restricted` | `ghostscript`, encrypted against changes; it opens without a password |
 * | `scanned` | a picture of a page |
 * | `damaged` | the first 600 bytes of `chromium` |
 */
export type SamplePdf =
  | 'chromium'
  | 'chromium-1000'
  | 'ghostscript'
  | 'ghostscript-1000'
  | 'reportlab-chinese'
  | 'encrypted'
  | 'restricted'
  | 'scanned'
  | 'damaged'

export function samplePdf(name: SamplePdf): Buffer {
  if (name === 'damaged') return samplePdf('chromium').subarray(0, 600)
  return brotliDecompressSync(readFileSync(join(import.meta.dirname, 'pdfs', `${name}.pdf.br`)))
}

/** A page's content stream, with the entries of its dictionary, such as `/Filter /FlateDecode`. `/F1` is Helvetica. */
export interface RawPage {
  readonly stream: Uint8Array
  readonly entries?: string
  /** The dictionaries of its comments and form fields. */
  readonly annotations?: string
}

/** A PDF with one page for each text, in Latin-1. `catalog`: further entries of the catalog; `font`: of the font. */
export function pdfOf(
  pages: readonly (string | RawPage)[],
  catalog = '',
  font = '/Encoding /WinAnsiEncoding',
): Buffer {
  const latin = (text: string): Buffer => Buffer.from(text, 'latin1')
  const kids = pages.map((_, at) => `${4 + 2 * at} 0 R`).join(' ')
  const objects = [
    latin(`<< /Type /Catalog /Pages 2 0 R ${catalog} >>`),
    latin(`<< /Type /Pages /Kids [${kids}] /Count ${pages.length} >>`),
    latin(`<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica ${font} >>`),
    ...pages.flatMap((page, at) => {
      const {
        stream,
        entries = '',
        annotations = '',
      } = typeof page === 'string' ? rawPageOf(page) : page
      return [
        latin(
          `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Resources << /Font << /F1 3 0 R >> >> /Contents ${5 + 2 * at} 0 R${annotations && ` /Annots [${annotations}]`} >>`,
        ),
        Buffer.concat([
          latin(`<< /Length ${stream.length} ${entries} >>\nstream\n`),
          stream,
          latin('\nendstream'),
        ]),
      ]
    }),
  ].map((body, at) => Buffer.concat([latin(`${at + 1} 0 obj\n`), body, latin('\nendobj\n')]))
  const header = '%PDF-1.4\n'
  let offset = header.length
  let table = '0000000000 65535 f \n'
  for (const object of objects) {
    table += `${String(offset).padStart(10, '0')} 00000 n \n`
    offset += object.length
  }
  const size = objects.length + 1
  const end = `xref\n0 ${size}\n${table}trailer\n<< /Size ${size} /Root 1 0 R >>\nstartxref\n${offset}\n%%EOF\n`
  return Buffer.concat([latin(header), ...objects, latin(end)])
}

function rawPageOf(text: string): RawPage {
  const lines = text.split('\n').map((line) => `(${line.replace(/[\\()]/g, '\\$&')}) Tj T*`)
  return { stream: Buffer.from(`BT /F1 11 Tf 14 TL 56 780 Td ${lines.join(' ')} ET`, 'latin1') }
}
