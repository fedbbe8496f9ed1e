import type { Command, EditorView } from '@codemirror/view'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import { insertBlock } from '../../../editor/formatting/block-commands.ts'
import { modeOf } from '../../../editor/preview/mode.ts'
import { ownTitleOf } from '../../../editor/title/title-display.ts'
import { focusTriesMax } from '../../../ui/held-keys/focus-soon.ts'
import { keysWaitUntil } from '../../../ui/held-keys/held-keys.ts'
import { focusedElement } from '../../../ui/held-keys/holding-field.ts'
import { fenceIdAt } from './fence-ids.ts'

/** Newly inserted fences, whose view has yet to guide the user through its filter and columns. */
export const newFences = new Set<number>()

type NewLayout = 'table' | 'cards' | 'board' | 'calendar'

/** All notes, without the attachments. */
function fenceOf(layout: NewLayout, name: string): string {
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
    ...(layout === 'calendar' ? ['    startDate: note.date'] : []),
    '    order:',
    '      - file.name',
    ...(layout === 'table' ? ['      - file.folder'] : []),
    '      - file.tags',
    '```',
  ].join('\n')
}

/** The new view's first panel takes the focus, once the code of views has loaded. */
function awaitPanel(view: EditorView, fence: number): void {
  let tries = 0
  keysWaitUntil(
    () => {
      if (focusedElement()?.closest('[popover]')) return 'over'
      // Source mode draws no view.
      if (modeOf(view.state) !== 'live' || !view.dom.isConnected) return 'over'
      if (!newFences.has(fence)) tries += 1
      return tries < focusTriesMax ? 'waiting' : 'over'
    },
    { yields: true },
  )
}

/** The cursor ends below the fence, so that its YAML does not show. */
export function insertView(layout: NewLayout): Command {
  return (view) => {
    const { state } = view
    const name = {
      table: t('Table'),
      cards: t('Cards'),
      board: t('Board'),
      calendar: t('Calendar'),
    }[layout]
    // The note would take its title from the YAML.
    const before = state.sliceDoc(0, state.selection.main.to)
    const heading =
      !ownTitleOf(state) && derivedTitle(before) === '' && !/[^\n]$/.test(before)
        ? `# ${name}\n\n`
        : ''
    return insertBlock(`${heading}${fenceOf(layout, name)}\n‸`)({
      state,
      dispatch: (transaction) => {
        let fence = -1
        transaction.changes.iterChanges((_from, _to, start, _end, inserted) => {
          const from = start + inserted.toString().indexOf('```')
          fence = fenceIdAt(transaction.state, from)
          newFences.add(fence)
        })
        view.dispatch(transaction)
        awaitPanel(view, fence)
      },
    })
  }
}
