/** What a shared file does not have as the notes have it. */
import { t } from '../../../src-shared/i18n/translate.ts'

export type RemarkKind = keyof ReturnType<typeof remarkTitles>

export interface Remark {
  readonly kind: RemarkKind
  /** A name, or the start of its text. */
  readonly subject: string
}

export type AddRemark = (kind: RemarkKind, subject: string) => void

/** In characters. */
export const subjectLengthMax = 80

export function remarkOf(kind: RemarkKind, text: string): Remark {
  const characters = Array.from(text.replace(/\s+/g, ' ').trim())
  const ellipsis = characters.length > subjectLengthMax ? '…' : ''
  return { kind, subject: characters.slice(0, subjectLengthMax).join('') + ellipsis }
}

/** In the order in which they are listed. */
export function remarkTitles() {
  return {
    companion: t('Embedded notes that come along'),
    unreadable: t('Notes that couldn’t be read'),
    absent: t('Not found or can’t be shown, kept as names'),
    limit: t('Too many or too deeply embedded notes, kept as names'),
    picture: t('Images that couldn’t be included'),
    view: t('Views that show only an error'),
    external: t('On the web, kept as links'),
    comment: t('Long comments, left out'),
    cut: t('Cards that show only a part of their text'),
    source: t('Kept as source text'),
    canvas: t('Kept as images'),
    equation: t('Equations that lost their colors or lines'),
    table: t('Tables that Word can’t hold, kept as lines of text'),
    characters: t('Characters that Word can’t hold, replaced'),
  } as const
}
