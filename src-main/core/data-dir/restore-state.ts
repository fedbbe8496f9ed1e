/**
 * Opens the journal, and loads the newest state on disk into the state machine: the stored state if it matches the log, else the
 * snapshot.
 */
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Recovered } from '../../consensus/replica/ports.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { unlessTransient } from '../../storage/disk/durable.ts'
import type { JournalError } from '../../storage/framing/errors.ts'
import type { StateFile } from '../../storage/store/state-file.ts'
import { type JournalOptions, type OpenedJournal, openJournal } from '../../storage/wal/open.ts'
import type { StateMachine } from '../state/machine.ts'

export interface JournalWithState extends OpenedJournal {
  /** Sets the machine's state. May throw `SnapshotUnreadable`, or what the disk throws. */
  restore(): Promise<void>
}

/** After a failure the machine is empty. */
export async function openWithState(
  disk: Disk,
  options: JournalOptions,
  { machine, file }: { readonly machine: StateMachine; readonly file: StateFile },
): Promise<Outcome<JournalWithState, JournalError>> {
  const isPromising = await file.isPromising()
  let restoring = machine.restoring(true)
  const decode = () => {
    restoring = machine.restoring(true)
    return restoring.addRecord
  }
  // The snapshot is verified either way: it is the second copy of the texts that the stored state leaves out.
  const opening = openJournal(disk, { ...options, restore: isPromising ? () => null : decode })
  const [opened] = await Promise.all([opening, machine.load(file)])
  if (!opened.ok) {
    machine.clear()
    return opened
  }
  const { journal, recovered } = opened.value
  const restore = async (): Promise<void> => {
    const { index, term } = machine.state
    if (fits(file, term, opened.value) && (await isCommitSaved(opened.value, index))) return
    machine.clear()
    // It must not be taken for a state of this log later, when the log has grown.
    await file.remove().catch(() => undefined) // a disk that refuses this lets no log grow
    if (recovered.snapshot === null) return
    if (!isPromising) return restoring.finish(recovered.snapshot)
    const reader = await journal.openSnapshot()
    if (reader === null) return
    await machine.restore(reader.metadata, reader.records(), true).finally(() => reader.close())
  }
  return ok({ ...opened.value, restore })
}

/** [E22] The state comes from this log, the log goes on from it, and the snapshot has the texts that it leaves out. */
function fits({ stored }: StateFile, term: number, { id, recovered }: OpenedJournal): boolean {
  if (stored === null || stored.logId !== id) return false
  const isInSnapshot = stored.snapshotIndex <= (recovered.snapshot?.index ?? 0)
  return isInSnapshot && termAt(recovered, stored.index) === term
}

/** The state is only a cache, so the log itself must know that its entries are committed before anything relies on them. */
async function isCommitSaved(
  { journal, recovered }: OpenedJournal,
  commit: number,
): Promise<boolean> {
  const { hardState } = recovered
  return hardState.commit >= commit || unlessTransient(journal.save({ ...hardState, commit }, []))
}

function termAt({ snapshot, entries }: Recovered, index: number): number | undefined {
  const start = snapshot?.index ?? 0
  return index === start ? snapshot?.term : entries[index - start - 1]?.term
}
