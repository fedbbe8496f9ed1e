/** A rename, a ticked task or an edit of the Markdown changes a text, but not the size that is stored with it. Excalidraw would cut it off. */
import { exportToCanvas, restoreElements } from '@excalidraw/excalidraw'
import type { ExcalidrawElement, ExcalidrawTextElement } from '@excalidraw/excalidraw/element/types'
import type { DrawingElement } from '../../../../src-shared/drawings/element.ts'

const measuring = { repairBindings: true, refreshDimensions: true }

/** Of the height that a label gains, the part that goes above it. */
const shareAbove: Readonly<Record<string, number>> = { middle: 0.5, bottom: 1 }

/** Texts are measured in their fonts. The library has no other call that loads them. */
export async function loadFonts(elements: readonly DrawingElement[]): Promise<void> {
  const texts = elements
    .filter(({ type }) => type === 'text')
    .map((each) => ({ ...each, containerId: null, frameId: null }))
  if (texts.length === 0) return
  const getDimensions = () => ({ width: 1, height: 1 })
  // Without them, the system's font is shown and measured.
  await exportToCanvas({ elements: texts, files: null, getDimensions }).catch(() => undefined)
}

/** Wraps and measures the texts that no longer fit their size. All other elements stay as they are. */
export function withFittedTexts(
  elements: readonly ExcalidrawElement[],
): readonly ExcalidrawElement[] {
  const byId = new Map(elements.map((each) => [each.id, each]))
  return elements.map((each) =>
    each.type === 'text' && isMisfit(each) ? fitText(each, byId.get(each.containerId ?? '')) : each,
  )
}

/** A text that was changed outside the editor is never wrapped. Fonts differ a little between apps, which is no misfit. */
function isMisfit(text: ExcalidrawTextElement): boolean {
  if (text.text !== text.originalText) return false
  const { width, height } = measureText({ ...text, containerId: null, autoResize: true })
  const slack = text.fontSize / 2
  return width > text.width + slack || Math.abs(height - text.height) > slack
}

function fitText(
  text: ExcalidrawTextElement,
  container?: ExcalidrawElement,
): ExcalidrawTextElement {
  const { text: wrapped, x, y, width, height } = measureText(text, container)
  const above = container === undefined ? 0 : (shareAbove[text.verticalAlign] ?? 0)
  return { ...text, text: wrapped, x, y: y - above * (height - text.height), width, height }
}

function measureText(text: ExcalidrawTextElement, container?: ExcalidrawElement) {
  const scene = structuredClone(container === undefined ? [text] : [container, text])
  return restoreElements(scene, null, measuring).find((each) => each.type === 'text') ?? text
}
