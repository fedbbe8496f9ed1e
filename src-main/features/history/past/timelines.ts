/**
 * Computes the states of all notes at a past moment. It caches a timeline for each note: the log indexes, dates and authors of its
 * commands, and the frames (records) of its history file. Before each query, only the files of changed notes are read again.
 */

import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import type { Slice } from '../../../../src-shared/basics/time-slices.ts'
import {
  type ActionKind,
  type Burst,
  isUnknown,
  type Moment,
} from '../../../../src-shared/ipc/past.ts'
import type { HeldNote } from '../../../../src-shared/notes/evicted-text.ts'
import { byAge } from '../../../../src-shared/notes/list-order.ts'
import type { Replica } from '../../../consensus/replica/replica.ts'
import {
  type NoteState,
  reaches,
  stateAt,
  stateOf,
  stepsIn,
} from '../../../core/notes/reading/note-state.ts'
import type { StateMachine } from '../../../core/state/machine.ts'
import type { HistoryFrame } from '../../../storage/history-files/frames.ts'
import type { History } from '../../../storage/history-files/history.ts'
import { lengthOf } from '../../../storage/history-files/waiting-steps.ts'
import type { DeletionTimes } from '../deletion-times.ts'
import { walkSlices } from '../past-texts.ts'
import { actionOf } from './actions.ts'
import { convertedNotes } from './converted-notes.ts'
import { deletionStamps, replacementStamps } from './file-versions.ts'
import { type Arrivals, broughtUntil, lateNotes } from './late-notes.ts'
import { mergesOf, type NameTrace, nameTraceOf } from './merges.ts'
import {
  burstsOf,
  type Dated,
  momentOf,
  type PlacedMerge,
  type PlacedRename,
  positionAt,
} from './moments.ts'

/** History beyond this size, in UTF-16 units, is read from its files again for each new moment. */
export const keptLengthMax = 48 * 1024 * 1024
/** The estimated memory of a frame without its text, in the same units. */
export const frameLength = 256
/** How many history files are read at a time. */
const readersMax = 16

export interface TimelinePorts {
  readonly machine: Pick<StateMachine, 'state' | 'index'>
  readonly history: Pick<History, 'frames' | 'framesOfEach' | 'adoptions'>
  readonly replica: Pick<Replica, 'entryAt'>
  readonly deletionTimes: Pick<DeletionTimes, 'read'>
  readonly clock: Clock
  isClosed(): boolean
}

/** A time, or a position in the log. */
export type When = { readonly at: string } | { readonly index: number }

/** All notes at one moment. */
export interface Collection {
  readonly moment: Moment
  /** The notes that existed, or may have, newest first. */
  readonly notes: readonly NoteState[]
  readonly byId: ReadonlyMap<NoteId, NoteState>
}

interface Timeline extends Arrivals, NameTrace {
  /** The hash over the note's commands when the file was read. The timeline is stale once the note has another. */
  readonly chain: string
  readonly latest: NoteState
  readonly isComplete: boolean
  /** Null if they did not fit into the cache. Empty in a complete timeline if the note is unchanged since its creation. */
  readonly frames: readonly HistoryFrame[] | null
  readonly keptLength: number
}

export class Timelines {
  readonly #ports: TimelinePorts
  readonly #byId = new Map<NoteId, Timeline>()
  #merges: readonly PlacedMerge[] = []
  #fileChanges: readonly Dated[] = []
  #keptLength = 0
  /** The applied index, and the count of fetched histories, that the timelines cover. */
  #covered = { index: -1, adoptions: 0 }
  /** The last result, which is valid until a note changes. Paging and searching request the same moment many times. */
  #last: { readonly when: When; readonly collection: Collection } | null = null
  readonly #lock = new Lock()

  constructor(ports: TimelinePorts) {
    this.#ports = ports
  }

  at(when: When): Promise<Collection> {
    return this.#afterUpdate(async () => {
      const last = this.#last
      if (last !== null && JSON.stringify(last.when) === JSON.stringify(when))
        return last.collection
      const all = [...this.#byId.values()]
      const now = Date.parse(this.#ports.clock.wall())
      const chosen =
        'at' in when
          ? positionAt([...all, ...this.#fileChanges], Date.parse(when.at), now)
          : when.index
      const position = Math.min(chosen, this.#covered.index)
      const collection =
        last?.collection.moment.index === position
          ? last.collection
          : await this.#collect(all, position)
      this.#last = { when, collection }
      return collection
    })
  }

  bursts(unlogged: readonly PlacedRename[]): Promise<readonly Burst[]> {
    return this.#afterUpdate(async () =>
      burstsOf(
        [...this.#byId.values()],
        [...unlogged, ...this.#ports.machine.state.renames],
        this.#merges,
      ),
    )
  }

  /** The note into which this one was merged, if that is why it is in Trash. As of the last query. */
  mergedInto(id: NoteId): NoteId | undefined {
    return this.#merges.find((merge) => merge.id === id && !Number.isFinite(merge.until))?.into
  }

  async frames(id: NoteId): Promise<readonly HistoryFrame[]> {
    const kept = this.#byId.get(id)?.frames
    return kept?.length ? kept : this.#ports.history.frames(id)
  }

  slices(): Slice {
    return walkSlices(this.#ports.clock)
  }

  #afterUpdate<T>(work: () => Promise<T>): Promise<T> {
    return this.#lock.run(() => this.#update().then(work))
  }

  async #update(): Promise<void> {
    const { machine, history, isClosed } = this.#ports
    const covered = { index: machine.index, adoptions: history.adoptions }
    const hasFetched = covered.adoptions !== this.#covered.adoptions
    if (covered.index === this.#covered.index && !hasFetched) return
    this.#last = null
    for (const id of this.#byId.keys()) if (!machine.state.notes.has(id)) this.#drop(id)
    const changed = [...machine.state.notes.values()].filter(({ id, chain }) => {
      const known = this.#byId.get(id)
      return known?.chain !== chain || (hasFetched && !known.isComplete)
    })
    const slice = this.slices()
    for (let from = 0; from < changed.length; from += readersMax) {
      const notes = changed.slice(from, from + readersMax)
      // A device that is closing reads no more files. The past of the remaining notes then counts as unknown.
      const ids = notes.filter((note) => !isOnlyCreated(note) && !isClosed()).map(({ id }) => id)
      const files = ids.length === 0 ? [] : await history.framesOfEach(ids)
      for (const note of notes) {
        this.#drop(note.id)
        this.#byId.set(note.id, this.#timelineOf(note, files[ids.indexOf(note.id)] ?? []))
      }
      // A batch that has read files has already yielded to the event loop.
      if (ids.length === 0) await slice()
    }
    this.#merges = mergesOf([...this.#byId.values()])
    const recorded = await this.#ports.deletionTimes.read()
    const { files } = machine.state
    const deletions = deletionStamps(files, recorded, (index) => this.#ports.replica.entryAt(index))
    this.#fileChanges = [...replacementStamps(files), ...deletions]
    this.#covered = covered
  }

  #drop(id: NoteId): void {
    this.#keptLength -= this.#byId.get(id)?.keptLength ?? 0
    this.#byId.delete(id)
  }

  #timelineOf(note: HeldNote, frames: readonly HistoryFrame[]): Timeline {
    const isComplete = isOnlyCreated(note) || reaches(frames, note.index)
    const steps = stepsIn(frames)
    const stamps = steps.map(({ index, command }) => ({
      index,
      at: command.at,
      client: command.client,
      action: actionOf(command),
    }))
    const creation = note.origin === null ? 'created' : 'imported'
    const action: ActionKind = isOnlyCreated(note) ? creation : 'changed'
    // Where the file does not list the commands, the note itself still has the index and date of each device's last one.
    if (frames.length === 0 || !isComplete)
      stamps.push(
        ...Object.entries(note.seqs).map(([client, last]) => ({ ...last, client, action })),
      )
    stamps.sort((a, b) => a.index - b.index)
    const length = frames.reduce((sum, frame) => sum + frameLength + lengthOf(frame), 0)
    const isKept = this.#keptLength + length <= keptLengthMax
    const keptLength = isKept ? length : 0
    this.#keptLength += keptLength
    return {
      id: note.id,
      source: note.origin?.imported.source,
      chain: note.chain,
      latest: stateOf(note),
      isComplete,
      indexes: stamps.map(({ index }) => index),
      times: stamps.map(({ at }) => Date.parse(at)),
      clients: stamps.map(({ client }) => client),
      actions: stamps.map((stamp) => stamp.action),
      broughtUntil: broughtUntil(note, steps),
      ...nameTraceOf(
        note,
        steps.map(({ command }) => command),
      ),
      frames: isKept ? frames : null,
      keptLength,
    }
  }

  async #collect(all: readonly Timeline[], position: number): Promise<Collection> {
    const { machine, clock } = this.#ports
    const joinedAt = (device: DeviceId) => machine.state.members.get(device)?.addedAt ?? 0
    const late = lateNotes(all, position, joinedAt, Date.parse(clock.wall()))
    const converted = convertedNotes(all, position, machine.state.members.values())
    const renames = new Set(machine.state.renames.map(({ index }) => index))
    const byId = new Map<NoteId, NoteState>()
    const slice = this.slices()
    for (const { id, latest, isComplete, frames } of all) {
      let state: NoteState | null = latest
      if (latest.index > position) {
        const isNew = isComplete && frames?.length === 0
        state = isNew ? null : stateAt(frames ?? (await this.frames(id)), latest, position, renames)
        if (late.has(id) && !isUnknown(state?.history))
          state = { ...latest, history: 'missing', arrivedLater: true }
        if (converted.has(id) && state === null)
          state = { ...latest, history: 'missing', wasAttachment: true }
        const waiting = slice()
        if (waiting !== null) await waiting
      }
      if (state !== null) byId.set(id, state)
    }
    return {
      moment: momentOf([...all, ...this.#fileChanges], position),
      notes: [...byId.values()].sort(byAge),
      byId,
    }
  }
}

/** Nothing has happened to the note since its creation, so its record is its whole history. Most imported notes are like this. */
function isOnlyCreated({ seqs, index }: HeldNote): boolean {
  const [last, other] = Object.values(seqs)
  return other === undefined && last?.seq === 1 && last.index === index
}
