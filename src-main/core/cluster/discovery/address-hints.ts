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
  readonly #ports: FilePorts
  readonly #known: Map<DeviceId, readonly string[]>
  #stopTimer: (() => void) | null = null
  readonly #file: RewrittenFile

  private constructor(ports: FilePorts, known: Map<DeviceId, readonly string[]>) {
    this.#ports = ports
    this.#file = new RewrittenFile(
      () => writeJsonFile(ports.disk, hintsFile, { addresses: Object.fromEntries(this.#known) }),
      (error) =>
        ports.log.warn(`app: cannot save the addresses of other devices: ${String(error)}`),
    )
    this.#known = known
  }

  static async open(ports: FilePorts): Promise<AddressHints> {
    const stored = (await readJsonFileOrNull(ports.disk, hintsFile))?.addresses ?? {}
    return new AddressHints(ports, new Map(Object.entries(stored)))
  }

  of(id: DeviceId): readonly string[] {
    return this.#known.get(id) ?? []
  }

  /** Records addresses given by the member itself or by the user. True if any is new. */
  record(id: DeviceId, addresses: readonly string[]): boolean {
    const known = this.of(id)
    const isNews = addresses.some((text) => !known.includes(text))
    return this.#put(id, [...addresses, ...known]) && isNews
  }

  /** Records addresses reported by a third member. Unknown ones go first, as they may be newer. True if any is new. */
  recordReported(members: readonly MemberRecord[]): boolean {
    let isNews = false
    for (const { id, addresses, removedAt } of members) {
      if (removedAt !== null) {
        if (this.#known.delete(id)) this.#saveLater()
        continue
      }
      const known = this.of(id)
      const fresh = addresses.filter((text) => !known.includes(text))
      if (fresh.length > 0 && this.#put(id, [...fresh, ...known])) isNews = true
    }
    return isNews
  }

  async close(): Promise<void> {
    if (this.#stopTimer !== null) this.#save()
    await this.#file.settled()
  }

  #put(id: DeviceId, addresses: readonly string[]): boolean {
    const next = [...new Set(addresses)].slice(0, hintsPerMemberMax)
    if (next.join('\n') === this.of(id).join('\n')) return false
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
