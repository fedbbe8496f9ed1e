import { t } from '../../../src-shared/i18n/translate.ts'
import { showRenderError } from './render-error.ts'

/** A longer formula stays source: typesetting cannot be interrupted. UTF-16 units. */
export const formulaLengthMax = 8_192

let library: typeof import('./katex-library.ts') | null = null

/** Fills the element with the formula, at once if KaTeX has loaded. Invalid TeX shows its source and a message. */
export async function renderMath(
  element: HTMLElement,
  tex: string,
  isDisplay: boolean,
): Promise<void> {
  const source = isDisplay ? `$$${tex}$$` : `$${tex}$`
  if (tex.length > formulaLengthMax) {
    return showRenderError(element, source, t('This formula is too long to show.'))
  }
  try {
    if (library === null) {
      element.textContent = tex
      library = await import('./katex-library.ts')
    }
    element.replaceChildren(library.typeset(tex, isDisplay))
  } catch (error) {
    const reason = (error as { rawMessage?: string }).rawMessage
    const message =
      reason === undefined
        ? t('This formula can’t be shown.')
        : t('Invalid formula: {reason}', { reason })
    showRenderError(element, source, message)
  }
}
