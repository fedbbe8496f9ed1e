import { element } from './widgets.ts'

/** Longer messages of a library are cut. */
const messageLengthMax = 160

/** Shows the source of something that cannot be drawn, and why. */
export function showRenderError(box: HTMLElement, source: string, message: string): void {
  const reason =
    message.length > messageLengthMax ? `${message.slice(0, messageLengthMax)}…` : message
  box.replaceChildren(
    element('code', 'md-error-source', source),
    element('span', 'md-error', reason),
  )
}
