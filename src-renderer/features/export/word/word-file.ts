/** Makes a Word document of a note's page, step by step, so that it can show its progress and be canceled. */
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../../src-shared/ipc/files.ts'
import { type NoteText, notePage, type PagePorts } from '../note-page.ts'
import { type PaperPorts, pagePorts } from '../paper.ts'
import { adaptPage, protectTexts } from './adapt-page.ts'
import { adaptFootnotes } from './footnotes.ts'
import {
  dataUrlOf,
  fileOfDataUrl,
  type PictureFile,
  pictureOfSheet,
  sizeOf,
  wordPicture,
} from './pictures.ts'
import { type AddRemark, type Remark, remarkOf } from './remarks.ts'
import {
  type PaperSize,
  type Size,
  textAreaOf,
  type WordRequest,
  type WordResponse,
  type Written,
} from './request.ts'
import { adaptTables, indentOf } from './tables.ts'
import { xmlText } from './xml-text.ts'

export interface WordInput {
  readonly note: NoteText
  readonly title: string
  readonly ports: PaperPorts
}

export interface WordJob {
  readonly paper: PaperSize
  readonly hasContents: boolean
  readonly signal: AbortSignal
  /** From 0 to 1. */
  onProgress(share: number): void
}

export interface WordFile {
  readonly bytes: Uint8Array<ArrayBuffer>
  readonly remarks: readonly Remark[]
}

/** The progress at the end of each step. */
const shares = { page: 0.25, pictures: 0.5, converted: 0.7 } as const
/** Leaves room for a caption or a heading on a picture's page, in CSS pixels. */
const belowPicture = 80

/** Rejects when it is canceled. */
export async function wordFile(input: WordInput, job: WordJob): Promise<WordFile> {
  const { note, title, ports } = input
  const { paper, signal } = job
  const remarks: Remark[] = []
  const remark: AddRemark = (kind, subject) => void remarks.push(remarkOf(kind, subject))
  const files = new Map<string, FileInfo>()
  const made = await notePage(note, title, watchedPorts(pagePorts(ports, 'print'), files, job))
  signal.throwIfAborted()
  const page = made.element
  for (const name of made.missing) remark('picture', name)
  for (const { reason, name } of made.unshown) remark(reason, name)

  const fileOf = (image: Element) => files.get(image.getAttribute('src') ?? '')
  const read = async (image: HTMLImageElement): Promise<PictureFile> => {
    const file = fileOf(image)
    if (file === undefined) return fileOfDataUrl(image.src)
    const bytes = await ports.bridge.readFile(file.hash)
    if (bytes === null) throw new Error(`${file.path} is not on this device`)
    return { bytes, type: file.type }
  }
  const leaveOut = (image: HTMLImageElement): void => {
    const name = fileNameOf(fileOf(image)?.path ?? '') || image.alt || t('Image')
    remark('picture', name)
    image.replaceWith(name)
  }

  for (const sheet of page.querySelectorAll<HTMLElement>('.canvas-sheet')) {
    for (const image of sheet.querySelectorAll('img')) {
      await read(image).then(
        (file) => image.setAttribute('src', dataUrlOf(file)),
        () => leaveOut(image),
      )
    }
    for (const drawn of sheet.querySelectorAll('.katex-html, annotation')) drawn.remove()
    const firstLine = sheet.querySelector('.canvas-card :is(p, h1, h2, h3, span)')?.textContent
    const { subject } = remarkOf('canvas', `${t('Canvas')}: ${firstLine ?? ''}`)
    remark('canvas', subject)
    sheet.replaceWith(pictureOfSheet(sheet, subject))
  }
  const enclosed = [...page.querySelectorAll('math:has(menclose) annotation')].map(
    (tex) => tex.textContent ?? '',
  )
  adaptFootnotes(page)
  adaptPage(page, title, remark)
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
      pictures[index] = await wordPicture(await read(image), size)
      Object.assign(image, size)
    } catch {
      leaveOut(image)
    }
    signal.throwIfAborted()
    job.onProgress(shares.page + ((shares.pictures - shares.page) * (index + 1)) / images.length)
  }
  // In a document without a window, a picture's new address is not loaded.
  document.implementation.createHTMLDocument().adoptNode(page)
  for (const [index, image] of images.entries()) image.setAttribute('src', String(index))
  job.onProgress(shares.pictures)

  const request: WordRequest = {
    title: xmlText(title),
    html: xmlText(page.outerHTML),
    pictures: Object.fromEntries(Object.entries(pictures)),
    paper,
    enclosed,
    contents: job.hasContents && page.querySelector('h1, h2, h3') ? t('Contents') : null,
  }
  const { bytes, unenclosed } = await writeInWorker(request, job)
  for (const tex of unenclosed) remark('equation', tex)
  return { bytes, remarks }
}

/** Records the file behind each picture's address, counts what has been found, and finds nothing more once the job is canceled. */
function watchedPorts(ports: PagePorts, files: Map<string, FileInfo>, job: WordJob): PagePorts {
  let requested = 0
  let found = 0
  const watch = async <Found>(find: () => Promise<Found>): Promise<Found | null> => {
    if (job.signal.aborted) return null
    requested += 1
    const result = await find()
    found += 1
    job.onProgress((shares.page * found) / (requested + 1))
    return result
  }
  return {
    ...ports,
    findFile: (note, destination) => watch(() => ports.findFile(note, destination)),
    findNote: (from, link) => watch(() => ports.findNote(from, link)),
    pictureUrl: async (file) => {
      const address = await watch(() => ports.pictureUrl(file))
      if (address !== null) files.set(address, file)
      return address
    },
  }
}

function writeInWorker(request: WordRequest, job: WordJob): Promise<Written> {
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
