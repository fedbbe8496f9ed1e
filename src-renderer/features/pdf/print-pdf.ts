/** Prints the pages of a PDF, one to a sheet. */
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { t } from '../../../src-shared/i18n/translate.ts'
import { element } from '../../markdown/element.ts'
import type { Notices } from '../../ui/announce.ts'
import { mountSheet, type PrintJob, printSheet } from '../../ui/print-sheet.ts'
import { printedPagesMax, printRange } from './print-range.ts'
import { pictureOf } from './printed-page.ts'
import './print-pdf.css'

/** `job` is aborted by the notice's Cancel, or by the caller. */
export async function printPdf(
  pdf: PDFDocumentProxy,
  current: number,
  notices: Pick<Notices, 'notify' | 'clear'>,
  job: AbortController,
  target: Omit<PrintJob, 'notify'>,
): Promise<void> {
  const total = pdf.numPages
  const { first, last } = printRange(current, total)
  const sheets = element('div', 'pdf-sheets')
  notices.notify(t('Preparing to print…'), { label: t('Cancel'), run: () => job.abort() })
  for (let number = first; number <= last; number += 1) {
    const picture = await pdf
      .getPage(number)
      .then((page) => pictureOf(page, 'upright'))
      .catch(() => null)
    if (job.signal.aborted) return
    if (picture === null)
      return notices.notify(t('Couldn’t print page {page, number} of this PDF.', { page: number }))
    sheets.append(picture)
  }
  notices.clear()
  const remark =
    total <= printedPagesMax
      ? ''
      : t(
          'Printing pages {first, number} to {last, number} of {total, number}. Quire prints up to {max, number} pages at a time, from the page that you are on.',
          { first, last, total, max: printedPagesMax },
        )
  await printSheet(await mountSheet(sheets), { ...target, notify: notices.notify }, remark)
}
