/** Prints a shared page, or saves it as PDF. */

import { Lock } from '../../../src-shared/basics/lock.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Exported, WindowBridge } from '../../bridge/bridge.ts'
import type { Notices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { mountSheet, printSheet } from '../../ui/print-sheet.ts'
import { inlineForPaper } from './pictures.ts'
import type { Writing } from './shared-notes.ts'

export interface PaperPorts {
  readonly bridge: Pick<WindowBridge, 'savePdf' | 'print'>
  readonly notices: Notices
}

/** A window has one sheet, so each request waits until the one before it is done. */
const lock = new Lock()

/** Null: the system's print dialog has taken over. */
export function putOnPaper(
  page: HTMLElement,
  target: 'print' | 'pdf',
  { shared, paper, job }: Writing,
  { bridge: { savePdf, print }, notices }: PaperPorts,
): Promise<Exported | null> {
  const { title } = shared
  return lock.run(async () => {
    await inlineForPaper(page, shared.pictures, job.signal)
    await Promise.allSettled(Array.from(page.querySelectorAll('img'), (image) => image.decode()))
    page.classList.add(`is-${paper}`)
    const sheet = await mountSheet(page)
    shrinkWideFormulas(sheet)
    if (target === 'pdf' && savePdf !== null)
      return withTitle(title, () => savePdf(title, paper)).finally(() => sheet.remove())
    const hint = target === 'pdf' ? t('Choose “Save as PDF” as the destination.') : ''
    const onPaper = print && ((name: string) => print(name, paper))
    await withTitle(title, () =>
      printSheet(sheet, { title, print: onPaper, notify: notices.notify }, hint),
    )
    return null
  })
}

/** Paper does not scroll, and would cut a formula off. The sheet is a little wider than the text on A4. */
function shrinkWideFormulas(sheet: HTMLElement): void {
  const shareOnPaper = 0.92
  const formulas = Array.from(
    sheet.querySelectorAll<HTMLElement>('.rendered-formula'),
    (formula) => {
      const parts = Array.from(formula.querySelectorAll<HTMLElement>('.katex-html > *'))
      const width = parts.reduce((sum, part) => sum + part.offsetWidth, 0)
      return { formula, scale: (shareOnPaper * formula.clientWidth) / width }
    },
  )
  for (const { formula, scale } of formulas) if (scale < 1) formula.style.fontSize = `${scale}em`
}

/** A PDF takes its title from the window. */
async function withTitle<Result>(title: string, run: () => Promise<Result>): Promise<Result> {
  const usual = document.title
  document.title = escapeBidi(title)
  const lent = document.title
  try {
    return await run()
  } finally {
    // Another note may have been opened since.
    if (document.title === lent) document.title = usual
  }
}
