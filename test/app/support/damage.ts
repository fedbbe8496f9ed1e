import { emptyConfState } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { confChangeOf } from '../../../src-main/consensus/replica/conf-change.ts'
import { recover } from '../../../src-main/core/data-dir/recover.ts'
import { StateMachine } from '../../../src-main/core/state/machine.ts'
import { loadedNote, putNote } from '../../../src-main/logic/replicated/state.ts'
import { NodeDisk } from '../../../src-main/storage/host/node-disk.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { seededRandom } from '../../support/seeded-random.ts'

const log = { debug() {}, info() {}, warn() {}, error() {} }

/**
 * Changes a note in a closed device's snapshot and keeps all checksums valid, as if memory had been corrupted when the snapshot was
 * taken.
 */
export async function damageNote(
  dataDir: string,
  id: string,
  voters: readonly string[],
  damage: (note: Note) => Note,
): Promise<void> {
  const disk = new NodeDisk(dataDir)
  const machine = new StateMachine({
    applied: () => undefined,
    settled: () => undefined,
    members: () => undefined,
    restored: () => undefined,
    outdated: () => undefined,
  })
  const recovered = await recover({
    disk,
    clock: systemClock,
    random: seededRandom(1),
    log,
    machine,
  })
  if (!recovered.ok) throw new Error(recovered.error.message)
  const { storage, journal, outbox, store, hints } = recovered.value
  const { commit } = storage.initialState().hardState
  const entries = storage.entries(machine.index + 1, commit + 1, Number.POSITIVE_INFINITY)
  if (!entries.ok) throw new Error(entries.error)
  for (const entry of entries.value) {
    if (entry.type === 'EntryNormal') await machine.apply([entry])
    else await machine.applyConfChange(entry, confChangeOf(entry), emptyConfState)
  }
  const note = loadedNote(machine.state, id)
  if (note === undefined) throw new Error('there is no such note')
  putNote(machine.state, damage(note))
  const term = storage.term(machine.index)
  if (!term.ok) throw new Error(term.error)
  const confState = { ...emptyConfState, voters: voters.map(BigInt) }
  const metadata = { index: machine.index, term: term.value, confState }
  await journal.saveSnapshot(metadata, machine.freeze(), 0)
  await Promise.all([outbox.close(), store.close(), hints.close()])
  await journal.close()
  await disk.close()
}
