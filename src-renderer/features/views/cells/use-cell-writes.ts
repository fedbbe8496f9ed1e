import { useMemo } from 'react'
import { ok } from '../../../../src-shared/base/outcome.ts'
import { attempt, useBridge } from '../../../bridge/bridge.ts'
import { useNotices } from '../../../ui/announce.ts'
import type { View } from '../use-view.ts'
import { type CellWrites, createCellWrites } from './cell-writes.ts'

export function useCellWrites({ refresh }: View): CellWrites {
  const bridge = useBridge()
  const notices = useNotices()
  return useMemo(
    () =>
      createCellWrites({
        notices,
        refresh,
        send: async (id, name, change) => {
          const sent = await attempt(bridge.call('notes/set-property', { id, name, change }))
          return sent.ok ? ok(sent.value.change) : sent
        },
      }),
    [bridge, notices, refresh],
  )
}
