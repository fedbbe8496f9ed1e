/** Pasting: formatted text becomes Markdown, cells a table, and an address over words a link. With Shift, text stays as it is. */
import { isolateHistory } from '@codemirror/commands'
import type { EditorState, Extension, SelectionRange, Text } from '@codemirror/state'
import { type EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { escapeMarkdown, linkDestination, markdownTable } from '../../../src-shared/html/escape.ts'
import { withoutInlineStyles } from '../../markdown/sanitize.ts'
import { around, isWithin, literalNodes } from '../formatting/context.ts'
import { activeCell } from '../tables/find-table.ts'
import { tableCommand } from '../tables/table-commands.ts'
import { countReplaced, fillCells } from '../tables/table-edits.ts'
import { addressAt } from '../tables/table-model.ts'
import { markdownType } from './copy.ts'
import { bringsDefinitions, pastingCells, receive } from './definitions.ts'
import { pastedItems } from './pasted-items.ts'
import {
  addressIn,
  cellsIn,
  cellsToFill,
  countCells,
  fitMarkdown,
  type InlinePicture,
  isWorthConverting,
  linesForCell,
  markdownCellsIn,
  withoutInlinePictures,
} from './pasted-text.ts'

export interface PastePorts {
  /** Adds files to the open note at a position, or else at the cursor. */
  attach(files: readonly File[], at?: number): void
  /** Says that this many cells of a table lost their words, and offers to undo that. */
  onCellsReplaced(count: number, before: Text, after: Text): void
}

const loadConverter = () => import('../../../src-shared/html/to-markdown.ts')
const loadQuoting = () => import('./quote-edit.ts')

class Pasting {
  readonly #view: EditorView
  readonly #ports: PastePorts
  /** A paste event does not say which keys are down. */
  isPlain = false
  /** Where pastes go that wait for their code. */
  readonly #waiting = new Set<{ range: SelectionRange }>()

  constructor(view: EditorView, ports: PastePorts) {
    this.#view = view
    this.#ports = ports
  }

  update({ changes, docChanged }: ViewUpdate): void {
    if (docChanged) for (const each of this.#waiting) each.range = each.range.map(changes, -1)
  }

  destroy(): void {
    this.#waiting.clear()
  }

  /** False leaves the paste to the editor, which inserts the plain text. */
  paste(data: DataTransfer): boolean {
    const view = this.#view
    const { state } = view
    const { main, ranges } = state.selection
    if (this.isPlain || state.readOnly || ranges.length > 1) return false
    if (isWithin(state, main.from, literalNodes)) return false
    const text = data.getData('text/plain').replace(/\r\n?/g, '\n')
    if (linkSelection(view, text)) return true
    if (isPdfQuote(state, text)) {
      void this.#quote(text)
      return true
    }
    const isSource = data.types.includes(markdownType) || isFromTextEditor(data, text)
    const html = isSource ? '' : data.getData('text/html')
    const cells = isSource ? null : cellsIn(text)
    const hasTable = countCells(html) > 0 && isWorthConverting(html)
    const values = isSource ? markdownCellsIn(text) : plainCellsIn(text, html)
    if (!hasTable && this.#fill(main, values)) return true
    if (isWorthConverting(html) && addressIn(text) === null) void this.#convert(html, text)
    else if (isLinesInCell(state, text)) this.#insert(main, linesForCell(text, html))
    else if (pastedItems(state, main, text) !== null) this.#insert(main, text)
    else if (cells === null || cells.length < 2) return false
    else this.#insert(main, markdownTable(cells.map((row) => row.map(escapeCellText))))
    return true
  }

  async #quote(text: string): Promise<void> {
    const position = { range: this.#view.state.selection.main }
    this.#waiting.add(position)
    const quoting = await loadQuoting().catch(() => null)
    if (!this.#waiting.delete(position) || this.#view.state.readOnly) return
    if (!quoting?.pasteQuote(this.#view, position.range, text.trim()))
      this.#insert(position.range, text)
  }

  async #convert(html: string, text: string): Promise<void> {
    const position = { range: this.#view.state.selection.main }
    this.#waiting.add(position)
    // If the device is unreachable the converter cannot load, and the words are pasted without their formatting.
    const converter = await loadConverter().catch(() => null)
    if (!this.#waiting.delete(position) || this.#view.state.readOnly) return
    const inert = withoutInlineStyles(html)
    if (activeCell(this.#view.state) !== null) {
      const values = converter?.htmlToCells(inert) ?? plainCellsIn(text, html)
      if (this.#fill(position.range, values)) return
    }
    const markdown = converter?.htmlToMarkdown(inert, this.#view.state.doc.toString(), text) ?? ''
    if (this.#fill(position.range, markdownCellsIn(markdown))) return
    const isInline = !markdown.includes('\n') && !text.includes('\n')
    const [lead, tail] = [/^ /, / $/].map((edge) => (isInline && edge.test(text) ? ' ' : ''))
    this.#insert(position.range, markdown === '' ? text : lead + markdown + tail)
  }

  /** Writes cells from the first selected one on. False if there are none, or the range is not in the cursor's table. */
  #fill({ from }: SelectionRange, values: Cells | null): boolean {
    const { state } = this.#view
    const table = activeCell(state)?.table
    if (values === null || table === undefined || from < table.from || from > table.to) return false
    const address = addressAt(table, from)
    const fill = tableCommand(() => fillCells(values)(table, address))
    if (!pastingCells(fill)(this.#view)) return false
    const after = this.#view.state.doc
    const count = after.eq(state.doc) ? 0 : countReplaced(table, address, values)
    if (count > 0) this.#ports.onCellsReplaced(count, state.doc, after)
    return true
  }

  #insert(range: SelectionRange, markdown: string): void {
    const view = this.#view
    const items = pastedItems(view.state, range, markdown)
    const from = items?.from ?? range.from
    const to = range.to
    const isInCell = activeCell(view.state) !== null
    const whole =
      items?.text ?? (isInCell ? markdown : fitMarkdown(markdown, around(view.state, from, to)))
    const { text: insert, pictures } = withoutInlinePictures(whole)
    const isThere = view.state.selection.main.eq(range)
    const length = view.state.doc.length - (to - from)
    view.dispatch({
      changes: { from, to, insert },
      ...(isThere ? { selection: { anchor: from + insert.length }, scrollIntoView: true } : {}),
      userEvent: 'input.paste',
      annotations: isolateHistory.of('full'),
    })
    // In a cell or among CR LF lines the text has been altered, and the pictures go behind it.
    const inserted = view.state.doc.length - length
    for (const picture of pictures) {
      const file = fileOf(picture)
      const at = from + (inserted === insert.length ? picture.at : inserted)
      if (file !== null) this.#ports.attach([file], at)
    }
  }
}

type Cells = readonly (readonly string[])[]

function plainCellsIn(text: string, html: string): Cells | null {
  return cellsToFill(text, html)?.map((row) => row.map(escapeCellText)) ?? markdownCellsIn(text)
}

/** One quoted line with a link to a page. Only the table's own rules may remove selected cells. */
function isPdfQuote(state: EditorState, text: string): boolean {
  const replacesCells = !state.selection.main.empty && activeCell(state) !== null
  return /^> (?=.*#page=\d).*$/.test(text.trim()) && !replacesCells && !bringsDefinitions()
}

/** A table's row is left to the editor, which puts one that was cut as a line between the rows. */
function isLinesInCell(state: EditorState, text: string): boolean {
  return text.includes('\n') && !/^\s*\|.*\|\s*$/.test(text) && activeCell(state) !== null
}

function escapeCellText(text: string): string {
  return escapeMarkdown(text).replace(/^\\(?=[-+=>])|(?<=^\d+)\\(?=[.)])/, '')
}

/** Null if the bytes are not valid. */
function fileOf({ type, base64 }: InlinePicture): File | null {
  try {
    const bytes = Uint8Array.fromBase64(base64)
    return new File([bytes], `picture.${/\/(\w+)/.exec(type)?.[1]}`, { type })
  } catch {
    return null
  }
}

/** Visual Studio Code adds colored HTML to everything. Only several lines of a program should become a code block. */
function isFromTextEditor(data: DataTransfer, text: string): boolean {
  const about = data.getData('vscode-editor-data')
  return (
    about !== '' && (/"mode":"(?:markdown|plaintext)"/.test(about) || !text.trim().includes('\n'))
  )
}

function linkSelection(view: EditorView, text: string): boolean {
  const { state } = view
  const address = addressIn(text)
  const { main } = state.selection
  const selected = address === null ? '' : state.sliceDoc(main.from, main.to)
  const words = selected.trim()
  if (address === null || words === '' || /[\n[\]|]/.test(words) || addressIn(words)) return false
  const from = main.from + selected.indexOf(words)
  if (isWithin(state, from + 1, /^(?:Link|Image|WikiLink|WikiEmbed|URL|Autolink|HTMLTag)$/))
    return false
  const closing = `](${linkDestination(address)})`
  view.dispatch({
    changes: [
      { from, insert: '[' },
      { from: from + words.length, insert: closing },
    ],
    selection: { anchor: from + 1 + words.length + closing.length },
    userEvent: 'input.paste',
    scrollIntoView: true,
  })
  return true
}

export function pasting(ports: PastePorts): Extension {
  return ViewPlugin.define((view) => new Pasting(view, ports), {
    eventObservers: {
      keydown({ shiftKey, ctrlKey, metaKey, key }) {
        this.isPlain = shiftKey && (ctrlKey || metaKey)
        // The code is there by the time V is pressed.
        if (key === 'Control' || key === 'Meta')
          void Promise.allSettled([loadConverter(), loadQuoting()])
      },
      keyup({ shiftKey }) {
        this.isPlain &&= shiftKey
      },
      paste(event) {
        if (!this.isPlain) receive(event, event.clipboardData)
      },
      drop(event) {
        receive(event, event.dataTransfer)
      },
      blur() {
        this.isPlain = false
      },
    },
    eventHandlers: {
      paste({ clipboardData }) {
        return clipboardData !== null && this.paste(clipboardData)
      },
    },
  })
}
