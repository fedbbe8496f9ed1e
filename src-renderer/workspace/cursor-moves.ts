const delayMs = 300

/** Calls `save` soon after the cursor has moved. A window that is killed gets no `pagehide`, and should still come back with its cursor. */
export function afterCursorMoves(save: () => void): void {
  let isDue = false
  document.addEventListener('selectionchange', () => {
    if (isDue) return
    isDue = true
    setTimeout(() => {
      isDue = false
      save()
    }, delayMs)
  })
}
