/** A board's lanes, and the changes to them that the view keeps. */

import { useMemo, useRef, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { moveItem } from '../../../../src-shared/views/editing/view-changes.ts'
import { isAmbiguousNumber, readNumber } from '../../../ui/typed-number.ts'
import { numberError } from '../cells/cell-draft.ts'
import { inOrder, laneFor, laneId, orderOf } from './lane-order.ts'
import { type Lane, lanesOf } from './lanes.ts'
import type { LayoutProps } from './layout-props.ts'

export function useLanes({ view: { request }, result, actions }: LayoutProps) {
  const { groupBy, options } = result
  const type = groupBy?.type ?? 'text'
  const isWritten = (groupBy?.property ?? null) !== null
  const kept = useMemo(
    () => (isWritten ? options.groupOrder.map((texts) => laneFor(texts, type)) : []),
    [isWritten, options, type],
  )
  // Other lanes are remembered only while the same rows are asked for: a filter or a search may well take them away.
  const known = useRef({ request, lanes: [] as readonly Lane[] })
  const [removed, setRemoved] = useState<Lane | null>(null)
  const lanes = useMemo(() => {
    const before = known.current.request === request ? known.current.lanes : []
    const next = lanesOf(
      result,
      before.filter((lane) => lane !== removed),
    )
    known.current = { request, lanes: next }
    return inOrder(next, kept)
  }, [result, request, kept, removed])

  const canArrange = actions !== null && isWritten
  const save = (next: readonly Lane[], also: readonly Lane[]): void =>
    actions?.orderGroups(orderOf(next, [...kept, ...also]))
  /** A checkbox has its two lanes, and every board one for no value. */
  const isOptional = (lane: Lane): boolean =>
    canArrange && type !== 'checkbox' && lane.written !== null && lane.written !== undefined
  return {
    lanes,
    canArrange,
    canAdd: canArrange && type !== 'checkbox',
    isOptional,
    moveLane: (from: number, to: number): void =>
      save(moveItem(lanes, from, to), lanes.slice(0, Math.max(from, to) + 1)),
    /** Returns why it was not added, or null. */
    addLane: (text: string): string | null => {
      if (type === 'number' && isAmbiguousNumber(text)) return numberError(text)
      const lane = laneFor([type === 'number' ? String(readNumber(text) ?? text) : text], type)
      if (lanes.some((each) => laneId(each) === laneId(lane)))
        return t('There is a column “{name}” already.', { name: text })
      save(lanes.toSpliced(lanes.at(-1)?.written === null ? -1 : lanes.length, 0, lane), [lane])
      return null
    },
    removeLane: (lane: Lane): void => {
      setRemoved(lane)
      save(
        lanes.filter((each) => each !== lane),
        [],
      )
    },
    /** Call when a lane's last card leaves. */
    keepLane: (lane: Lane): void => {
      if (isOptional(lane) && !kept.some((each) => laneId(each) === laneId(lane)))
        save(lanes, [lane])
    },
  }
}
