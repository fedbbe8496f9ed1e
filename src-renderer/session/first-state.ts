import { type EditorState, Text } from '@codemirror/state'
import { runSlice } from '../../src-shared/basics/time-slices.ts'
import { lineEndOf } from './difference.ts'
import { sliceMs } from './parse-slices.ts'

/** A longer text is opened in several turns. UTF-16 units. */
export const chunkLength = 32_768

/**
 * The editor's state for a text that is being opened. Splitting a long text into lines, parsing its start and drawing it would
 * hold up the window if they shared a turn. `pause` resolves in a later turn.
 */
export async function firstState(
  text: string,
  stateOf: (doc: Text) => EditorState,
  pause: () => Promise<void>,
): Promise<EditorState> {
  const lineEnd = lineEndOf(text)
  const chunkAt = (at: number) => Text.of(text.slice(at, at + chunkLength).split(lineEnd))
  let doc = chunkAt(0)
  if (text.length <= chunkLength) return stateOf(doc)
  while (doc.length < text.length) {
    await pause()
    runSlice(performance, sliceMs, () => {
      doc = doc.append(chunkAt(doc.length))
      return doc.length >= text.length
    })
  }
  await pause()
  const state = stateOf(doc)
  await pause()
  return state
}
