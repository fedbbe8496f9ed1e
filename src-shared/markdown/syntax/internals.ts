/** The few things that the extensions need and that @lezer/markdown 1.8 does not declare. */
import type { Input } from '@lezer/common'
import type { BlockContext, InlineContext, Line } from '@lezer/markdown'

export function inputOf(context: BlockContext): Input {
  return (context as unknown as { input: Input }).input
}

/** Whether the current line continues every open quote and list. */
export function continuesContainers(context: BlockContext, line: Line): boolean {
  return (line as unknown as { depth: number }).depth >= context.depth
}

/** Makes the opening delimiter at this index plain text. */
export function disableDelimiter(context: InlineContext, index: number): void {
  const delimiter = context.getDelimiterAt(index) as { side?: number } | null
  if (delimiter !== null) delimiter.side = 0
}
