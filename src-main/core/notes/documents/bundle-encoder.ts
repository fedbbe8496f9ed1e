import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { commandBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { type Bundle, encodeContents } from '../../../logic/edits/bundles.ts'
import { mergeWorkOf } from '../../../logic/edits/merge-versions.ts'
import type { EncodedBundle } from '../../../logic/replicated/bundle-codec.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'
import { commandLength } from '../../../storage/outbox/update.ts'

/** `waiting`: a thread is at work. Null: see `encodeContents`. */
type Encoding = EncodedBundle | 'waiting' | null

interface Cached {
  readonly inputs: readonly unknown[]
  encoding: Encoding
}

/** Encodes bundles as log entries for the proposer. A large one is encoded in a thread, and a resend uses the same entries again. */
export class BundleEncoder {
  readonly #offload: Offload
  readonly #failed: (error: unknown) => void
  /** By the bundle's first command or parcel, so that it is dropped with the queue. */
  readonly #cache = new WeakMap<object, Cached>()

  constructor(offload: Offload, failed: (error: unknown) => void) {
    this.#offload = offload
    this.#failed = failed
  }

  /** If this call starts a thread's work, `ready` is called when that is done. */
  encode(bundle: Bundle, proposer: DeviceId, ready: () => void): Encoding {
    const inputs = inputsOf(bundle)
    const known = this.#cache.get(inputs[0] as object)
    const isSame = known?.inputs.length === inputs.length
    if (isSame && inputs.every((each, at) => each === known.inputs[at])) return known.encoding
    const isShort = workOf(bundle) < this.#offload.lengthMin
    const cached: Cached = {
      inputs,
      encoding: isShort ? encodeContents(bundle, proposer) : 'waiting',
    }
    this.#cache.set(inputs[0] as object, cached)
    if (isShort) return cached.encoding
    this.#offload
      .run(encodeContents, bundle, proposer)
      .then((encoded) => {
        cached.encoding = encoded
        ready()
      })
      .catch(this.#failed)
    return 'waiting'
  }
}

/**
 * The entries after the `storedCount` that the log has, up to the length of the longest command: the link to the leader holds no
 * more. The rest follows when the log has these.
 */
export function nextEntries(
  { entries }: EncodedBundle,
  storedCount: number,
): readonly Uint8Array[] {
  const rest = entries.slice(storedCount)
  let bytes = 0
  const end = rest.findIndex((entry) => {
    bytes += entry.length
    return bytes > commandBytesMax
  })
  return end < 0 ? rest : rest.slice(0, end)
}

/** Whether one proposal cannot hold all entries. */
export function takesTurns(encoded: EncodedBundle): boolean {
  return nextEntries(encoded, 0).length < encoded.entries.length
}

/** All that the entries depend on. Commands, parcels and notes are immutable, so they are compared by identity. */
function inputsOf(bundle: Bundle): readonly unknown[] {
  if (bundle.kind === 'commands') return bundle.commands
  return [...bundle.list.parcels, bundle.note, bundle.run, ...bundle.removed]
}

/** In UTF-16 units. Each parcel may need a merge. */
function workOf(bundle: Bundle): number {
  if (bundle.kind === 'commands')
    return bundle.commands.reduce((sum, each) => sum + commandLength(each), 0)
  const { note, list } = bundle
  const inserted = list.parcels.reduce((sum, { command }) => sum + commandLength(command), 0)
  return mergeWorkOf(list.parcels.length, (note?.body.length ?? 0) + inserted)
}
