/** Stored elements as Excalidraw needs them. */
import { restoreElements } from '@excalidraw/excalidraw'
import type { ExcalidrawElement } from '@excalidraw/excalidraw/element/types'
import { isFields } from '../../../../src-shared/basics/json.ts'
import type { DrawingElement } from '../../../../src-shared/drawings/element.ts'
import type { Drawing } from '../../../../src-shared/drawings/read.ts'
import { linkOf } from '../element-links.ts'
import { withFittedTexts } from './text-sizes.ts'

/** Excalidraw changes elements in place, so it gets copies. May throw for values that make no sense. */
export function restoreCopies(elements: readonly DrawingElement[]): readonly ExcalidrawElement[] {
  const prepared = elements.map((each) => ({
    ...structuredClone(each),
    link: linkOf(each),
    ...(each.type === 'arrow' && {
      startBinding: withGap(each.startBinding),
      endBinding: withGap(each.endBinding),
    }),
  }))
  return withFittedTexts(
    restoreElements(prepared as unknown as ExcalidrawElement[], null, { repairBindings: true }),
  )
}

/** Newer versions of Excalidraw store no gap. Without one, this version cannot move an arrow with its shape. */
function withGap(binding: unknown): unknown {
  return isFields(binding) ? { gap: 5, ...binding } : binding
}

export function backgroundOf({ appState: { viewBackgroundColor: color } }: Drawing): string {
  return typeof color === 'string' ? color : '#ffffff'
}
