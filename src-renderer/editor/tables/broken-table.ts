import type { EditorState, Range } from '@codemirror/state'
import { Decoration } from '@codemirror/view'
import type { SyntaxNodeRef } from '@lezer/common'
import { t } from '../../../src-shared/i18n/translate.ts'
import { readTable, rowOf } from './table-model.ts'

const dashesAndPipes = /^(?=.*\|)(?=.*--)[ \t\r>|:-]+$/

/** A message under a paragraph that was meant as a table. It waits until the cursor has left. */
export function brokenTableNotice(
  { doc, selection, readOnly }: EditorState,
  { from, to }: SyntaxNodeRef,
): readonly Range<Decoration>[] {
  const first = doc.lineAt(from)
  if (first.to >= to || !first.text.includes('|')) return []
  if (!dashesAndPipes.test(doc.line(first.number + 1).text)) return []
  if (!readOnly && selection.main.head >= from && selection.main.head <= to) return []
  const table = readTable(doc, from, to)
  const cells = rowOf(table, 0).cells.length
  const dashes = table.alignments.length
  const problem =
    cells === dashes
      ? t('Invalid table: each cell in the second line needs dashes.')
      : t(
          'Invalid table: the header has {cells, plural, one {# column} other {# columns}}, but the line of dashes has {dashes}.',
          { cells, dashes },
        )
  const attributes = { 'data-problem': problem }
  return [Decoration.line({ class: 'grid-broken', attributes }).range(doc.lineAt(to).from)]
}
