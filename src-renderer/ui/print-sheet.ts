/** The print sheet: content that is printed instead of the window. */
import type { Outcome } from '../../src-shared/basics/outcome.ts'
import { type CallError, errorText } from '../../src-shared/i18n/fields.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import './print-sheet.css'

export interface PrintJob {
  readonly title: string
  /** The desktop app's way to print; null in a browser. */
  readonly print: ((title: string) => Promise<Outcome<'dialog' | 'viewer', CallError>>) | null
  notify(text: string): void
}

/** Puts the content where the print style sheet shows it, in place of any other. */
export async function mountSheet(content: HTMLElement): Promise<HTMLElement> {
  document.querySelector('.paper')?.remove()
  const paper = document.body.appendChild(document.createElement('div'))
  paper.className = 'paper'
  paper.append(content)
  // Laying the page out starts the loading of its fonts.
  paper.getBoundingClientRect()
  await document.fonts.ready
  return paper
}

/** Opens the print dialog, and removes the sheet afterwards. `remark`: what the user must know about this print. */
export async function printSheet(paper: HTMLElement, job: PrintJob, remark: string): Promise<void> {
  if (remark !== '') job.notify(remark)
  // The dialog stops the page, which must show its notices first.
  await new Promise((resume) => requestAnimationFrame(() => setTimeout(resume)))
  if (job.print === null) {
    addEventListener('afterprint', () => paper.remove(), { once: true })
    return print()
  }
  const printed = await job.print(job.title).finally(() => paper.remove())
  if (!printed.ok) job.notify(errorText(printed.error))
  else if (printed.value === 'viewer')
    job.notify(
      `${t('Quire couldn’t reach a printer. Opening a PDF in your viewer instead.')} ${remark}`.trim(),
    )
}
