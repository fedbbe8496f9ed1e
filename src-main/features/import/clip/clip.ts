/** The steps of one clip: the page, its article, the pictures, and then the note. */

import { assert } from '../../../../src-shared/basics/assert.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { fitsInBytes } from '../../../../src-shared/basics/utf8.ts'
import { englishOf } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import {
  isPageAddress,
  pageAddressLengthMax,
  pageBytesMax,
} from '../../../../src-shared/ipc/clips.ts'
import type { NewNote } from '../../../../src-shared/ipc/contract.ts'
import type { AddedFile } from '../../../../src-shared/ipc/files.ts'
import { bodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { tooLarge } from '../../../core/notes/writes/based-edit.ts'
import type { Written } from '../../../core/notes/writes/write-requests.ts'
import { type ApiError, failWith, type Result } from '../../../core/requests/errors.ts'
import { pageTooLarge } from '../../../core/requests/page-too-large.ts'
import type { Wait } from '../../../core/requests/wait.ts'
import { noReader } from '../reader/attempts.ts'
import { ReaderEnded, type ReaderOptions, ReaderProcess } from '../reader/reader-process.ts'
import type { Article, Page } from './article.ts'
import { downloadPictures, type OpenedPicture, pictureLimits, textOf } from './pictures.ts'

export interface ClipRequest {
  readonly url?: string | undefined
  /** Stands for the page, which is not fetched then. */
  readonly html?: string | undefined
  readonly notebook?: string | null | undefined
}

export type Clipped = Written & {
  /** How many were stored. */
  readonly pictures: number
  readonly skipped: readonly { readonly address: string; readonly reason: string }[]
  /** Present if the text is not quite the page's. */
  readonly warning?: string
}

type FetchedPage = Page & { readonly isPublic: boolean }

interface PictureRequest {
  readonly isPublicOnly: boolean
  readonly totalMsMax: number
  readonly signal: AbortSignal
}

export interface ClipPorts {
  readonly files: {
    pageFromWeb(address: string, signal: AbortSignal): Result<FetchedPage>
    fromWeb(address: string, request: PictureRequest): Result<OpenedPicture>
    add(note: null, name: string, bytes: Iterable<Uint8Array>): Result<AddedFile>
  }
  readonly notes: { create(note: NewNote, wait: Wait): Result<Written> }
  writeBlocker(): Promise<ApiError | null>
  readonly reader: ReaderOptions
}

const badPageBytes = 'Some bytes of the page are not valid in its encoding, and have become “�”.'

const canceled = failWith('not-now', message('clip.canceled', 'Clipping was canceled.'))

/** Stores nothing until everything is downloaded. From then on, `signal` has no effect. */
export async function clip(
  ports: ClipPorts,
  request: ClipRequest,
  wait: Wait,
  signal: AbortSignal,
): Result<Clipped> {
  const blocker = await ports.writeBlocker()
  if (blocker !== null) return fail(blocker)
  const page = await pageFor(ports, request, signal)
  if (!page.ok) return signal.aborted ? canceled : page
  const article = await readArticle(page.value, ports.reader, signal)
  if (!article.ok) return signal.aborted ? canceled : article
  if (!fitsInBytes(textOf(article.value, new Map()), bodyBytesMax)) return fail(tooLarge)
  const isPublicOnly = page.value.isPublic
  const downloads = await downloadPictures(
    article.value,
    async (address, totalMsMax) =>
      signal.aborted
        ? canceled
        : ports.files.fromWeb(address, { isPublicOnly, totalMsMax, signal }),
    pictureLimits,
  )
  if (signal.aborted) return canceled

  const links = new Map<string, string>()
  const skipped: Clipped['skipped'][number][] = []
  for (const [address, download] of downloads) {
    if (download.ok) {
      const added = await ports.files.add(null, download.value.name, download.value.chunks)
      if (!added.ok) return added
      links.set(address, added.value.link)
    } else {
      const reason = englishOf(download.error)
      skipped.push({ address: address.slice(0, pageAddressLengthMax), reason })
    }
  }
  const note = {
    title: article.value.title ?? undefined,
    body: textOf(article.value, links),
    notebook: request.notebook ?? null,
  }
  const written = await ports.notes.create(note, wait)
  if (!written.ok) return written
  const warned = article.value.hasBadBytes && { warning: badPageBytes }
  return ok({ ...written.value, pictures: links.size, skipped, ...warned })
}

async function pageFor(
  { files }: ClipPorts,
  { url, html }: ClipRequest,
  signal: AbortSignal,
): Result<FetchedPage> {
  if (url !== undefined && !(isPageAddress(url) && URL.canParse(url)))
    return failWith(
      'malformed',
      message('clip.not-address', 'This isn’t the address of a web page.'),
    )
  if (html === undefined)
    return url === undefined
      ? failWith('malformed', 'expected url or html')
      : files.pageFromWeb(url, signal)
  if (!fitsInBytes(html, pageBytesMax)) return failWith('too-large', pageTooLarge)
  // Nobody knows where it came from, whatever `url` says.
  return ok({ url: url ?? null, html, isPublic: true })
}

/** One page is parsed at a time, because each may take a reader's whole memory. */
const readerLock = new Lock()

function readArticle(page: Page, options: ReaderOptions, signal: AbortSignal): Result<Article> {
  return readerLock.run(() => inReader(page, options, signal)).catch(readerFailure)
}

async function inReader(page: Page, options: ReaderOptions, signal: AbortSignal): Result<Article> {
  const reader = await ReaderProcess.take(null, options)
  const kill = (): void => reader.kill()
  signal.addEventListener('abort', kill)
  try {
    if (signal.aborted) return canceled
    reader.send({ kind: 'article', page })
    const response = await reader.next()
    assert(response.kind === 'article', 'the reader answers the job that it was given')
    return response.outcome.ok ? response.outcome : failWith('no-article', response.outcome.error)
  } finally {
    signal.removeEventListener('abort', kill)
    await reader.release()
  }
}

async function readerFailure(cause: unknown): Result<never> {
  if (!(cause instanceof ReaderEnded)) throw cause
  if (cause.reason === 'start') return failWith('not-now', noReader)
  return failWith(
    'no-article',
    message('clip.too-complex', 'Reading this page takes too much time or memory.'),
  )
}
