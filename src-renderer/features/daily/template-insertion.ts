import type { EditorState, Transaction } from '@codemirror/state'
import { insertTemplate } from '../../../src-shared/daily/templates.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { tableAt } from '../../editor/tables/find-table.ts'
import { endOf } from '../../editor/tables/table-model.ts'

/** Inserts a filled template at the cursor. Several lines do not fit into a cell, so they go below its table. */
export function templateInsertion(state: EditorState, template: string): Transaction {
  const { to } = state.selection.main
  const end = frontMatterOf(template)?.end ?? 0
  const body = template.slice(end).trim()
  const table = body.includes('\n') ? tableAt(state, to) : null
  const { edits, cursor } = insertTemplate(
    state.doc.toString(),
    table === null ? to : endOf(table),
    table === null ? template : `${template.slice(0, end)}\n\n${body}`,
  )
  return state.update({
    changes: edits,
    selection: { anchor: cursor },
    scrollIntoView: true,
    userEvent: table === null ? 'input.paste' : 'input.paste.block',
  })
}
