/** Commands that make headings, lists, quotes and blocks, for people who do not type the marks. */
import type { ChangeSpec, EditorState, Line, StateCommand } from '@codemirror/state'
import { fitMarkdown } from '../clipboard/pasted-text.ts'
import { contentNumbersIn } from '../list-renumbering.ts'
import { tableAt } from '../tables/find-table.ts'
import { endOf } from '../tables/table-model.ts'
import { around } from './context.ts'

export type LineKind = 'h1' | 'h2' | 'h3' | 'bullet' | 'numbered' | 'task' | 'quote'

const marks: Readonly<Record<LineKind, string>> = {
  h1: '# ',
  h2: '## ',
  h3: '### ',
  bullet: '- ',
  numbered: '1. ',
  task: '- [ ] ',
  quote: '> ',
}

const lineStart = /^((?: {0,3}> ?)*)([ \t]*)(#{1,6} +|(?:[-*+]|\d{1,9}[.)]) +(?:\[.\] +)?)?/

function kindOf(mark: string): LineKind | null {
  if (mark.startsWith('#')) return `h${mark.trim().length}` as LineKind
  if (mark.includes('[')) return 'task'
  return mark === '' ? null : /\d/.test(mark) ? 'numbered' : 'bullet'
}

/** A selection that ends at the start of a line does not include that line. A table counts whole. */
function selectedLines(state: EditorState): readonly Line[] {
  const { doc, selection } = state
  const { from, to } = selection.main
  const end = Math.max(from, to - 1)
  const first = doc.lineAt(tableAt(state, from)?.from ?? from).number
  const last = doc.lineAt(tableAt(state, end)?.to ?? end).number
  return Array.from({ length: last - first + 1 }, (_, index) => doc.line(first + index))
}

export function isLineKind({ text }: Line, kind: LineKind): boolean {
  const [, quote = '', , mark = ''] = lineStart.exec(text) ?? []
  return kind === 'quote' ? quote !== '' : kindOf(mark) === kind
}

/** Changes the kind of an item whose number is a day, a year or the like [W4]. The number becomes its first word. */
function keepingNumber(from: number, mark: string, kind: LineKind, isRemoved: boolean): ChangeSpec {
  const [number = '', digits = ''] = /^(\d+)\S +/.exec(mark) ?? []
  const box = { from: from + number.length, to: from + mark.length }
  if (kind === 'numbered' && isRemoved) return { from: from + digits.length, insert: '\\' }
  return kind === 'numbered' || isRemoved ? box : [{ from, insert: marks[kind] }, box]
}

/** Gives the selected lines this kind. If all have it and `toggles`, they become plain text. */
export function setLineKind(kind: LineKind, toggles = true): StateCommand {
  return ({ state, dispatch }) => {
    if (state.readOnly) return false
    const all = selectedLines(state)
    const lines = all.filter(
      (line) =>
        kind === 'quote' ||
        ((all.length === 1 || /[^\s>]/.test(line.text)) && tableAt(state, line.from) === null),
    )
    const isRemoved = toggles && lines.every((line) => isLineKind(line, kind))
    const content = contentNumbersIn(state, { from: all[0]?.from ?? 0, to: all.at(-1)?.to ?? 0 })
    const changes = state.changes(
      lines.map((line, index): ChangeSpec => {
        const [, quote = '', indent = '', mark = ''] = lineStart.exec(line.text) ?? []
        if (!isRemoved && kind !== 'numbered' && isLineKind(line, kind)) return []
        const insert = isRemoved ? '' : kind === 'numbered' ? `${index + 1}. ` : marks[kind]
        if (kind === 'quote') {
          return {
            from: line.from,
            to: line.from + (/^ {0,3}> ?/.exec(quote)?.[0].length ?? 0),
            insert,
          }
        }
        const from = line.from + quote.length + indent.length
        const { main } = state.selection
        const isChosen = isRemoved && main.from <= from && main.to > from
        return content.has(from) && !isChosen
          ? keepingNumber(from, mark, kind, isRemoved)
          : { from, to: from + mark.length, insert }
      }),
    )
    const selection = state.selection.map(changes, 1)
    dispatch(state.update({ changes, selection, userEvent: 'input.format', scrollIntoView: true }))
    return true
  }
}

/** Inserts a block after the selection, on lines of its own. In the template, `‸` is the cursor; two enclose a selection. */
export function insertBlock(template: string): StateCommand {
  return ({ state, dispatch }) => {
    if (state.readOnly) return false
    const { to } = state.selection.main
    const table = tableAt(state, to)
    const from = table === null ? to : endOf(table)
    const [before = '', ...rest] = fitMarkdown(template, around(state, from, from)).split('‸')
    const anchor = from + before.length
    const head = rest.length > 1 ? anchor + (rest[0]?.length ?? 0) : anchor
    const changes = { from, insert: before + rest.join('') }
    // As a completion, a new table is a grid at once.
    dispatch(
      state.update({
        changes,
        selection: { anchor, head },
        userEvent: 'input.complete.block',
        scrollIntoView: true,
      }),
    )
    return true
  }
}

export const insertTable = insertBlock('| ‸ |  |  |\n| --- | --- | --- |\n|  |  |  |\n|  |  |  |')

export const insertDivider = insertBlock('---\n‸')

/** Puts the selected lines into a block by adding marks around them. Without a selection, or in a table, inserts an empty block. */
function enclosing(
  template: string,
  marksFor: (lines: readonly Line[]) => ChangeSpec,
): StateCommand {
  return ({ state, dispatch }) => {
    const { from, to, empty } = state.selection.main
    const isInTable = [from, to].some((at) => tableAt(state, at) !== null)
    if (state.readOnly || empty || isInTable) return insertBlock(template)({ state, dispatch })
    const changes = state.changes(marksFor(selectedLines(state)))
    const selection = { anchor: changes.mapPos(from, 1), head: changes.mapPos(to, -1) }
    dispatch(state.update({ changes, selection, userEvent: 'input.format', scrollIntoView: true }))
    return true
  }
}

export const insertCallout = enclosing('> [!note]\n> ‸', (lines) =>
  lines.map(({ from }, index) => ({ from, insert: index === 0 ? '> [!note]\n> ' : '> ' })),
)

export const insertCodeBlock = enclosing('```\n‸\n```', (lines) => {
  const first = lines[0]
  const last = lines.at(-1)
  if (first === undefined || last === undefined) return []
  const runs = lines.flatMap(({ text }) => text.match(/`{3,}/g) ?? [])
  const fence = '`'.repeat(runs.reduce((most, run) => Math.max(most, run.length + 1), 3))
  const quote = lineStart.exec(first.text)?.[1] ?? ''
  const margin = lines.every(({ text }) => text.startsWith(quote.trimEnd())) ? quote : ''
  return [
    { from: first.from, insert: `${margin}${fence}\n` },
    { from: last.to - (last.text.endsWith('\r') ? 1 : 0), insert: `\n${margin}${fence}` },
  ]
})
