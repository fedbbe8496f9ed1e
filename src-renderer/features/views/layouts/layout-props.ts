import type { ViewResult } from '../../../../src-shared/ipc/views.ts'
import type { CellWrites } from '../cells/cell-writes.ts'
import type { View } from '../use-view.ts'
import type { ViewActions } from './view-actions.ts'

export interface LayoutProps {
  readonly view: View
  readonly result: ViewResult
  readonly actions: ViewActions | null
  readonly writes: CellWrites
}
