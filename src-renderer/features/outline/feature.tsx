import { showsOutline } from '../../editor/view-settings.ts'
import { useStore } from '../../ui/store.ts'
import type { Feature } from '../../workspace/feature.tsx'
import { usePane } from '../../workspace/workspace.ts'
import { Outline } from './outline.tsx'
import { TextStats } from './text-stats.tsx'

export const outlineFeature: Feature = {
  commands: { 'view.outline': () => showsOutline.set(!showsOutline.get()) },
  slots: { besideText: NoteOutline, footerEnd: TextStats },
}

function NoteOutline() {
  const view = useStore(usePane().editor)
  if (!useStore(showsOutline)) return null
  return <Outline view={view} onClose={() => showsOutline.set(false)} />
}
