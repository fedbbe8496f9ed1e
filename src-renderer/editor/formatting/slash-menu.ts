/** The menu that `/` opens. */

import { type Completion, type CompletionSource, startCompletion } from '@codemirror/autocomplete'
import { EditorState, type Extension, Facet } from '@codemirror/state'
import type { Command, EditorView } from '@codemirror/view'
import {
  Calendar,
  Code,
  FileText,
  Heading1,
  Heading2,
  Heading3,
  Info,
  Link,
  List,
  ListChecks,
  ListOrdered,
  type LucideIcon,
  Minus,
  Paperclip,
  Sigma,
  Table,
  TableProperties,
  TextQuote,
  Workflow,
} from 'lucide-react'
import { msg, t } from '../../../src-shared/i18n/translate.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { isInCard } from '../../session/note-of.ts'
import type { IconCompletion } from '../completion.tsx'
import { acceptingEarly } from '../early-accept.ts'
import { lineMarks } from '../line-marks.ts'
import { makeLink } from '../markdown-keys.ts'
import { addProperty } from '../properties/properties.ts'
import { activeCell } from '../tables/find-table.ts'
import {
  insertBlock,
  insertCallout,
  insertCodeBlock,
  insertDivider,
  insertTable,
  setLineKind,
} from './block-commands.ts'
import { isWithin, literalNodes } from './context.ts'

interface Entry {
  readonly label: string
  readonly icon: LucideIcon
  readonly run: Command
  /** The Markdown that does the same. */
  readonly marks?: string
  /** Other words that find it. */
  readonly also?: string
  /** It fits into a table cell. */
  readonly isInline?: boolean
  /** A card of a canvas does not offer it. */
  readonly needsNote?: boolean
}

/** The entries that features add, after the editor's own. */
export const slashEntries = Facet.define<readonly Entry[]>()

function insertText(view: EditorView, text: string, back = 0): boolean {
  const { from, to } = view.state.selection.main
  const selection = { anchor: from + text.length - back }
  view.dispatch({ changes: { from, to, insert: text }, selection, userEvent: 'input.complete' })
  return true
}

/** Selected words become the start of the name. */
export const linkToNote: Command = (view) => {
  const { from, to } = view.state.selection.main
  return insertText(view, `[[${view.state.sliceDoc(from, to)}]]`, 2) && startCompletion(view)
}

interface SlashPorts {
  chooseFiles(): void
  notify(text: string): void
}

function entries({ chooseFiles, notify }: SlashPorts): readonly Entry[] {
  const line = (kind: Parameters<typeof setLineKind>[0]) => setLineKind(kind, false)
  const attach = (): boolean => {
    chooseFiles()
    return true
  }
  return [
    { label: msg('Heading 1'), icon: Heading1, run: line('h1'), marks: '#', also: 'h1 title' },
    { label: msg('Heading 2'), icon: Heading2, run: line('h2'), marks: '##', also: 'h2' },
    { label: msg('Heading 3'), icon: Heading3, run: line('h3'), marks: '###', also: 'h3' },
    { label: msg('Bulleted list'), icon: List, run: line('bullet'), marks: '-' },
    {
      label: msg('Numbered list'),
      icon: ListOrdered,
      run: line('numbered'),
      marks: '1.',
      also: 'ordered',
    },
    {
      label: msg('Checklist'),
      icon: ListChecks,
      run: line('task'),
      marks: '- [ ]',
      also: 'task todo checkbox',
    },
    { label: msg('Table'), icon: Table, run: insertTable, also: 'grid' },
    { label: msg('Quote'), icon: TextQuote, run: line('quote'), marks: '>' },
    { label: msg('Callout'), icon: Info, run: insertCallout, marks: '> [!note]' },
    { label: msg('Code block'), icon: Code, run: insertCodeBlock, marks: '```' },
    {
      label: msg('Divider'),
      icon: Minus,
      run: insertDivider,
      marks: '---',
      also: 'rule line',
    },
    { label: msg('Link to a note'), icon: FileText, run: linkToNote, marks: '[[', isInline: true },
    { label: msg('Web link'), icon: Link, run: makeLink, also: 'url', isInline: true },
    {
      label: msg('Image or file'),
      icon: Paperclip,
      run: attach,
      also: 'picture photo attachment',
      isInline: true,
    },
    {
      label: msg('Formula'),
      icon: Sigma,
      run: insertBlock('$$\n‸\n$$'),
      marks: '$$',
      also: 'maths equation latex',
    },
    {
      label: msg('Diagram'),
      icon: Workflow,
      run: insertBlock('```mermaid\nflowchart LR\n  ‸Start‸ --> End\n```'),
      also: 'mermaid chart',
    },
    {
      label: msg('Today’s date'),
      icon: Calendar,
      run: (view) => insertText(view, localTimeOf(new Date()).date),
      isInline: true,
    },
    {
      label: msg('Property'),
      icon: TableProperties,
      run: addProperty(notify),
      also: 'properties frontmatter yaml',
      needsNote: true,
    },
  ]
}

function completionOf({ label, icon, run, marks }: Entry): IconCompletion {
  const apply: Completion['apply'] = (view, _completion, from, to) => {
    view.dispatch({
      changes: { from, to },
      selection: { anchor: from },
      userEvent: 'input.complete',
    })
    run(view)
  }
  return { label: t(label), icon, apply, detail: marks }
}

/** Every typed word must begin a word of the entry, so that a path or a fraction opens no menu. */
function isMeant({ label, also = '' }: Entry, typed: string): boolean {
  const words = `${t(label)} ${label} ${also}`.toLowerCase().split(' ')
  return typed.split(' ').every((part) => words.some((word) => word.startsWith(part)))
}

/** Shorter text after a slash is often a unit or a word rather than a command, as in `40 /h` and `yes /no`. */
export const clearLengthMin = 3

/** Whether Enter may take the first entry. `before` is the line's text in front of the slash, without its marks. */
export function isClearCommand(before: string, typed: string): boolean {
  if (/(?:^|\|)\s*$/.test(before)) return true
  return typed.length >= clearLengthMin || /^h\d$|\p{Script=Han}/u.test(typed)
}

const command = /(?<=^|\s)\/(?:\p{L}[\p{L}\d ]{0,20})?$/u

export function slashMenu(ports: SlashPorts): Extension {
  const own = entries(ports)
  // The menu keeps its highlight on an option only while that stays the same object.
  let all: readonly { readonly entry: Entry; readonly completion: IconCompletion }[] | undefined
  const autocomplete: CompletionSource = (context) => {
    const { state, pos } = context
    const found = context.matchBefore(command)
    if (found === null || isWithin(state, pos, literalNodes)) return null
    const typed = found.text.slice(1).toLowerCase()
    const isInCell = activeCell(state) !== null
    const { textFrom } = lineMarks(state, state.doc.lineAt(pos))
    const isGuess = !isClearCommand(state.sliceDoc(textFrom, found.from), typed)
    all ??= [...own, ...state.facet(slashEntries).flat()].map((entry) => ({
      entry,
      completion: completionOf(entry),
    }))
    const options = all
      .filter(({ entry }) => isMeant(entry, typed) && (entry.isInline === true || !isInCell))
      .filter(({ entry }) => entry.needsNote !== true || !isInCard(state))
      .map(({ completion }) => (isGuess ? { ...completion, isGuess } : completion))
    return options.length === 0 ? null : { from: found.from, options, filter: false }
  }
  const data = [{ autocomplete }]
  return [
    // A source that is always there would cost every key a second update.
    EditorState.languageData.of((state, at) =>
      command.test(state.sliceDoc(Math.max(0, at - 24), at)) ? data : [],
    ),
    acceptingEarly(autocomplete),
  ]
}
