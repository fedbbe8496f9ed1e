/** What a user asks of the pictures, besides a search. */
import type { PictureText, PictureTextStatus } from '../../../src-shared/files/picture-text.ts'
import type { Pdf, TextCache } from './text-cache.ts'

/** Of the pictures and scans outside the trash. `cache`: null if it has nothing to read. */
export function progressOf(
  files: Iterable<Pdf>,
  cache: TextCache | null,
): Pick<PictureTextStatus, 'total' | 'pending'> {
  const scans = [...files].filter(
    ({ hash, paths, isPicture, isSkipped }) =>
      paths.length > 0 && !isSkipped && (isPicture || cache?.isScan(hash)),
  )
  const pending = scans.filter(({ hash }) => cache?.awaitsRecognition(hash))
  return { total: scans.length, pending: pending.length }
}

export async function textOf(
  picture: Pdf | undefined,
  cache: TextCache | null,
  waitMs: number,
): Promise<PictureText> {
  if (cache === null || !picture?.isPicture) return { kind: 'unreadable' }
  const { hash } = picture
  await cache.finish(waitMs, { kind: 'picture', hash })
  const stored = cache.get(hash)
  const [page] = (await stored?.index())?.pages ?? []
  const text = page === undefined ? '' : await stored?.page(page)
  if (stored === undefined || stored.isBroken) return { kind: 'pending' }
  return stored.head.reason === null ? { kind: 'text', text: text ?? '' } : { kind: 'unreadable' }
}
