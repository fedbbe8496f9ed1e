/** Recognizes a drawing and finds its parts, without decoding the scene. The Markdown parser asks, so this imports nothing of it. */

export const drawingProperty = 'excalidraw-plugin'

/** `isDrawing` reads no further, in UTF-16 units. It is also the limit of front matter. */
export const drawingStartLengthMax = 20_000

const property = new RegExp(`^["']?${drawingProperty}["']?[ \\t]*:`, 'im')

/** Whether the front matter has the property. */
export function isDrawing(text: string): boolean {
  if (!text.startsWith('---')) return false
  const start = text.slice(0, drawingStartLengthMax)
  const end = start.search(/[\r\n](?:---|\.\.\.)[ \t]*(?:[\r\n]|$)/)
  return end >= 0 && /^---[ \t]*[\r\n]/.test(start) && property.test(start.slice(0, end))
}

export interface Part {
  readonly from: number
  readonly to: number
}

/** The Markdown ends where `sections` begins, and may go on after `scene`. */
export interface Layout {
  /** Text Elements, Element Links and Embedded Files, with their headings. */
  readonly sections: Part
  /** From the heading "Drawing", or from the `%%` above it, to the end of the closing fence. */
  readonly scene: Part
  /** Between the fences. It is empty if the note has no scene. */
  readonly data: Part
  /** Where the opening fence begins. */
  readonly fenceAt: number
  readonly isCompressed: boolean
}

/** The plug-in's first versions wrote the JSON without a fence. */
const sceneStart =
  /^((?:%%\s{1,20})?##? Drawing[ \t]*[\r\n]\s{0,20})(?:```((?:compressed-)?json)[ \t]*(?:\r\n?|\n)|(?=\{"))/gm
export const sectionHeading = /^##? (Text Elements|Element Links|Embedded [Ff]iles)[ \t]*$/gm
const dataHeading = /^# Excalidraw Data[ \t]*$/m

/** The last scene counts: a text in the drawing may quote the heading. */
export function layoutOf(text: string): Layout {
  const start = [...text.matchAll(sceneStart)].at(-1)
  const from = start?.index ?? text.length
  const [opening = '', heading = '', language] = start ?? []
  const dataAt = from + opening.length
  // Without a closing fence, the scene ends with its comment.
  const end = /^[ \t]*```(?=[ \t]*(?:%%)?$)|^(?=%%[ \t]*$)/m.exec(text.slice(dataAt))
  const dataEnd = end === null ? text.length : dataAt + end.index
  return {
    sections: { from: sectionsStart(text.slice(0, from)), to: from },
    scene: { from, to: dataEnd + (end?.[0].length ?? 0) },
    data: { from: dataAt, to: dataEnd },
    fenceAt: from + heading.length,
    isCompressed: language === 'compressed-json',
  }
}

/** A heading of the user's Markdown may have a section's name, so the search begins at the plug-in's own heading. */
function sectionsStart(text: string): number {
  const from = Math.max(0, text.search(dataHeading))
  const found = text.slice(from).search(sectionHeading)
  return found < 0 ? text.length : from + found
}
