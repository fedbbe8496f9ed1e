import { useEffect } from 'react'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import {
  errorMessage,
  LostConnection,
  useBridge,
  type WindowBridge,
} from '../../../bridge/bridge.ts'
import { type FieldDrafts, useFieldDrafts } from '../../../session/drafts/field-draft.ts'
import { type UnconfirmedEdits, useUnconfirmed } from '../../../session/unconfirmed.ts'
import { type Notices, useNotices } from '../../../ui/announce.ts'
import type { View } from '../use-view.ts'
import { type CellWrites, createCellWrites } from './cell-writes.ts'

/** All views of a window share them, so that an edit outlives its view. */
const byWindow = new WeakMap<WindowBridge, CellWrites>()

function writesOf(
  bridge: WindowBridge,
  notices: Notices,
  unconfirmed: UnconfirmedEdits,
  drafts: FieldDrafts,
) {
  const known = byWindow.get(bridge)
  if (known !== undefined) return known
  const writes = createCellWrites({
    notices,
    connection: bridge.connection,
    drafts,
    send: async (id, name, change, keepsDate) => {
      const request = { id, name, change, ...(keepsDate && { keepsDate }) }
      const sent = await bridge.call('notes/set-property', request).catch(fail)
      if (sent.ok) return ok(sent.value.unchanged ? null : sent.value.change)
      return sent.error instanceof LostConnection ? null : fail(errorMessage(sent.error))
    },
  })
  unconfirmed.addFile({ ...writes, problem: () => null })
  byWindow.set(bridge, writes)
  return writes
}

export function useCellWrites({ refresh }: View): CellWrites {
  const writes = writesOf(useBridge(), useNotices(), useUnconfirmed(), useFieldDrafts())
  useEffect(() => writes.addView(refresh), [writes, refresh])
  return writes
}
