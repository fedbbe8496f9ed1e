/** The words that describe a drawing to somebody who gets only its picture. */
import { type DrawingElement, numberIn, stringIn } from './element.ts'

/**
 * The texts as they are drawn, without the targets of their links. One that a frame may cut off or a later shape may cover is left out.
 * `elements` are ordered from back to front.
 */
export function seenTexts(elements: readonly DrawingElement[]): readonly string[] {
  const isSeen = (text: DrawingElement, at: number): boolean =>
    text.type === 'text' &&
    text.opacity !== 0 &&
    text.strokeColor !== 'transparent' &&
    stringIn(text, 'frameId') === '' &&
    !elements.some((other, above) => above > at && isOpaque(other) && mayOverlap(text, other))
  return elements.filter(isSeen).map((text) => stringIn(text, 'text'))
}

function isOpaque(shape: DrawingElement): boolean {
  if (shape.type === 'image' || shape.type === 'freedraw') return true
  return shape.type !== 'text' && !['', 'transparent'].includes(stringIn(shape, 'backgroundColor'))
}

function mayOverlap(text: DrawingElement, shape: DrawingElement): boolean {
  const overlaps = (start: 'x' | 'y', extent: 'width' | 'height'): boolean => {
    const from = numberIn(shape, start)
    const size = numberIn(shape, extent)
    // A line may run to either side of its first point.
    const low = 'points' in shape ? from - size : from
    return (
      numberIn(text, start) < from + size && low < numberIn(text, start) + numberIn(text, extent)
    )
  }
  return overlaps('x', 'width') && overlaps('y', 'height')
}
