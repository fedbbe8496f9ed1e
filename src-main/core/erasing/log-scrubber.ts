/** [ER1] Erases permanently deleted text from the log and the snapshots. Members and guests decide for themselves when. */
import { z } from 'zod'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Journal } from '../../consensus/replica/ports.ts'
import type { Replica } from '../../consensus/replica/replica.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import { type Disk, DiskFailed } from '../../storage/disk/disk.ts'
import {
  type JsonFile,
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'
import type { Room } from '../../storage/disk/room.ts'
import type { History } from '../../storage/history-files/history.ts'
import { type Deletions, deletesText, deletionsIn, repeatsDeleted } from '../state/deletions.ts'
import type { StateMachine } from '../state/machine.ts'

const count = z.int().min(0)
const counts = z.object({ notes: count, versions: count })

/** The deletions of which nothing is left. Without the file, a start scrubs once more. Only phones have had version 1. */
export function scrubbedFile(path: string): JsonFile<Deletions> {
  return {
    path,
    version: 2,
    isCache: true,
    schema: counts.extend({ upTo: count }),
    migrations: { 1: counts.transform((known) => ({ ...known, upTo: 0 })) },
  }
}

export interface LogScrubberPorts {
  readonly disk: Disk
  readonly file: JsonFile<Deletions>
  readonly machine: Pick<StateMachine, 'state'>
  readonly replica: Pick<Replica, 'snapshot'>
  readonly journal: Pick<Journal, 'scrub' | 'reachesBackTo' | 'openSnapshot'>
  readonly history: Pick<History, 'sweep' | 'sync' | 'repairSince'>
  readonly room: Pick<Room, 'spare'>
  readonly hasSecondCopy: boolean
}

export class LogScrubber {
  readonly #ports: LogScrubberPorts
  readonly #fileLock = new Lock()
  /** How many entries have repeated deleted text in this run, and how many of them are erased. */
  readonly #repeats = { applied: 0, erased: 0 }

  constructor(ports: LogScrubberPorts) {
    this.#ports = ports
  }

  /** Returns whether the entry has made a scrub due. */
  onApplied(applied: Applied): boolean {
    const { machine, disk, file } = this.#ports
    if (!repeatsDeleted(applied, machine.state)) return deletesText(applied)
    // The counts do not tell of it, so the next start needs another sign.
    if (this.#repeats.applied++ === this.#repeats.erased)
      this.#fileLock.run(() => removeJsonFile(disk, file)).catch(() => undefined)
    return true
  }

  async isDue(): Promise<boolean> {
    const { disk, file, machine, journal } = this.#ports
    const { notes, versions, upTo } = deletionsIn(machine.state)
    if (upTo === 0) return false
    if (this.#repeats.erased < this.#repeats.applied) return true
    const scrubbed = await this.#fileLock.run(() => readJsonFileOrNull(disk, file))
    if (scrubbed?.notes !== notes || scrubbed.versions !== versions) return true
    // The older parts of another device's snapshot may have brought the text back.
    return journal.reachesBackTo(scrubbed.upTo)
  }

  /**
   * False: some of the text is still there, so try again later. The log is scrubbed even if `eraseStores` gives false. Rejects as the
   * disk does, and with `HistoryIncomplete`.
   */
  async scrub(eraseStores: () => Promise<boolean>): Promise<boolean> {
    const { disk, file, machine, replica, journal, history, hasSecondCopy } = this.#ports
    // Counted first: a later deletion may be too late for some of the steps.
    const deletions = deletionsIn(machine.state)
    const repeats = this.#repeats.applied
    const areStoresErased = await eraseStores()
    await history.sweep(machine.state.purged)
    await history.sync()
    await history.repairSince(await this.#snapshotIndex())
    // [ER2] A start replays nothing that a snapshot covers.
    await replica.snapshot(() => history.sync())
    await this.#checkRoom()
    const isLogErased = await journal.scrub({ upTo: deletions.upTo, hasSecondCopy })
    if (!isLogErased || !areStoresErased) return false
    return this.#fileLock.run(async () => {
      if (repeats < this.#repeats.applied) return false
      this.#repeats.erased = repeats
      await writeJsonFile(disk, file, deletions)
      return true
    })
  }

  /** The commands after it can still repair a history file. */
  async #snapshotIndex(): Promise<number> {
    const snapshot = await this.#ports.journal.openSnapshot()
    await snapshot?.close()
    return snapshot?.metadata.index ?? 0
  }

  /** The reserve has room for one copy of the snapshot. The second copy must not take that of the edits. */
  async #checkRoom(): Promise<void> {
    const { journal, room, hasSecondCopy } = this.#ports
    const snapshot = hasSecondCopy ? await journal.openSnapshot() : null
    await snapshot?.close()
    if (snapshot !== null && snapshot.size > (await room.spare('own')))
      throw new DiskFailed('full', 'snap', 'the rest of the disk is reserved')
  }
}
