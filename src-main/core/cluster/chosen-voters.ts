import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { countSchema, deviceIdSchema } from '../../network/identity/schemas.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'
import { RewrittenFile } from '../../storage/disk/rewritten-file.ts'
import type { FilePorts } from './file-ports.ts'
import { membersMax } from './group-changes.ts'

/** Request that sends the chosen voters to a peer. */
export const chosenRequest = 'group/chosen-voters'
const chosenMs = 5_000

/** For each voter that the user chose: a log index at which it voted after that choice. */
export type Choices = Readonly<Record<DeviceId, number>>

const choicesSchema = z
  .record(deviceIdSchema, countSchema)
  .refine((choices) => Object.keys(choices).length <= membersMax)

/** Stored with the identity, so that it ends with the membership. */
export const chosenFile: JsonFile<{ readonly chosen: Choices }> = {
  path: 'identity/chosen-voters.json',
  version: 1,
  schema: z.object({ chosen: choicesSchema }),
}

export interface ChosenVotersPorts extends FilePorts {
  readonly stored: Choices
  readonly peers: Peers
  /** The applied index, and whether the member votes at it. */
  applied(): number
  votes(id: DeviceId): boolean
  changed(): void
}

/** A damaged file counts as empty: the peers tell the choices again. */
export async function readChosenVoters(disk: Disk): Promise<Choices> {
  return (await readJsonFileOrNull(disk, chosenFile))?.chosen ?? {}
}

/**
 * The voters that the user chose. Any member may lead next, so each stores the choices and passes them on. Like uptime, they travel
 * outside the log: they only select voters. A choice ends when the log shows that its member no longer votes.
 *
 * {"version": 1, "chosen": {ID: INDEX}}
 */
export class ChosenVoters {
  readonly #ports: ChosenVotersPorts
  readonly #chosen: Map<DeviceId, number>
  readonly #file: RewrittenFile

  constructor(ports: ChosenVotersPorts) {
    this.#ports = ports
    this.#chosen = new Map(Object.entries(ports.stored))
    this.#file = new RewrittenFile(
      () => writeJsonFile(ports.disk, chosenFile, { chosen: this.#choices }),
      (error) => ports.log.warn(`app: ${chosenFile.path}: ${String(error)}`),
    )
    ports.peers.on(chosenRequest, choicesSchema, (choices) => {
      this.#merge(choices)
      return ok(null)
    })
  }

  /** Later choices have higher numbers. Undefined: the user has not chosen this member. */
  chosenAt(id: DeviceId): number | undefined {
    return this.#chosen.get(id)
  }

  /** Records that the user wants this voter to vote. */
  choose(id: DeviceId): void {
    this.#merge({ [id]: this.#ports.applied() })
  }

  onConnected(id: DeviceId): void {
    if (this.#chosen.size > 0)
      void this.#ports.peers.request(id, chosenRequest, this.#choices, chosenMs)
  }

  /** Call once per tick. */
  tick(): void {
    for (const [id, at] of this.#chosen) {
      if (!this.#isOver(id, at)) continue
      this.#chosen.delete(id)
      this.#file.scheduleWrite()
    }
  }

  close(): Promise<void> {
    return this.#file.settled()
  }

  get #choices(): Choices {
    return Object.fromEntries(this.#chosen)
  }

  #isOver(id: DeviceId, at: number): boolean {
    return at <= this.#ports.applied() && !this.#ports.votes(id)
  }

  /** Only news is passed on, so the exchange comes to an end. */
  #merge(choices: Choices): void {
    const news = Object.entries(choices).filter(
      ([id, at]) => at > (this.#chosen.get(id) ?? 0) && !this.#isOver(id, at),
    )
    if (news.length === 0) return
    for (const [id, at] of news) this.#chosen.set(id, at)
    this.#file.scheduleWrite()
    this.#ports.changed()
    for (const id of this.#ports.peers.online()) this.onConnected(id)
  }
}
