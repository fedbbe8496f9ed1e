/** Which texts are canvases and bases. */
import type { DataKind } from '../../base/data-kind.ts'
import { isFields } from '../../base/json.ts'
import { readCanvas } from '../../canvas/canvas.ts'
import { parseYaml } from '../bases/yaml-parts.ts'

/** A base is a YAML mapping. A text without content is an empty canvas or base. */
export function isReadableData(kind: DataKind, text: string): boolean {
  if (kind === 'canvas') return readCanvas(text) !== null
  const lines = linesOfBase(text)
  const content = lines.filter((line) => !/^\s*(?:#|$)/.test(line))
  // The parser would ignore a second document.
  if (content.slice(1, -1).some((line) => /^(?:---|\.\.\.)(?:\s|$)/.test(line))) return false
  return content.length === 0 || isFields(parseYaml(lines)?.data)
}

/** Without a byte order mark and line ends. */
export function linesOfBase(text: string): readonly string[] {
  const lines = text.replace(/^\ufeff/, '').split(/\r\n?|\n/)
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines
}

/** For a note whose fields are not known: a whole text that is a canvas with `nodes`, or a base with `views`. */
export function guessDataKind(text: string): DataKind | null {
  if (/^\s*\{/.test(text))
    return /"nodes"\s*:\s*\[/.test(text) && isReadableData('canvas', text) ? 'canvas' : null
  const hasViews = /^\ufeff?views:/m.test(text) && /^[ -]+type: /m.test(text)
  return hasViews && !text.startsWith('---') && isReadableData('base', text) ? 'base' : null
}
