/** Gives the focus back to an element that had it, if that is still there. */
export function returnFocus(element: Element | null): void {
  if (!(element instanceof HTMLElement) || !element.isConnected) return
  element.focus({ preventScroll: true })
  // The browser puts the caret at the start of an editor, which corrects that on this event. The real one may come after the next key.
  document.dispatchEvent(new Event('selectionchange'))
}
