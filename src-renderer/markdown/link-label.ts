import { t } from '../../src-shared/i18n/translate.ts'
import type { MarkdownLink } from '../../src-shared/markdown/links.ts'

/** What a link shows: its label, or else its target as `Note > Heading`. */
export function labelOf({ label, path, heading, block }: MarkdownLink): string {
  if (label !== null && label.trim() !== '') return label
  const page = pageLabel({ path, heading })
  const parts = [
    path,
    ...(page === undefined ? (heading?.split('#') ?? []) : [page]),
    block === null ? '' : `^${block}`,
  ]
  return parts.filter((part) => part !== '').join(' > ')
}

/** The page that follows the `#` of a link to a PDF. */
export function linkedPage(path: string, fragment: string): number | undefined {
  return /\.pdf$/i.test(path) ? numberIn(fragment, 'page') : undefined
}

/** A parameter of a fragment such as `page=3&height=400`. Undefined unless it is a positive number. */
export function numberIn(fragment: string, name: 'page' | 'height'): number | undefined {
  const parameter = new RegExp(`(?:^|[#&])\\s*${name}=(\\d{1,9})(?:px)?\\s*(?:$|[#&])`, 'i')
  return Number(parameter.exec(fragment)?.[1]) || undefined
}

/** That page in words. */
export function pageLabel(link: Pick<MarkdownLink, 'path' | 'heading'>): string | undefined {
  const page = linkedPage(link.path, link.heading ?? '')
  return page === undefined ? undefined : t('page {page, number}', { page })
}
