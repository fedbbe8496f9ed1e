/** What a Word document does not have as the note has it. */
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { UnshownEmbed } from '../note-page.ts'

export type RemarkKind =
  UnshownEmbed['reason'] | 'picture' | 'source' | 'canvas' | 'equation' | 'table' | 'characters'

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

export function remarkTitles(): Readonly<Record<RemarkKind, string>> {
  return {
    limit: t('Too many or too deeply embedded notes, kept as names'),
    absent: t('Not found or can’t be shown, kept as names'),
    external: t('On the web, kept as links'),
    picture: t('Images that couldn’t be included'),
    source: t('Kept as source text'),
    canvas: t('Kept as images'),
    equation: t('Equations that lost their colors or lines'),
    table: t('Tables that Word can’t hold, kept as lines of text'),
    characters: t('Characters that Word can’t hold, replaced'),
  }
}
