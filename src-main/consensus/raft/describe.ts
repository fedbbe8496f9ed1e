import { fromUtf8 } from '../../../src-shared/basics/utf8.ts'
import type { ConfChangeV2 } from './entry.ts'

/** A change as the log shows it: `transition:… changes:{type:… node_id:…} context:"…"`. */
export function describeConfChange({ transition, changes, context }: ConfChangeV2): string {
  let text = `transition:${transition}`
  for (const { type, nodeId } of changes) text += ` changes:{type:${type} node_id:${nodeId}}`
  if (context !== null && context.length > 0) text += ` context:${quote(context)}`
  return text
}

const escapes: ReadonlyMap<number, string> = new Map([
  [0x09, '\\t'],
  [0x0a, '\\n'],
  [0x0d, '\\r'],
  [0x22, '\\"'],
  [0x5c, '\\\\'],
])

/** Quotes bytes as UTF-8, escaping control characters and invalid bytes. */
function quote(bytes: Uint8Array): string {
  let text = ''
  for (let at = 0; at < bytes.length;) {
    const byte = bytes[at] ?? 0
    const length = byte < 0x80 ? 1 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4
    const code = fromUtf8(bytes.subarray(at, at + length))?.codePointAt(0)
    if (code === undefined || byte < 0x20 || byte === 0x7f || escapes.has(byte)) {
      text += escapes.get(byte) ?? `\\x${byte.toString(16).padStart(2, '0')}`
      at++
    } else {
      const isControl = code >= 0x80 && code <= 0x9f
      text += isControl ? `\\u${code.toString(16).padStart(4, '0')}` : String.fromCodePoint(code)
      at += length
    }
  }
  return `"${text}"`
}
