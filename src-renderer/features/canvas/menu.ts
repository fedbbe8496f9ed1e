import { type Fields, textOf } from '../../../src-shared/canvas/canvas.ts'
import { isOpened, kindOf } from '../../../src-shared/canvas/cards.ts'
import { setting } from '../../../src-shared/canvas/edits.ts'
import type { Point } from '../../../src-shared/canvas/geometry.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { formatShortcut } from '../../ui/keys.ts'
import type { MenuItem } from '../../ui/menu-items.ts'
import type { Board, Part } from './board.ts'
import type { Actions } from './use-actions.tsx'

/** By the number that the file has for each. */
const colors = [
  t('No color'),
  t('Red'),
  t('Orange'),
  t('Yellow'),
  t('Green'),
  t('Cyan'),
  t('Purple'),
]

const arrows = [
  { label: t('One arrow'), fromEnd: undefined, toEnd: undefined },
  { label: t('Arrows at both ends'), fromEnd: 'arrow', toEnd: undefined },
  { label: t('No arrow'), fromEnd: undefined, toEnd: 'none' },
] as const

/** Null unless exactly one node or edge is selected. */
export function selectedPart(board: Board): Part | null {
  const parts = (['nodes', 'edges'] as const).flatMap((of) =>
    board.selected(of).map(({ id }) => ({ of, id })),
  )
  return parts.length === 1 ? (parts[0] ?? null) : null
}

/** For the selection, or else for the ground at this point. */
export function menuItems(board: Board, actions: Actions, at: Point): readonly MenuItem[] {
  const nodes = board.selected('nodes')
  const edges = board.selected('edges')
  const items = [...nodes, ...edges]
  const group = { label: t('Add a group'), keys: 'G', run: () => actions.addGroup(at) }
  if (items.length === 0) {
    return [
      { label: t('Add a card'), keys: 'N', run: () => actions.addCard(at) },
      { label: t('Add a note'), keys: 'L', run: () => actions.pickNote(at) },
      group,
    ]
  }
  const set = (fields: Fields) => () => board.change(setting(board.state.get().selection, fields))
  const part = selectedPart(board)
  const enter = part && {
    label: nodes.some(isOpened)
      ? t('Open')
      : nodes.some((node) => kindOf(node) === 'text')
        ? t('Edit text')
        : t('Edit label'),
    keys: formatShortcut('Enter'),
    run: () => actions.enter(part),
  }
  const ofNodes = [{ label: t('Connect to…'), keys: 'C', run: actions.pickConnection }, group]
  const ofEdges = arrows.map(({ label, fromEnd, toEnd }) => ({
    label,
    run: set({ fromEnd, toEnd }),
  }))
  return [
    ...(enter === null ? [] : [enter]),
    ...(nodes.length > 0 ? ofNodes : ofEdges),
    ...colors.map((label, number) => {
      const color = number === 0 ? undefined : String(number)
      const isChecked = items.every((item) => textOf(item, 'color') === (color ?? ''))
      return { label, isChecked, startsGroup: number === 0, run: set({ color }) }
    }),
    { label: t('Delete'), keys: formatShortcut('Delete'), startsGroup: true, run: actions.remove },
  ]
}
