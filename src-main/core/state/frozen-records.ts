import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { asLoaded, type EvictedNote, isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { FrozenState as Records, StateRecord } from '../../consensus/replica/ports.ts'
import { touchedAt } from '../../logic/replicated/purging.ts'
import {
  encodeFiles,
  encodeHead,
  encodeNote,
  encodeSeries,
} from '../../logic/replicated/snapshot-codec.ts'
import type { FrozenNotesState } from '../../logic/replicated/state.ts'
import { noOffload, type Offload } from '../../logic/scheduling/offload.ts'

export interface Freezing {
  /** The clients that had a half-sent command at any time since this state was loaded. */
  readonly seriesSeen: ReadonlySet<DeviceId>
  /** Loads the text of an evicted note. */
  whole(note: EvictedNote): Promise<Note>
  /** Encodes long notes. */
  readonly offload: Offload
}

/** For a state whose texts are all in memory. */
export const allLoaded: Freezing = {
  seriesSeen: new Set(),
  whole: async (note) => asLoaded(note),
  offload: noOffload,
}

/**
 * The state as snapshot records: all of it, or only the changes after an index for an incremental snapshot. An evicted text is
 * loaded only while its record is written.
 */
export function frozenRecords(frozen: FrozenNotesState, freezing = allLoaded): Records {
  return { records: (since) => recordsSince(frozen, freezing, since) }
}

function* recordsSince(
  frozen: FrozenNotesState,
  { seriesSeen, whole, offload }: Freezing,
  since: number,
): Generator<StateRecord | Promise<StateRecord>> {
  const encode = (note: Note) =>
    note.body.length < offload.lengthMin ? encodeNote(note) : offload.run(encodeNote, note)
  yield* encodeHead(frozen)
  for (const note of frozen.notes) {
    if (touchedAt(note) <= since) continue
    yield isLoaded(note) ? encode(note) : whole(note).then(encode)
  }
  if (since > 0) yield* removalsSince(frozen, seriesSeen, since)
  for (const series of frozen.series) yield encodeSeries(series)
  yield* encodeFiles(frozen.files, since)
}

function* removalsSince(
  { purged, series }: FrozenNotesState,
  seriesSeen: ReadonlySet<DeviceId>,
  since: number,
): Generator<StateRecord> {
  for (const { id, index } of purged) if (index > since) yield { key: `note/${id}`, bytes: null }
  const live = new Set(series.map(({ client }) => client))
  for (const client of seriesSeen) {
    if (!live.has(client)) yield { key: `series/${client}`, bytes: null }
  }
}
