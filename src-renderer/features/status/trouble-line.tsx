import { useStatus } from '../../bridge/status.ts'
import { useSelected } from '../../ui/store.ts'
import { useLayout, visiblePanes } from '../../workspace/layout-store.ts'
import { useSummary } from './use-summary.ts'
import './trouble-line.css'

/** Below the list while the sidebar is out of sight: its sentence, if there is trouble. Failures have their own strip. */
export function TroubleLine() {
  const layout = useLayout()
  const status = useStatus()
  const hasSidebar = useSelected(layout, (state) => visiblePanes(state).includes('sidebar'))
  const summary = useSummary(status, false)
  if (hasSidebar || summary?.state !== 'trouble' || status?.trouble !== null) return null
  return (
    <button type="button" className="trouble-line" onClick={() => layout.showDevices()}>
      {summary.sentence}
    </button>
  )
}
