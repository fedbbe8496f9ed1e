/** PDFs with what the viewer must handle and the samples lack. */

/** Objects are numbered from 1, and the first is the catalog. */
export function pdfOfObjects(bodies: readonly string[]): Buffer {
  let text = '%PDF-1.5\n'
  let table = '0000000000 65535 f \n'
  for (const [at, body] of bodies.entries()) {
    table += `${String(text.length).padStart(10, '0')} 00000 n \n`
    text += `${at + 1} 0 obj\n${body}\nendobj\n`
  }
  const size = bodies.length + 1
  const end = `xref\n0 ${size}\n${table}trailer\n<< /Size ${size} /Root 1 0 R >>\nstartxref\n${text.length}\n%%EOF\n`
  return Buffer.from(text + end, 'latin1')
}

export function stream(content: string, entries = ''): string {
  return `<< /Length ${content.length} ${entries} >>\nstream\n${content}\nendstream`
}

const font = '/Font << /F1 << /Type /Font /Subtype /Type1 /BaseFont /Helvetica >> >>'

export function page(content: number, entries = '', resources = font): string {
  return `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Resources << ${resources} >> /Contents ${content} 0 R ${entries} >>`
}

function lines(...texts: readonly string[]): string {
  return stream(
    `BT /F1 18 Tf 80 TL 56 780 Td ${texts.map((text) => `(${text}) Tj T*`).join(' ')} ET`,
  )
}

/** Three pages with an outline. The first has a link to the third, one to the web, a comment, and a script. */
export function manualPdf(): Buffer {
  const link = (top: number, target: string): string =>
    `<< /Subtype /Link /Border [0 0 0] /Rect [56 ${top - 24} 250 ${top}] ${target} >>`
  const annotations = [
    link(718, '/Dest [5 0 R /Fit]'),
    link(638, '/A << /S /URI /URI (https://kettle.example/help) >>'),
    '<< /Subtype /Text /Name /Comment /Rect [400 770 424 794] /T (Ada) /Contents (Ask about the filter.) >>',
  ]
  return pdfOfObjects([
    '<< /Type /Catalog /Pages 2 0 R /Outlines 9 0 R /OpenAction << /S /JavaScript /JS (app.alert\\(1\\)) >> >>',
    '<< /Type /Pages /Kids [3 0 R 4 0 R 5 0 R] /Count 3 >>',
    page(6, `/Annots [${annotations.join(' ')}]`),
    page(7, '/Rotate 90'),
    page(8),
    lines('The kettle', 'See the warranty', 'Get help'),
    lines('Descaling'),
    lines('Two years of warranty'),
    '<< /First 10 0 R /Last 12 0 R /Count 2 >>',
    '<< /Title (Use) /Parent 9 0 R /Next 12 0 R /First 11 0 R /Last 11 0 R /Dest [3 0 R /Fit] >>',
    '<< /Title (Descaling) /Parent 10 0 R /Dest [4 0 R /Fit] >>',
    '<< /Title (Warranty) /Parent 9 0 R /Prev 10 0 R /Dest [5 0 R /Fit] >>',
  ])
}

/** One page, with a harmless script for the file, the page and a button, and a gradient whose function pdf.js could compile. */
export function scriptedPdf(): Buffer {
  const script = '<< /S /JavaScript /JS (app.alert\\("A script ran"\\)) >>'
  const button = `<< /Subtype /Widget /FT /Btn /Ff 65536 /T (order) /Rect [56 600 250 640] /A ${script} >>`
  const gradient =
    '/Shading << /S1 << /ShadingType 2 /ColorSpace /DeviceGray /Coords [0 0 595 0] /Function 5 0 R >> >>'
  return pdfOfObjects([
    `<< /Type /Catalog /Pages 2 0 R /OpenAction ${script} /AcroForm << /Fields [6 0 R] >> >>`,
    '<< /Type /Pages /Kids [3 0 R] /Count 1 >>',
    page(4, `/AA << /O ${script} >> /Annots [6 0 R]`, `${font} ${gradient}`),
    stream('/S1 sh BT /F1 18 Tf 400 780 Td (Order form) Tj ET'),
    stream('{ 0.5 mul 0.5 add }', '/FunctionType 4 /Domain [0 1] /Range [0 1]'),
    button,
  ])
}

const fax = '26a0bfffffffffffffffffffffffe0020020'
/** 32 by 32 pixels, with the left half black, in each format that scanners write: entries of the image, and its bytes. */
const scans = [
  [
    '/BitsPerComponent 1 /Decode [1 0] /Filter /CCITTFaxDecode /DecodeParms << /K -1 /Columns 32 /BlackIs1 true >>',
    fax,
  ],
  [
    '/BitsPerComponent 1 /Filter /JBIG2Decode',
    `0000000030000100000013000000200000002000000000000000000000000000000126000100000024000000200000002000000000000000000001${fax}`,
  ],
  [
    '/BitsPerComponent 8 /Filter /JPXDecode',
    'ff4fff510029000000000020000000200000000000000000000000200000002000000000000000000001070101ff52000c00000001000504040001ff5c00134040484850484850484850484850484850ff640005000178ff90000a0000000000480001ff93cfb40806c7cfc0080177c7da0a000815ad0d6fcfc020172c738260b04adbcfc040216e0d18be7a484ae7010f70b9da1c3fc7da0a0035f23faabdffd9',
  ],
] as const

/** One page for each of CCITT fax, JBIG2 and JPEG 2000. Each chooses a font but has no text, and its left half is black. */
export function scansPdf(): Buffer {
  return pdfOfObjects([
    '<< /Type /Catalog /Pages 2 0 R >>',
    '<< /Type /Pages /Kids [4 0 R 6 0 R 8 0 R] /Count 3 >>',
    stream('BT /F1 18 Tf ET 595 0 0 842 0 0 cm /Scan Do'),
    ...scans.flatMap(([entries, hex], at) => [
      page(3, '', `${font} /XObject << /Scan ${5 + 2 * at} 0 R >>`),
      stream(
        Buffer.from(hex, 'hex').toString('latin1'),
        `/Subtype /Image /Width 32 /Height 32 /ColorSpace /DeviceGray ${entries}`,
      ),
    ]),
  ])
}
