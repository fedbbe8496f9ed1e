/** Keeps the queue's entries on disk, and moves them from stage to stage. */
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { dayMs } from '../../../../src-shared/time/local-time.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import {
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../../../storage/disk/json-file.ts'
import { type QueueEntry, queueFile } from './queue-file.ts'

export const waitingDaysMax = 30

const stageDays: Record<QueueEntry['stage'], number> = {
  waiting: waitingDaysMax,
  // The joiner's own wait may lapse after the commit. It then needs time to say so.
  added: 2 * waitingDaysMax,
  canceled: waitingDaysMax,
  // The peer asks again if our response was lost.
  closed: 7,
}

export type NewEntry = Omit<QueueEntry, 'stage' | 'expiresAt' | 'notice'>
export type StageChange = Pick<QueueEntry, 'stage'> & Partial<Pick<QueueEntry, 'notice' | 'hostId'>>

export interface QueueEntriesPorts {
  readonly disk: Disk
  readonly clock: Clock
  changed(): void
}

/** A change shows only once it is durable. It rejects if the disk fails. */
export class QueueEntries {
  readonly #ports: QueueEntriesPorts
  readonly #lock = new Lock()
  #all: readonly QueueEntry[] = []
  #isClosed = false

  constructor(ports: QueueEntriesPorts) {
    this.#ports = ports
  }

  get all(): readonly QueueEntry[] {
    return this.#all
  }

  get(id: DeviceId): QueueEntry | undefined {
    return this.#all.find((entry) => entry.id === id)
  }

  isExpired({ expiresAt }: QueueEntry): boolean {
    return Date.parse(this.#ports.clock.wall()) >= Date.parse(expiresAt)
  }

  async open(): Promise<void> {
    this.#all = (await readJsonFileOrNull(this.#ports.disk, queueFile))?.entries ?? []
  }

  /** Nothing is written afterwards, because the directory is unlocked. */
  close(): Promise<void> {
    return this.#lock.run(async () => {
      this.#isClosed = true
    })
  }

  add(entry: NewEntry, stage: QueueEntry['stage']): Promise<void> {
    const added = { ...entry, stage, expiresAt: this.#endOf(stage), notice: null }
    return this.#save((all) => [...all.filter(({ id }) => id !== entry.id), added])
  }

  /** Does nothing if the entry has left the stage that it had in `from`, so a late step cannot undo a cancellation. */
  move(from: Pick<QueueEntry, 'id' | 'stage'>, change: StageChange): Promise<void> {
    const expiry = change.stage === from.stage ? {} : { expiresAt: this.#endOf(change.stage) }
    const isMeant = ({ id, stage }: QueueEntry): boolean => id === from.id && stage === from.stage
    return this.#save((all) =>
      all.map((entry) => (isMeant(entry) ? { ...entry, ...change, ...expiry } : entry)),
    )
  }

  remove(id: DeviceId): Promise<void> {
    return this.#save((all) => all.filter((entry) => entry.id !== id))
  }

  #endOf(stage: QueueEntry['stage']): string {
    return new Date(Date.parse(this.#ports.clock.wall()) + stageDays[stage] * dayMs).toISOString()
  }

  #save(change: (all: readonly QueueEntry[]) => readonly QueueEntry[]): Promise<void> {
    const { disk, changed } = this.#ports
    return this.#lock.run(async () => {
      if (this.#isClosed) throw new Error('the device is closing')
      const entries = change(this.#all)
      if (entries.length === 0) await removeJsonFile(disk, queueFile)
      else await writeJsonFile(disk, queueFile, { entries })
      this.#all = entries
      changed()
    })
  }
}

export function isLive({ stage }: QueueEntry): boolean {
  return stage === 'waiting' || stage === 'added'
}
