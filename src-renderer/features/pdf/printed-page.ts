import type { PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { element } from '../../markdown/element.ts'
import { until } from '../../ui/store.ts'
import { openShared } from './open-document.ts'
import type { PdfPorts } from './pdf-ports.ts'

/** The longer side of the picture, in pixels: about 150 dpi on A4. */
const pictureSize = 1_750
/** A page that takes longer is printed as a link, in ms. */
const drawingMsMax = 30_000

const lock = new Lock()

/** The linked page as a picture with a caption; null if the PDF is locked or cannot be drawn. One at a time, to bound the memory. */
export function printedPage(ports: PdfPorts, file: FileInfo, page = 1): Promise<Node | null> {
  return lock.run(async () => {
    const document = openShared(ports, file)
    const draw = async (): Promise<Node | null> => {
      await until(document, () => document.get().kind !== 'loading')
      const state = document.get()
      if (state.kind !== 'open') return null
      const total = state.pdf.numPages
      const shown = Math.min(page, total)
      const caption = t('{name}, page {page, number} of {total, number}', {
        name: nameOf(file),
        page: shown,
        total,
      })
      const picture = await pictureOf(await state.pdf.getPage(shown))
      return element('span', 'page-figure', picture, element('small', '', caption))
    }
    const late = new Promise<null>((resolve) => setTimeout(resolve, drawingMsMax, null))
    return Promise.race([draw().catch(() => null), late]).finally(document.close)
  })
}

/** `upright` turns a landscape page, so that it fills a sheet. */
export async function pictureOf(page: PDFPageProxy, turn?: 'upright'): Promise<HTMLImageElement> {
  const { width, height } = page.getViewport({ scale: 1 })
  const rotation = (page.rotate + (turn === 'upright' && width > height ? 270 : 0)) % 360
  const viewport = page.getViewport({ scale: pictureSize / Math.max(width, height), rotation })
  const canvas = Object.assign(element('canvas'), {
    width: viewport.width,
    height: viewport.height,
  })
  await page.render({ canvas, viewport, intent: 'print' }).promise
  const picture = Object.assign(element('img'), {
    alt: '',
    src: canvas.toDataURL('image/jpeg', 0.9),
  })
  await picture.decode()
  return picture
}
