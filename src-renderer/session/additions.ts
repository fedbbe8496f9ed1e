/** The files that are on their way into a note. Until they are linked there, the note is not saved. */
import type { NamedBytes } from '../bridge/upload.ts'
import { createStore, type Readable } from '../ui/store.ts'
import type { NoteSession } from './session.ts'

interface Addition {
  readonly note: Pick<NoteSession, 'id'>
  /** Settles when the links are in the text, or have failed. */
  readonly done: Promise<unknown>
}

/** Stores files and links them at a place in the text. Resolves to the error messages as one text, or null. */
type FileAdder = (
  session: NoteSession,
  files: readonly NamedBytes[],
  at: number,
) => Promise<string | null>

/** Records the names of files for the next start. Returns a function to call for each file that has arrived, or has failed. */
type NameRecorder = (session: NoteSession, files: readonly NamedBytes[]) => (index: number) => void

export interface Additions extends Readable<readonly Addition[]> {
  /** Counts the addition until it settles. */
  track<T>(note: Addition['note'], adding: Promise<T>): Promise<T>
  /** Adds files to a canvas or a drawing, one after the other. `session` is null if that is an attachment. */
  trackEach(
    session: NoteSession | null,
    files: readonly NamedBytes[],
    add: (file: NamedBytes) => Promise<void>,
  ): Promise<void>
  /** Tells the listeners that a tentative note has got its id. */
  renew(): void
  /** Replaces the usual way to add files. A phone sets it, since it is closed without being asked. */
  adder: FileAdder | null
  /** Likewise for `trackEach`. */
  recorder: NameRecorder | null
}

export function createAdditions(): Additions {
  const all = createStore<readonly Addition[]>([])
  const additions: Additions = {
    get: all.get,
    subscribe: all.subscribe,
    track: (note, done) => {
      const addition = { note, done }
      all.set([...all.get(), addition])
      return done.finally(() => all.set(all.get().filter((each) => each !== addition)))
    },
    trackEach: (session, files, add) => {
      const settle = session && additions.recorder?.(session, files)
      const addAll = async (): Promise<void> => {
        for (const [index, file] of files.entries()) {
          await add(file)
          settle?.(index)
        }
      }
      return additions.track(session ?? { id: null }, addAll())
    },
    renew: () => all.set([...all.get()]),
    adder: null,
    recorder: null,
  }
  return additions
}
