import type { DeviceId } from '../../src-shared/base/ids.ts'
import { DiskFailed, type TransientFailure } from '../disk/disk.ts'
import type { HashesVerdict } from '../state/state-hashes.ts'

/** Why this device has stopped or refuses writes; `message` is for the user. */
export interface Trouble {
  /**
   * halted: a fatal error. outdated: the app needs an update. full, read-only, busy: the disk refuses writes. clone: the data is an
   * older copy, or also in use elsewhere. forgetful: the log lost acknowledged entries. differs: a majority has another state.
   * disputed: the states differ, and none has a majority.
   */
  readonly kind:
    | 'halted'
    | 'outdated'
    | TransientFailure
    | 'clone'
    | 'forgetful'
    | 'differs'
    | 'disputed'
  readonly message: string
  /** For `halted`: the error that was thrown. */
  readonly cause?: unknown
}

export function haltedBy(error: unknown): Trouble {
  return {
    kind: 'halted',
    message: `${haltReason(error)}. What was saved is kept; start Quire again to have it checked.`,
    cause: error,
  }
}

function haltReason(error: unknown): string {
  const why = error instanceof Error ? error.message : String(error)
  const cause = error instanceof DiskFailed ? 'The disk failed' : 'Quire met a fault of its own'
  return `${cause}, so this device takes nothing in any more (${why})`
}

export const outdated: Trouble = {
  kind: 'outdated',
  message:
    'Another device runs a newer version of Quire. Update Quire on this device to see what is new; your edits are kept here meanwhile.',
}

const waysBack =
  'It stands still; its notes stay readable, and your unsent edits are kept. Add it again with a new code. If you have only one other device, that one has to go on alone first, and says how. If all others are lost for good, recover with this copy (Devices, Advanced).'

export const clone: Trouble = {
  kind: 'clone',
  message: `The data of this device is an older copy, or is in use on another machine too. ${waysBack}`,
}

export const forgetful: Trouble = {
  kind: 'forgetful',
  message: `This device has lost a part of what it had told your other devices that it holds, so they do not count on it any more. ${waysBack}`,
}

export const diskTroubles: Readonly<Record<TransientFailure, Trouble>> = {
  full: {
    kind: 'full',
    message:
      'The disk of this device is full. Nothing is saved until it has space again; what is on the screen is kept in memory.',
  },
  'read-only': {
    kind: 'read-only',
    message:
      'The disk of this device cannot be written to. Nothing is saved until it can; what is on the screen is kept in memory.',
  },
  busy: {
    kind: 'busy',
    message:
      'Another program is holding one of Quire’s files open. Nothing is saved until it lets go; what is on the screen is kept in memory.',
  },
}

const rejections: Readonly<Partial<Record<Trouble['kind'], string>>> = {
  full: 'The disk of this device is full. Free some space and try again.',
  'read-only': 'The disk of this device cannot be written to. Try again when it can.',
  busy: 'Another program is holding one of Quire’s files open. Try again in a moment.',
}

/** The response to a write during a trouble. The status speaks of what is kept; a rejected write is not. */
export function rejectionOf({ kind, message, cause }: Trouble): string {
  const reason = kind === 'halted' ? `${haltReason(cause)}. Start Quire again.` : rejections[kind]
  return `This change was not saved. ${reason ?? message}`
}

/** The note files are a copy of what the log holds, so writing goes on without them. */
export function storeFailureMessage({ failure, message }: DiskFailed): string {
  const next = failure === 'broken' ? 'Start Quire again to rebuild them.' : 'Quire keeps trying.'
  return `The note files on this device can’t be updated (${message}), but your edits are still saved. ${next}`
}

/** A difference on a device that is outdated as well: it cannot be repaired with a state that the app cannot read. */
export function updateFirst({ kind, message }: Trouble): Trouble {
  const update = 'Another device runs a newer version of Quire: update Quire on this device first.'
  return { kind, message: `${message} ${update}` }
}

/** The group no longer accepts this identity. If the other devices are lost, this one can still recover with its copy. */
export function isLeftBehind(trouble: Trouble | null): boolean {
  return trouble?.kind === 'clone' || trouble?.kind === 'forgetful'
}

/** The local state differs from another member's: reading and exporting work, writing does not. */
export function isDifference(trouble: Trouble | null): boolean {
  return trouble?.kind === 'differs' || trouble?.kind === 'disputed'
}

export function differenceTrouble(
  { kind, others }: Extract<HashesVerdict, { readonly others: unknown }>,
  nameOf: (id: DeviceId) => string,
): Trouble {
  if (kind === 'outvoted') {
    return {
      kind: 'differs',
      message:
        'The notes on this device are not what your other devices agree on: its memory or its disk was damaged. It takes nothing in for now. Its notes can be read and exported, and your unsent edits are kept.',
    }
  }
  const names = others.map(nameOf).join(' and ')
  return {
    kind: 'disputed',
    message: `This device and ${names} hold different notes, and nothing tells which of them is right. Neither takes anything in for now. Export the notes on both; your unsent edits are kept. Then use Recover with this copy on both (Devices, Advanced), and add one to the other with its notes.`,
  }
}
