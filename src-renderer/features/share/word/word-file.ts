/** Makes a Word document of a shared page, step by step, so that it can show its progress and be canceled. */

import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Size } from '../../../editor/media/picture-sizes.ts'
import { flattenPage } from '../flat-page.ts'
import { rasterPicture } from '../picture-files.ts'
import { addressOf, leaveOut } from '../pictures.ts'
import type { Job, Writing } from '../shared-notes.ts'
import { xmlText } from '../xml-text.ts'
import { adaptPage, protectTexts } from './adapt-page.ts'
import { textAreaOf, type WordRequest, type WordResponse, type Written } from './request.ts'
import { adaptTables, indentOf } from './tables.ts'

const wordType = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'
/** The progress at the end of each step. */
const shares = { pictures: 0.35, converted: 0.6 } as const
/** Leaves room for a caption or a heading on a picture's page, in CSS pixels. */
const belowPicture = 80

export async function wordFile(
  page: HTMLElement,
  { shared, paper, remark, job }: Writing,
): Promise<Blob> {
  // Word makes its own, with page numbers.
  const contents = page.querySelector('.page-contents')
  contents?.remove()
  await flattenPage(page, shared.pictures, remark, job.signal)
  const enclosed = [...page.querySelectorAll('math:has(menclose) annotation')].map(
    (tex) => tex.textContent ?? '',
  )
  adaptPage(page, remark)
  protectTexts(page, remark)
  const area = textAreaOf(paper)
  const cells = adaptTables(page, area.width, remark)
  const roomOf = (image: Element): Size => ({
    width: cells.get(image.closest('td, th') ?? page) ?? area.width - indentOf(image),
    height: area.height - belowPicture,
  })

  const images = [...page.querySelectorAll('img')]
  const pictures: Uint8Array[] = []
  for (const [index, image] of images.entries()) {
    try {
      const size = await sizeOf(image, roomOf(image))
      const file = await shared.pictures.read(addressOf(image))
      pictures[index] = (await rasterPicture(file, size)).bytes
      Object.assign(image, size)
    } catch {
      leaveOut(image, shared.pictures, remark)
    }
    job.signal.throwIfAborted()
    job.onProgress((shares.pictures * (index + 1)) / images.length)
  }
  // In a document without a window, a picture's new address is not loaded.
  document.implementation.createHTMLDocument().adoptNode(page)
  for (const [index, image] of images.entries()) image.setAttribute('src', String(index))
  job.onProgress(shares.pictures)

  const request: WordRequest = {
    title: xmlText(shared.title),
    html: xmlText(page.outerHTML),
    pictures: Object.fromEntries(Object.entries(pictures)),
    paper,
    enclosed,
    contents: contents === null ? null : t('Contents'),
  }
  const { bytes, unenclosed } = await writeInWorker(request, job)
  for (const tex of unenclosed) remark('equation', tex)
  return new Blob([bytes], { type: wordType })
}

/** The width that the note gives it, or else its own, shrunk to the room. */
async function sizeOf(image: HTMLImageElement, room: Size): Promise<Size> {
  if (image.naturalWidth === 0) await image.decode()
  const placed = image.parentElement?.style.getPropertyValue('--drawing-width') ?? ''
  const asked = Number.parseFloat(placed) * (placed.endsWith('%') ? room.width / 100 : 1)
  const width = asked || Number(image.getAttribute('width')) || image.naturalWidth
  const ownHeight = Number(image.getAttribute('height'))
  const shape = ownHeight
    ? ownHeight / Number(image.getAttribute('width'))
    : image.naturalHeight / image.naturalWidth
  const fitted = Math.min(width, room.width, room.height / shape)
  return { width: Math.max(1, Math.round(fitted)), height: Math.max(1, Math.round(fitted * shape)) }
}

function writeInWorker(request: WordRequest, job: Job): Promise<Written> {
  const worker = new Worker(new URL('./word-worker.ts', import.meta.url))
  return new Promise<Written>((resolve, reject) => {
    job.signal.addEventListener('abort', () => reject(job.signal.reason))
    worker.onerror = ({ message }) => reject(new Error(message ?? t('It couldn’t be loaded.')))
    worker.onmessage = ({ data }: MessageEvent<WordResponse>) => {
      if (data.kind === 'converted') job.onProgress(shares.converted)
      else if (data.kind === 'written') resolve(data)
      else reject(new Error(data.message))
    }
    worker.postMessage(request)
  }).finally(() => worker.terminate())
}
