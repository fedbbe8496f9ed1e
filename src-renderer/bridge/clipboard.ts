/**
 * Rejects if the text could not be copied. A page may use the clipboard only just after a click or key in it, which a native menu
 * does not give, so the desktop app copies in its main process.
 */
export function copyText(text: string): Promise<void> {
  return window.quire?.copyText(text) ?? navigator.clipboard.writeText(text)
}
