/** Prints the open note, or saves it as PDF or as one HTML file. This module loads when that is first asked for. */

import { Lock } from '../../../src-shared/basics/lock.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import type { Exported, WindowBridge } from '../../bridge/bridge.ts'
import { base64Of } from '../../bridge/upload.ts'
import { findNote } from '../../notes/embedded-notes.ts'
import type { Notices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { formatList } from '../../ui/number-format.ts'
import { mountSheet, printSheet } from '../../ui/print-sheet.ts'
import { htmlFile } from './html-file.ts'
import { type NoteText, notePage, type PagePorts } from './note-page.ts'
import './page.css'
import './page-views.css'

export type PaperFormat = 'print' | 'pdf' | 'html'

export interface PaperPorts extends Pick<PagePorts, 'embedderOf' | 'printView' | 'paintDrawing'> {
  readonly bridge: Pick<
    WindowBridge,
    'call' | 'filesAt' | 'readFile' | 'saveHtml' | 'saveWord' | 'savePdf' | 'print'
  >
  readonly notices: Notices
}

/** Pictures beyond this many bytes are left out of an HTML file, which is built as one string. */
const inlinedBytesMax = 100 * 1024 * 1024
const namedMax = 3

export function pagePorts(
  { bridge, embedderOf, printView, paintDrawing }: PaperPorts,
  format: PaperFormat,
): PagePorts {
  let inlined = 0
  const inline = async (file: FileInfo): Promise<string | null> => {
    if (inlined + file.size > inlinedBytesMax) return null
    inlined += file.size
    const bytes = await bridge.readFile(file.hash)
    return bytes && `data:${file.type};base64,${await base64Of(new Blob([bytes]))}`
  }
  return {
    findFile: async (note, link) =>
      (await bridge.call('files/look', { note, links: [link] }))[0] ?? null,
    embedderOf,
    printView,
    paintDrawing,
    fileAt: async (path) => (await bridge.call('files/info', { path })).file,
    findNote: (from, link) => findNote(bridge, from, link),
    pictureUrl: async (file) => (format === 'html' ? inline(file) : bridge.filesAt + file.hash),
  }
}

const lock = new Lock()

/** A window has one sheet, so each request waits until the one before it is done. */
export function putOnPaper(...request: Parameters<typeof runJob>): Promise<void> {
  return lock.run(() => runJob(...request))
}

async function runJob(
  note: NoteText,
  title: string,
  format: PaperFormat,
  ports: PaperPorts,
): Promise<void> {
  const { bridge, notices } = ports
  const { element: page, missing } = await notePage(note, title, pagePorts(ports, format))
  const names = formatList(missing, namedMax)
  const lacks =
    missing.length === 0
      ? ''
      : ` ${t('{count, plural, one {# image} other {# images}} couldn’t be included: {names}.', { count: missing.length, names })}`
  const report = (saved: Exported): void => {
    if (saved.kind === 'failed') notices.notify(errorText(saved))
    else if (saved.kind !== 'cancelled')
      notices.notify(t('Saved as {name}.', { name: saved.name }) + lacks)
  }
  if (format === 'html') return report(await bridge.saveHtml(title, htmlFile(title, page)))
  const { savePdf, print } = bridge
  const paper = await mountSheet(page)
  if (format === 'pdf' && savePdf !== null) {
    return report(await withTitle(title, () => savePdf(title)).finally(() => paper.remove()))
  }
  const hint = format === 'pdf' ? t('Choose “Save as PDF” as the destination.') : ''
  await withTitle(title, () =>
    printSheet(paper, { title, print, notify: notices.notify }, (hint + lacks).trim()),
  )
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
