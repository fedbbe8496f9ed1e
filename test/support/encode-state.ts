import {
  encodeFiles,
  encodeHead,
  encodeNote,
  encodeSeries,
  type KeyedRecord,
} from '../../src-main/logic/replicated/snapshot-codec.ts'
import type { FrozenNotesState } from '../../src-main/logic/replicated/state.ts'
import { asLoaded } from '../../src-shared/notes/evicted-text.ts'

/** Yields the records of a state whose texts are all loaded, lazily. Later applies do not affect the frozen state. */
export function* encodeState(state: FrozenNotesState): Generator<KeyedRecord> {
  yield* encodeHead(state)
  for (const note of state.notes) yield encodeNote(asLoaded(note))
  for (const series of state.series) yield encodeSeries(series)
  yield* encodeFiles(state.files)
}
