import type { InlineContext } from '@lezer/markdown'

/** Runs a sticky pattern at a position of the document. */
export function matchAt(
  context: InlineContext,
  pattern: RegExp,
  position: number,
): RegExpExecArray | null {
  pattern.lastIndex = position - context.offset
  return pattern.exec(context.text)
}

/** The start and the end of the inline text count as white space. */
export function isSpaceAt(context: InlineContext, position: number): boolean {
  if (position < context.offset || position >= context.end) return true
  return /\s/.test(context.slice(position, position + 1))
}
