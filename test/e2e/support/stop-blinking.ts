/** Runs in the page. A blinking cursor keeps the compositor busy for as long as a test waits. */
export function stopBlinking(): void {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync('.cm-cursorLayer { animation: none !important }')
  document.adoptedStyleSheets.push(sheet)
}
