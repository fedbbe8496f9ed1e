/** Leptonica gives up on a JPEG at any warning. pdf.js is as lenient as a browser, and takes a JPEG as the one picture of a PDF. */
import type { OpenPdf } from '../library.ts'
import { picturesOn } from '../page-pictures.ts'
import type { GrayImage } from './gray-image.ts'
import { grayImageOf } from './scanned-page.ts'

/** By the number of components. */
const colorSpaces: Readonly<Record<number, string>> = {
  1: '/DeviceGray',
  3: '/DeviceRGB',
  4: '/DeviceCMYK /Decode [1 0 1 0 1 0 1 0]',
}
/** The markers of a baseline, an extended and a progressive frame. */
const frameMarkers = [0xc0, 0xc1, 0xc2]
const frameHeaderBytes = 10

interface Frame {
  readonly width: number
  readonly height: number
  readonly colorSpace: string
}

export async function decodeFlawedJpeg(
  open: OpenPdf,
  file: Uint8Array,
  pixelsMax: number,
): Promise<GrayImage | 'damaged' | 'too-large'> {
  const frame = frameOf(Buffer.from(file.buffer, file.byteOffset, file.length))
  if (frame === null) return 'damaged'
  if (frame.width * frame.height > pixelsMax) return 'too-large'
  const task = open(pdfAround(file, frame))
  try {
    const [picture] = await picturesOn(await (await task.promise).getPage(1))
    const decoded = await picture?.decoded()
    return decoded ? grayImageOf(decoded) : 'damaged'
  } finally {
    await task.destroy()
  }
}

/** Null: it is no JPEG. Stray bytes between two segments are skipped. */
function frameOf(file: Buffer): Frame | null {
  if (file[0] !== 0xff || file[1] !== 0xd8) return null
  for (let at = 2; at + frameHeaderBytes <= file.length;) {
    const marker = file.readUInt8(at + 1)
    if (file[at] !== 0xff || marker === 0xff || marker === 0) at++
    else if (!frameMarkers.includes(marker)) at += 2 + file.readUInt16BE(at + 2)
    else {
      const colorSpace = colorSpaces[file.readUInt8(at + 9)]
      if (colorSpace === undefined) return null
      return { width: file.readUInt16BE(at + 7), height: file.readUInt16BE(at + 5), colorSpace }
    }
  }
  return null
}

function pdfAround(jpeg: Uint8Array, { width, height, colorSpace }: Frame): Uint8Array {
  const objects = [
    '<< /Type /Catalog /Pages 2 0 R >>',
    '<< /Type /Pages /Kids [3 0 R] /Count 1 >>',
    '<< /Type /Page /Parent 2 0 R /MediaBox [0 0 1 1] /Resources << /XObject << /P 5 0 R >> >> /Contents 4 0 R >>',
    '<< /Length 5 >> stream\n/P Do\nendstream',
    `<< /Subtype /Image /Width ${width} /Height ${height} /ColorSpace ${colorSpace} /BitsPerComponent 8 /Filter /DCTDecode /Length ${jpeg.length} >> stream`,
  ]
  let head = '%PDF-1.4\n'
  let table = '0000000000 65535 f \n'
  for (const [at, body] of objects.entries()) {
    if (at > 0) head += 'endobj\n'
    table += `${String(head.length).padStart(10, '0')} 00000 n \n`
    head += `${at + 1} 0 obj\n${body}\n`
  }
  const end = '\nendstream\nendobj\n'
  const size = objects.length + 1
  const tableAt = head.length + jpeg.length + end.length
  const tail = `${end}xref\n0 ${size}\n${table}trailer\n<< /Size ${size} /Root 1 0 R >>\nstartxref\n${tableAt}\n%%EOF\n`
  return new Uint8Array(Buffer.concat([Buffer.from(head), jpeg, Buffer.from(tail)]))
}
