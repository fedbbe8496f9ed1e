import { isPdf } from '../../src-shared/files/media.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { MarkdownLink } from '../../src-shared/markdown/links.ts'

/** What a link shows: its label, or else its target as `Note > Heading`. */
export function labelOf({ label, path, heading, block }: MarkdownLink): string {
  if (label !== null && label.trim() !== '') return label
  const page = pageLabel({ path, heading })
  const parts = [
    path,
    ...(page === undefined ? (heading?.split('#') ?? []) : [page]).filter(
      (part) => !isPdfPath(path) || numberIn(part, 'height') === undefined,
    ),
    block === null ? '' : `^${block}`,
  ]
  return parts.filter((part) => part !== '').join(' > ')
}

/** The description to show in place of a picture. In `![300](a.png)` the number may be meant as a size, and names nothing. */
export function standInText(alt: string): string {
  return /^\d+(?:x\d+)?$/.test(alt) ? '' : alt
}

const isPdfPath = (path: string): boolean => isPdf({ path, type: '' })

/** A parameter of a fragment such as `page=3&height=400`. Undefined unless it is a positive number. */
export function numberIn(fragment: string, name: 'page' | 'height'): number | undefined {
  const parameter = new RegExp(`(?:^|[#&])\\s*${name}=(\\d{1,9})(?:px)?\\s*(?:$|[#&])`, 'i')
  return Number(parameter.exec(fragment)?.[1]) || undefined
}

/** The page that a link to a PDF names, in words. */
export function pageLabel(link: Pick<MarkdownLink, 'path' | 'heading'>): string | undefined {
  const page = isPdfPath(link.path) ? numberIn(link.heading ?? '', 'page') : undefined
  return page === undefined ? undefined : t('page {page, number}', { page })
}
