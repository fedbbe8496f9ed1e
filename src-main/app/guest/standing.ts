import { z } from 'zod'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { type HostProblem, hostProblems } from '../../../src-shared/ipc/guest.ts'
import type { Greeting } from '../../features/guests/protocol.ts'
import { type JsonFile, readJsonFile, writeJsonFile } from '../../storage/disk/json-file.ts'
import type { GuestPorts } from './guest-storage.ts'

/** How a copy of the log stands with the host. */
export interface Standing {
  readonly problem: HostProblem | null
  /** The host is known to have the copy only up to this index. Null: it has all of it. */
  readonly shared: number | null
}

type Stored = Standing & { readonly copy: string }

const standingFile: JsonFile<Stored> = {
  path: 'standing.json',
  version: 1,
  schema: z.object({
    copy: z.string(),
    problem: z.enum(hostProblems).nullable(),
    shared: z.int().min(0).nullable(),
  }),
}

const good: Standing = { problem: null, shared: null }

export const hostReplaced: Standing = { problem: 'replaced', shared: 0 }

export function standingIn({ obstacle, verdicts: [verdict] }: Greeting): Standing {
  if (obstacle === 'replaced') return hostReplaced
  if (verdict === undefined || verdict.kind === 'fits') return { problem: obstacle, shared: null }
  return { problem: obstacle ?? verdict.kind, shared: verdict.shared }
}

type Ports = Pick<GuestPorts, 'disk' | 'log' | 'events'>

/** Keeps the host's last word, so that a start without a network claims no more [V22]. */
export class KeptStanding {
  readonly #ports: Ports
  #stored: Stored | null = null
  #isSaved = true
  readonly #lock = new Lock()

  constructor(ports: Ports) {
    this.#ports = ports
  }

  /** An unreadable file counts as none: the next greeting tells it again. */
  async load(): Promise<void> {
    const read = await readJsonFile(this.#ports.disk, standingFile)
    this.#stored = read.ok ? read.value : null
  }

  of(copy: string): Standing {
    return this.#stored?.copy === copy ? this.#stored : good
  }

  /** Shows at once. The next call repeats a write that has failed. */
  set(copy: string, standing: Standing): void {
    const { disk, log, events } = this.#ports
    const { problem, shared } = this.of(copy)
    const isSame = problem === standing.problem && shared === standing.shared
    if (isSame && this.#isSaved) return
    const stored = { copy, ...standing }
    this.#stored = stored
    this.#isSaved = true
    void this.#lock
      .run(() => writeJsonFile(disk, standingFile, stored))
      .catch((error: unknown) => {
        this.#isSaved = false
        log.warn(`app: cannot store ${standingFile.path}: ${error}`)
      })
    if (!isSame) events.standing?.()
  }

  settled(): Promise<void> {
    return this.#lock.settled()
  }
}
