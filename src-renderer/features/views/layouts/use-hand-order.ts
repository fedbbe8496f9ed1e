/** Turns on a board's order by hand. `src-shared/views/hand-order.ts` has its invariant. */

import { t } from '../../../../src-shared/i18n/translate.ts'
import { rowsPerRequestMax, type ViewRow } from '../../../../src-shared/ipc/views.ts'
import { freeName } from '../../../../src-shared/views/editing/view-changes.ts'
import { errorMessage, useBridge } from '../../../bridge/bridge.ts'
import { useNotices } from '../../../ui/announce.ts'
import { rowKey } from '../cells/cell-text.ts'
import { numberedCardsMax, numberWrite } from './lanes.ts'
import type { LayoutProps } from './layout-props.ts'

/** Where the user has tried to put a card. `above` undefined: at the top. */
interface Placement {
  readonly row: ViewRow
  readonly above: ViewRow | undefined
}

export function useHandOrder({ view, result, actions, writes }: LayoutProps) {
  const bridge = useBridge()
  const notices = useNotices()

  const turnOn = async (placement?: Placement): Promise<string | null> => {
    if (actions === null || view.request === null) return null
    const request = { ...view.request, search: undefined }
    const used = (await bridge.call('views/properties', null)).map(({ name }) => name.toLowerCase())
    // A property that notes have already is the user's, or another board's.
    const property = result.options.handOrder ?? freeName('order', used)
    const rows: ViewRow[] = []
    // A board that was numbered before returns to that order.
    for (let offset = 0; !used.includes(property.toLowerCase()) && offset === rows.length;) {
      const page = await bridge.call('views/query', {
        ...request,
        offset,
        limit: rowsPerRequestMax,
      })
      if (page.total > numberedCardsMax)
        return t(
          'A board with more than {max, number} cards can’t be ordered by hand. Filter it first.',
          { max: numberedCardsMax },
        )
      rows.push(...page.rows)
      offset += rowsPerRequestMax
    }
    if (!actions.orderByHand(result.index, property)) return null
    const done = t('Numbered the cards in the property “{name}”.', { name: property })
    const numbering = withPlacement(rows, placement).flatMap((row, at) =>
      numberWrite(row, property, at + 1, done),
    )
    await writes.write(...numbering.map((write) => ({ ...write, isImplied: true })))
    return null
  }
  const orderByHand = (placement?: Placement): void =>
    void turnOn(placement).catch(errorMessage).then(notices.report)
  return {
    orderByHand,
    offerHandOrder: (placement: Placement): void =>
      notices.notify(t('The view’s sorting decides the order of these cards.'), {
        label: t('Order by hand'),
        run: () => orderByHand(placement),
      }),
  }
}

function withPlacement(rows: readonly ViewRow[], placement?: Placement): readonly ViewRow[] {
  if (placement === undefined) return rows
  const { row, above } = placement
  const others = rows.filter((each) => rowKey(each) !== rowKey(row))
  if (others.length === rows.length) return rows
  const at = others.findIndex((each) => above !== undefined && rowKey(each) === rowKey(above))
  return others.toSpliced(at + 1, 0, row)
}
