/** Drawings as Obsidian's plug-in writes them. */
import lzString from 'lz-string'
import type { DrawingElement } from '../../src-shared/drawings/element.ts'

export function shape(id: string, values: object = {}): DrawingElement {
  return {
    id,
    type: 'rectangle',
    x: 0,
    y: 0,
    width: 120,
    height: 60,
    version: 1,
    link: null,
    ...values,
  }
}

export function words(id: string, text: string, values: object = {}): DrawingElement {
  const font = { fontSize: 20, fontFamily: 5, lineHeight: 1.25, height: 25 }
  return shape(id, { type: 'text', text, originalText: text, rawText: text, ...font, ...values })
}

/** Compressed. `files` are the lines under "Embedded Files". */
export function drawingText(
  elements: readonly DrawingElement[],
  files?: readonly string[],
): string {
  const json = JSON.stringify({ type: 'excalidraw', version: 2, elements, appState: {}, files: {} })
  const texts = elements.filter(({ type }) => type === 'text')
  return [
    '---\nexcalidraw-plugin: parsed\n---\n# Excalidraw Data\n\n## Text Elements',
    ...texts.map(({ id, rawText }) => `${rawText} ^${id}\n`),
    ...(files === undefined ? [] : ['## Embedded Files', ...files.map((line) => `${line}\n`)]),
    '%%\n## Drawing\n```compressed-json',
    lzString.compressToBase64(json),
    '```\n%%\n',
  ].join('\n')
}
