/** Quote in note and Copy quote. */
import { EditorSelection } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { withoutHashSuffix } from '../../../../src-shared/files/choosing.ts'
import { escapeMarkdown } from '../../../../src-shared/html/escape.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../../src-shared/ipc/files.ts'
import type { LinkOrigin } from '../../../../src-shared/ipc/link-origin.ts'
import { stemOf } from '../../../../src-shared/notes/file-path.ts'
import { copyText } from '../../../bridge/clipboard.ts'
import { insertQuote, type QuotePart, quoteText } from '../../../editor/clipboard/quote-edit.ts'
import { noteOf } from '../../../session/note-of.ts'
import { isVisible } from '../../../workspace/pane-focus.ts'
import { activePane, activeTab } from '../../../workspace/tabs.ts'
import type { Workspace } from '../../../workspace/workspace.ts'
import type { PdfPorts } from '../pdf-ports.ts'
import type { Reader } from '../reader.ts'
import {
  brokenWordsIn,
  type Passage,
  quotePagesMax,
  textOf,
  trimmed,
  wholePage,
  wholeWordsIn,
  withHyphensSettled,
} from './passages.ts'
import { withoutRunningLine } from './running-lines.ts'
import { itemsOf } from './text-layer.ts'

export type QuoteTarget = () => Promise<EditorView>

export interface QuotedPdf {
  readonly ports: PdfPorts
  readonly file: FileInfo
  readonly pdf: PDFDocumentProxy
  readonly reader: Reader
}

interface Excerpt {
  readonly page: number
  readonly selection?: Passage
  readonly words: string
}

/** Returns what to tell the user. Without a target, the quote goes to the clipboard. */
export async function quote(quoted: QuotedPdf, target?: QuoteTarget): Promise<string | null> {
  const excerpts = await selectedExcerpts(quoted)
  if (excerpts === null)
    return t('A quote can have up to {count, number} pages.', { count: quotePagesMax })
  const view = await target?.()
  const parts = await withLinks(quoted, excerpts, (view && noteOf(view.state)) ?? undefined)
  if (parts === null) return t('No link can name this file, because another one has its path.')
  if (view !== undefined) return insert(view, parts) ? null : t('This note can’t take a quote now.')
  await copyText(quoteText(parts))
  return t('Copied the quote.')
}

function insert(view: EditorView, parts: readonly QuotePart[]): boolean {
  const cursor = EditorSelection.cursor(view.state.selection.main.head)
  if (!insertQuote(view, cursor, parts)) return false
  getSelection()?.removeAllRanges()
  view.focus()
  return true
}

/** Without selected text, as in a scan, the page that is shown. Null: too many pages are selected. */
async function selectedExcerpts({ pdf, reader }: QuotedPdf): Promise<readonly Excerpt[] | null> {
  const shown = reader.get().page
  const selected = reader.selected()
  if (selected.length > quotePagesMax) return null
  const excerpts: Excerpt[] = []
  for (const [at, { page, passage }] of selected.entries()) {
    const items = await itemsOf(pdf, page)
    const number = await printedNumber(pdf, page)
    let part = passage ?? wholePage(items)
    if (at > 0) part = withoutRunningLine(items, part, 'first', number)
    if (at < selected.length - 1) part = withoutRunningLine(items, part, 'last', number)
    const selection = trimmed(items, part)
    if (selection === null) continue
    const text = textOf(items, selection)
    const known = await wordsOf(pdf, brokenWordsIn(text))
    excerpts.push({ page, selection, words: withHyphensSettled(text, known) })
  }
  return excerpts.length > 0 ? excerpts : [{ page: shown, words: '' }]
}

const vocabularies = new WeakMap<PDFDocumentProxy, { words: Set<string>; pagesRead: number }>()

/** The PDF's words. Its pages are read once, and only until all the wanted words are found. */
async function wordsOf(pdf: PDFDocumentProxy, wanted: readonly string[]): Promise<Set<string>> {
  const known = vocabularies.get(pdf) ?? { words: new Set(), pagesRead: 0 }
  vocabularies.set(pdf, known)
  while (known.pagesRead < pdf.numPages && !wanted.every((word) => known.words.has(word))) {
    known.pagesRead += 1
    // A damaged page elsewhere must not prevent the quote.
    const items = await itemsOf(pdf, known.pagesRead).catch(() => [])
    for (const word of wholeWordsIn(textOf(items, wholePage(items)))) known.words.add(word)
  }
  return known.words
}

/** Such as `59`, `xiv` or `A-3`. */
const pageNumber = /^[\p{L}\p{N}.-]{1,12}$/u

async function printedNumber(pdf: PDFDocumentProxy, page: number): Promise<string> {
  const labels = await pdf.getPageLabels().catch(() => null)
  return pageNumber.exec(labels?.[page - 1] ?? '')?.[0] ?? String(page)
}

function citedName({ path, hash }: FileInfo): string {
  return stemOf(withoutHashSuffix(path, hash))
}

async function withLinks(
  { ports, pdf, file }: QuotedPdf,
  excerpts: readonly Excerpt[],
  from: LinkOrigin | undefined,
): Promise<readonly QuotePart[] | null> {
  const parts: QuotePart[] = []
  for (const { page, selection, words } of excerpts) {
    const number = await printedNumber(pdf, page)
    const label = t('{name}, p. {page}', { name: citedName(file), page: number })
    const request = { path: file.path, page, selection: selection && [...selection], label, from }
    const { link } = await ports.bridge.call('files/page-link', request)
    if (link === null) return null
    parts.push({ words, link })
  }
  return parts
}

/** The editor of the note beside the PDF. If there is none, a new note opens there. */
export async function editorBeside(workspace: Workspace, file: FileInfo): Promise<EditorView> {
  const { editors } = workspace
  const withNote = workspace.get().panes.find(({ key }) => {
    // A canvas, a base or a drawing shows no text.
    const view = editors.viewOf(key)
    return view !== null && isVisible(view)
  })
  if (withNote !== undefined) workspace.select(activeTab(withNote).key)
  else workspace.openTentative(null, 'beside')
  const { key } = activePane(workspace.get())
  const view = await new Promise<EditorView>((resolve) => editors.whenVisible(key, resolve))
  if (withNote !== undefined) return view
  // Otherwise the quote would be the note's title.
  const title = `# ${escapeMarkdown(t('Notes on {name}', { name: citedName(file) }))}`
  view.dispatch({ changes: { from: 0, insert: title }, selection: { anchor: title.length } })
  return view
}
