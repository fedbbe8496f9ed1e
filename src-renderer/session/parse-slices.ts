/**
 * Shortens the turns in which the editor parses in the background. @codemirror/language 6.13 has no option for their length: it
 * works for 100 ms unless `navigator.scheduling.isInputPending()` stops it. Only Chromium has that call; elsewhere nothing changes.
 */

/** In ms. The rest of a 50 ms turn is for finishing the tree and drawing it. */
export const sliceMs = 20

interface Scheduling {
  isInputPending(): boolean
}

/** Makes `isInputPending` also answer yes once it has been asked for `sliceMs` within one turn. */
export function shortenParseSlices(): void {
  const { scheduling } = navigator as { scheduling?: Scheduling }
  if (scheduling === undefined) return
  const isInputPending = scheduling.isInputPending.bind(scheduling)
  let began: number | null = null
  scheduling.isInputPending = () => {
    if (began === null) {
      began = performance.now()
      queueMicrotask(() => {
        began = null
      })
    }
    return performance.now() - began >= sliceMs || isInputPending()
  }
}
