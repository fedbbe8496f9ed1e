import {
  rowsPerRequestMax,
  type ViewRequest,
  type ViewResult,
} from '../../../src-shared/ipc/views.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'

/** Further rows are only counted. */
export const printedRowsMax = 2_000

/** The view with all the rows that go on paper, as if no note had a comment. */
export async function loadPrintedRows(
  bridge: Pick<WindowBridge, 'call'>,
  request: ViewRequest,
): Promise<ViewResult> {
  const limit = rowsPerRequestMax
  const pageAt = (offset: number) =>
    bridge.call('views/query', { ...request, offset, limit, withoutComments: true })
  const view = await pageAt(0)
  const rows = [...view.rows]
  for (let offset = limit; offset < Math.min(view.total, printedRowsMax); offset += limit)
    rows.push(...(await pageAt(offset)).rows)
  return { ...view, rows }
}
