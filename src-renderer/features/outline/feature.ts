import { showsOutline } from '../../editor/view-settings.ts'
import type { Feature } from '../../workspace/feature.tsx'
import { Outline } from './outline.tsx'
import { TextStats } from './text-stats.tsx'

export const outlineFeature: Feature = {
  commands: { 'view.outline': () => showsOutline.set(!showsOutline.get()) },
  slots: { besideText: Outline, footerEnd: TextStats },
}
