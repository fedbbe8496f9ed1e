import { expect, test } from 'vitest'
import {
  loadPrintedRows,
  printedRowsMax,
} from '../../../src-renderer/features/views/printed-rows.ts'

test.each([0, printedRowsMax - 1, printedRowsMax, printedRowsMax + 1])(
  'of %i rows, paper gets those up to the limit, in order',
  async (total) => {
    const all = Array.from({ length: total }, (_, at) => at)
    const call = async (_, { offset, limit }) => ({
      total,
      rows: all.slice(offset, offset + limit),
    })
    expect(await loadPrintedRows({ call }, { source: '' })).toEqual({
      total,
      rows: all.slice(0, printedRowsMax),
    })
  },
)
