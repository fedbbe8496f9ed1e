/** This module's texts are English unless the desktop app supplies its catalog. Every `quire` command would otherwise load the formatter. */
import type { TextParams } from '../../../src-shared/i18n/translate.ts'

type Translate = (english: string, params?: TextParams) => string

let translate: Translate = (english, params = {}) =>
  english.replace(/\{(\w+)\}/g, (_, name: string) => String(params[name]))

export function setCollectionsTranslator(next: Translate): void {
  translate = next
}

/** Its texts have plain arguments only. */
export function t(english: string, params?: TextParams): string {
  return translate(english, params)
}
