/**
 * Lays out a line inside quotes, callouts and lists. Their marks stand in slots of a fixed width before the text, so the text does
 * not move when the marks show. Lengths are in ems of the note's text.
 */
import type { Line, Range } from '@codemirror/state'
import { Decoration } from '@codemirror/view'

/** Filled by the constructs that contain the line, from the outermost in. */
export interface LineLayout {
  readonly line: Line
  readonly classes: Set<string>
  readonly attributes: Record<string, string>
  /** CSS declarations. */
  readonly styles: string[]
  /** Quote bars and callout tints. A stripe without an end reaches the end of the line. */
  readonly stripes: { readonly color: string; readonly from: number; readonly to?: number }[]
  indent: number
  listDepth: number
  /** The end of the last quote mark. */
  marksTo: number
  /** Where the text begins, if white space after the marks belongs to it. */
  textFrom: number | null
  /** The innermost list mark, and the width of its slot. */
  marker: { readonly from: number; to: number; readonly width: number } | null
}

export function emptyLayout(line: Line): LineLayout {
  const nothing = { styles: [], stripes: [], indent: 0, listDepth: 0, textFrom: null, marker: null }
  return { line, classes: new Set(), attributes: {}, marksTo: line.from, ...nothing }
}

/** Deeper content is not indented further: it would leave no room for the text. */
const indentMax = 14

export function ems(count: number): string {
  return `calc(${Math.min(count, indentMax).toFixed(2)} * var(--em))`
}

const leadSlot = Decoration.mark({ class: 'md-lead' })
const bulletSlot = Decoration.mark({ class: 'md-marker' })

/** CodeMirror splits an unchanged mark in two when its first character is replaced, so each number has a mark of its own. */
function markerSlot(marker: string): Decoration {
  const number = /^\d+/.exec(marker)?.[0]
  if (number === undefined) return bulletSlot
  return Decoration.mark({ class: 'md-marker', attributes: { 'data-number': number } })
}

export function addLayout(layout: LineLayout, ranges: Range<Decoration>[]): void {
  const { line, classes, attributes, styles, stripes, indent } = layout
  if (indent > 0) addSlots(layout, ranges)
  if (stripes.length > 0) {
    const layers = stripes.map(({ color, from, to }) => {
      const end = to === undefined ? '' : ` ${ems(to)}, transparent 0`
      return `linear-gradient(var(--forward), transparent ${ems(from)}, ${color} 0${end})`
    })
    styles.push(`background-image: ${layers.reverse().join(', ')}`)
  }
  if (classes.size === 0 && styles.length === 0) return
  if (styles.length > 0) attributes.style = styles.join('; ')
  ranges.push(Decoration.line({ class: [...classes].join(' '), attributes }).range(line.from))
}

function addSlots(layout: LineLayout, ranges: Range<Decoration>[]): void {
  const { line, classes, styles, indent, marker, marksTo, textFrom } = layout
  classes.add('md-indented')
  styles.push(`--indent: ${ems(indent)}`)
  const marksEnd = marker?.to ?? marksTo
  const space = /^[ \t]*/.exec(line.text.slice(marksEnd - line.from))?.[0] ?? ''
  // The last space stays outside the slots, so that an input method composes in ordinary text.
  const isSpaced = textFrom === null && space.endsWith(' ')
  const end = Math.max(marksEnd, textFrom ?? marksEnd + space.length - (isSpaced ? 1 : 0))
  if (end === line.from) return
  classes.add(isSpaced ? 'md-hanging md-spaced' : 'md-hanging')
  const leadTo = marker?.from ?? end
  if (leadTo > line.from) ranges.push(leadSlot.range(line.from, leadTo))
  if (marker === null) return
  classes.add('md-item')
  styles.push(`--marker: ${ems(leadTo > line.from ? marker.width : indent)}`)
  ranges.push(markerSlot(line.text.slice(marker.from - line.from)).range(marker.from, end))
}
