/** Runs one layout off the main thread: a step for 10,000 notes takes longer than a frame. The window ends the worker. */
import { runSlice } from '../../../src-shared/basics/time-slices.ts'
import { type LayoutRequest, startLayout } from './layout.ts'

export interface LayoutProgress {
  readonly positions: Float32Array
  readonly isSettled: boolean
}

/** How often positions are reported, in ms. A small graph has settled before the first report. */
const reportMs = 150

addEventListener('message', ({ data }: MessageEvent<LayoutRequest>) => {
  const layout = startLayout(data)
  for (let isSettled = false; !isSettled;) {
    isSettled = runSlice(performance, reportMs, () => layout.step())
    postMessage({ positions: layout.positions(), isSettled } satisfies LayoutProgress)
  }
})
