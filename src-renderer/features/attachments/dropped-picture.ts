import { isOnWeb } from '../../editor/media/web-picture-widget.ts'

/** The Markdown for a picture that a browser hands over by address only. Null if something else was dragged. */
export function droppedPicture(data: DataTransfer): string | null {
  const address =
    pictureIn(data.getData('text/html')) ??
    data.getData('text/uri-list').split(/\r?\n/).find(namesPicture)
  if (address === undefined || !isOnWeb(address)) return null
  const { href, origin } = new URL(address)
  // The address of one of our own pictures holds this page's key, which must not get into a note.
  if (origin === location.origin) return null
  return `![](${href.replaceAll('(', '%28').replaceAll(')', '%29')})`
}

function pictureIn(html: string): string | null {
  // A parsed document loads nothing and runs nothing.
  const { body } = new DOMParser().parseFromString(html, 'text/html')
  if (body.textContent?.trim()) return null
  return body.querySelector('img')?.getAttribute('src') ?? null
}

function namesPicture(address: string): boolean {
  return /^[^?#]+\.(?:png|jpe?g|gif|webp|avif|svg)(?:[?#]|$)/i.test(address)
}
