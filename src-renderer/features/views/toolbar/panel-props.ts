import type { ViewRequest, ViewResult } from '../../../../src-shared/ipc/views.ts'
import type { Fields } from '../../../../src-shared/views/editing/yaml-data.ts'
import type { FrameActions } from '../hosts/use-view-actions.ts'

/** What every panel gets. A panel shows the YAML's data, which is there at once; the result follows later. */
export interface PanelProps {
  readonly spec: Fields
  /** The data of the view that is shown. */
  readonly view: Fields
  readonly result: ViewResult | null
  readonly subject: ViewRequest['this']
  readonly actions: FrameActions
}
