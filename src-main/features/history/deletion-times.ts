/** When attachments were deleted. The file table keeps only the log index of a deletion, and a snapshot replaces the entry with its time. */
import { z } from 'zod'
import type { Log } from '../../consensus/replica/ports.ts'
import type { StateMachine } from '../../core/state/machine.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'
import { RewrittenFile } from '../../storage/disk/rewritten-file.ts'

const schema = z.object({ deletions: z.array(z.tuple([z.int(), z.string()])) })

/** Stored with the identity, so that it ends with the log that its indexes refer to. */
export const deletionTimesFile: JsonFile<z.infer<typeof schema>> = {
  path: 'identity/deletion-times.json',
  version: 1,
  isCache: true,
  schema,
}

interface DeletionPorts {
  readonly disk: Disk
  readonly log: Log
  readonly machine: Pick<StateMachine, 'state'>
}

export class DeletionTimes {
  readonly #ports: DeletionPorts
  readonly #file: RewrittenFile
  /** The deletions that were applied since the start, by log index. */
  readonly #applied = new Map<number, string>()

  constructor(ports: DeletionPorts) {
    const { disk, log } = ports
    this.#ports = ports
    this.#file = new RewrittenFile(
      async () => writeJsonFile(disk, deletionTimesFile, { deletions: [...(await this.read())] }),
      (error) => log.warn(`app: ${deletionTimesFile.path}: ${String(error)}`),
    )
  }

  onApplied(applied: Applied, index: number): void {
    if (applied.kind !== 'files' || applied.result.kind !== 'applied') return
    const { command } = applied
    if (command.kind !== 'files.mark' || command.as !== 'trashed') return
    this.#applied.set(index, command.at)
    this.#file.scheduleWrite()
  }

  /** By log index, and only for the files that are still under Deleted. */
  async read(): Promise<ReadonlyMap<number, string>> {
    const { disk, machine } = this.#ports
    const stored = await readJsonFileOrNull(disk, deletionTimesFile)
    const deleted = [...machine.state.files.values()].filter(({ state }) => state === 'trashed')
    const indexes = new Set(deleted.map(({ changedAt }) => changedAt))
    const all = [...(stored?.deletions ?? []), ...this.#applied]
    return new Map(all.filter(([index]) => indexes.has(index)))
  }

  close(): Promise<void> {
    return this.#file.settled()
  }
}
