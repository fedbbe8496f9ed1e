/** The size that a link gives its picture. */
import type { MarkdownLink } from './link.ts'

/** An icon is at most this wide and this high, in CSS pixels. */
export const iconSizeMax = 32

/** `words|300`, `300` and `300x200`, as Obsidian writes a width. In a table the bar is escaped. */
const size = /(?:^|\\?\|)\s*(\d{1,5})(?:x\d{1,5})?$/

/** The label without its size, and the width in CSS pixels; null: the picture's own. */
export function splitLabelSize({ kind, label }: MarkdownLink): {
  readonly alt: string
  readonly width: number | null
} {
  const text = label ?? ''
  // In `![2024](a.png)` the number is the picture's description.
  const sized = kind === 'wiki' || (kind !== 'html' && text.includes('|')) ? size.exec(text) : null
  return { alt: text.slice(0, sized?.index), width: sized === null ? null : Number(sized[1]) }
}
