import type { Command } from '@codemirror/view'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { insertBlock } from '../../../editor/formatting/block-commands.ts'
import { fenceIdAt } from './fence-ids.ts'

/** The fences whose view has yet to lead the user through its filter and columns. */
export const newFences = new Set<number>()

type NewLayout = 'table' | 'cards' | 'board'

/** All notes, without the attachments. */
function fenceOf(layout: NewLayout): string {
  const name = { table: t('Table'), cards: t('Cards'), board: t('Board') }[layout]
  const grouping = ['    groupBy:', '      property: status', '      direction: ASC']
  return [
    '```base',
    'filters:',
    '  and:',
    '    - file.ext == "md"',
    'views:',
    `  - type: ${layout}`,
    `    name: ${name}`,
    ...(layout === 'board' ? grouping : []),
    '    order:',
    '      - file.name',
    ...(layout === 'table' ? ['      - file.folder'] : []),
    '      - file.tags',
    '```',
  ].join('\n')
}

/** The cursor ends below the fence, so that its YAML does not show. */
export function insertView(layout: NewLayout): Command {
  return (view) =>
    insertBlock(`${fenceOf(layout)}\n‸`)({
      state: view.state,
      dispatch: (transaction) => {
        transaction.changes.iterChanges((_from, _to, start, _end, inserted) => {
          const from = start + inserted.toString().indexOf('```')
          newFences.add(fenceIdAt(transaction.state, from))
        })
        view.dispatch(transaction)
      },
    })
}
