import { sanitizeHtml } from '../../../markdown/sanitize.ts'

/** Sanitized, and with each picture replaced by its description. */
export async function cellHtml(html: string): Promise<DocumentFragment> {
  const fragment = await sanitizeHtml(html)
  for (const image of fragment.querySelectorAll('img')) image.replaceWith(image.alt)
  return fragment
}
