/** Which texts are canvases and view specs. */
import type { DataKind } from '../../basics/data-kind.ts'
import { isFields } from '../../basics/json.ts'
import { readCanvas } from '../../canvas/canvas.ts'
import { parseYaml } from '../view-specs/yaml-parts.ts'

/** A text without content is an empty canvas or view spec. */
export function isReadableData(kind: DataKind, text: string): boolean {
  return kind === 'canvas' ? readCanvas(text) !== null : isReadableViewSpec(text)
}

/** A view spec is a YAML mapping. */
export function isReadableViewSpec(text: string): boolean {
  const lines = linesOfViewSpec(text)
  const content = lines.filter((line) => !/^\s*(?:#|$)/.test(line))
  // The parser would ignore a second document.
  if (content.slice(1, -1).some((line) => /^(?:---|\.\.\.)(?:\s|$)/.test(line))) return false
  return content.length === 0 || isFields(parseYaml(lines)?.data)
}

/** Without a byte order mark and line ends. */
export function linesOfViewSpec(text: string): readonly string[] {
  const lines = text.replace(/^\ufeff/, '').split(/\r\n?|\n/)
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines
}

/** For a note whose fields are not known: a whole text that is a canvas with `nodes`, or a view spec with `views`. */
export function guessDataKind(text: string): DataKind | null {
  if (/^\s*\{/.test(text))
    return /"nodes"\s*:\s*\[/.test(text) && isReadableData('canvas', text) ? 'canvas' : null
  const hasViews = /^\ufeff?views:/m.test(text) && /^[ -]+type: /m.test(text)
  return hasViews && !text.startsWith('---') && isReadableViewSpec(text) ? 'base' : null
}
