/** Longer messages of a library are cut. */
const messageLengthMax = 160

/** Shows the source of something that cannot be drawn, and why. */
export function showRenderError(element: HTMLElement, source: string, message: string): void {
  const code = document.createElement('code')
  code.className = 'md-error-source'
  code.textContent = source
  const reason = document.createElement('span')
  reason.className = 'md-error'
  reason.textContent =
    message.length > messageLengthMax ? `${message.slice(0, messageLengthMax)}…` : message
  element.replaceChildren(code, reason)
}
