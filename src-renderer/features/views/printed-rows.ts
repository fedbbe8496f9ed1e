import {
  rowsPerRequestMax,
  type ViewRequest,
  type ViewResult,
} from '../../../src-shared/ipc/views.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'

/** Further rows are only counted. */
export const printedRowsMax = 2_000

/** The view with all the rows that go on paper. */
export async function loadPrintedRows(
  bridge: Pick<WindowBridge, 'call'>,
  request: ViewRequest,
): Promise<ViewResult> {
  const limit = rowsPerRequestMax
  const view = await bridge.call('views/query', { ...request, offset: 0, limit })
  const rows = [...view.rows]
  for (let offset = limit; offset < Math.min(view.total, printedRowsMax); offset += limit)
    rows.push(...(await bridge.call('views/query', { ...request, offset, limit })).rows)
  return { ...view, rows }
}
