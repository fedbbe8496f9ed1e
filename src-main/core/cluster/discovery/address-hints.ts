import { z } from 'zod'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { MemberRecord } from '../../../../src-shared/members/member.ts'
import { areAddresses } from '../../../logic/replicated/members/context.ts'
import {
  type JsonFile,
  readJsonFileOrNull,
  writeJsonFile,
} from '../../../storage/disk/json-file.ts'
import { RewrittenFile } from '../../../storage/disk/rewritten-file.ts'
import type { FilePorts } from '../file-ports.ts'
import { isMachineLocal, LastingAddresses } from './lasting-addresses.ts'

/** Newest first; more are forgotten. */
export const hintsPerMemberMax = 8
export const membersHintedMax = 64
/** Delay before saving, because address changes come in bursts. */
export const hintsSaveMs = 1_000

/** Stored with the identity, so that both move together. */
export const hintsFile: JsonFile<{ readonly addresses: Record<DeviceId, readonly string[]> }> = {
  path: 'identity/addresses.json',
  version: 1,
  isCache: true,
  schema: z.object({ addresses: z.record(z.string(), z.array(z.string()).refine(areAddresses)) }),
}

/**
 * Persists the addresses reported for members since they joined, so that a member that moved while this device slept is found
 * again. Addresses are only hints: the peer authenticates itself anyway, and losing the file only costs a new search.
 */
export class AddressHints {
  readonly lasting: LastingAddresses
  readonly #ports: FilePorts
  readonly #known: Map<DeviceId, readonly string[]>
  #stopTimer: (() => void) | null = null
  readonly #file: RewrittenFile

  private constructor(
    ports: FilePorts,
    known: Map<DeviceId, readonly string[]>,
    lasting: LastingAddresses,
  ) {
    this.#ports = ports
    this.lasting = lasting
    this.#file = new RewrittenFile(
      () => writeJsonFile(ports.disk, hintsFile, { addresses: Object.fromEntries(this.#known) }),
      this.warnUnsaved,
    )
    this.#known = known
  }

  static async open(ports: FilePorts): Promise<AddressHints> {
    const stored = (await readJsonFileOrNull(ports.disk, hintsFile))?.addresses ?? {}
    return new AddressHints(
      ports,
      new Map(Object.entries(stored)),
      await LastingAddresses.open(ports),
    )
  }

  /**
   * The addresses that may be passed on: the newest, then the lasting ones, then the rest. A typed loopback address is left out,
   * because it means something else on other machines.
   */
  of(id: DeviceId): readonly string[] {
    const reported = this.#reported(id)
    const lasting = this.lasting.of(id).filter((text) => !isMachineLocal(text))
    return [...new Set([...reported.slice(0, 1), ...lasting, ...reported])]
  }

  /** Drops an address that the user has replaced. */
  drop(id: DeviceId, address: string): void {
    const rest = this.#reported(id).filter((text) => text !== address)
    this.#put(id, rest)
  }

  readonly warnUnsaved = (error: unknown): void =>
    this.#ports.log.warn(`app: cannot save the addresses of other devices: ${String(error)}`)

  /** Records addresses given by the member itself or by the user. True if any is new. */
  record(id: DeviceId, addresses: readonly string[]): boolean {
    const known = this.#reported(id)
    const isNews = addresses.some((text) => !known.includes(text))
    return this.#put(id, [...addresses, ...known]) && isNews
  }

  /** Records addresses reported by a third member. Unknown ones go first, as they may be newer. True if any is new. */
  recordReported(members: readonly MemberRecord[]): boolean {
    let isNews = false
    for (const { id, addresses, removedAt } of members) {
      if (removedAt !== null) {
        this.lasting.forget(id)
        if (this.#known.delete(id)) this.#saveLater()
        continue
      }
      const known = this.#reported(id)
      // The end of a long report must not evict its beginning, which has the addresses that a user gave the reporter.
      const best = addresses.slice(0, hintsPerMemberMax)
      const fresh = best.filter((text) => !known.includes(text))
      const confirmed = known.filter((text) => best.includes(text))
      if (fresh.length > 0 && this.#put(id, [...fresh, ...confirmed, ...known])) isNews = true
    }
    return isNews
  }

  async close(): Promise<void> {
    if (this.#stopTimer !== null) this.#save()
    await this.#file.settled()
    await this.lasting.close().catch(this.warnUnsaved)
  }

  #reported(id: DeviceId): readonly string[] {
    return this.#known.get(id) ?? []
  }

  #put(id: DeviceId, addresses: readonly string[]): boolean {
    const next = [...new Set(addresses)].slice(0, hintsPerMemberMax)
    if (next.join('\n') === this.#reported(id).join('\n')) return false
    if (!this.#known.has(id) && this.#known.size >= membersHintedMax) return false
    this.#known.set(id, next)
    this.#saveLater()
    return true
  }

  #saveLater(): void {
    this.#stopTimer ??= this.#ports.clock.after(hintsSaveMs, () => this.#save())
  }

  #save(): void {
    this.#stopTimer?.()
    this.#stopTimer = null
    this.#file.scheduleWrite()
  }
}
