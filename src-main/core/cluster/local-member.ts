import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { copyRemover } from '../../../src-shared/members/member.ts'
import type { ApiError } from '../requests/errors.ts'
import type { Removal } from './conf-state.ts'
import { type DeviceFailure, fenceFailures, phoneStorageFull, rejectionOf } from './failure.ts'
import { Health } from './health.ts'

/** This device's own state as a member: its leader, whether it is still in the group, and whether it accepts writes. */
export class LocalMember {
  readonly health = new Health()
  leaderId: DeviceId | null = null
  /** Null while this device is a member. */
  removal: Removal | null = null
  /** Whether pending edits may be proposed. */
  mayPropose = false
  /** False on a joiner until it knows that it has room: the group counts on a member that has announced its format [E36]. */
  mayAnnounce = true
  /** The note store has been reconciled with the state, and now gets each change. */
  isStoreBased = false
  /** Another membership is taking over, so writes are refused. */
  isLeaving = false
  /** Stays offline: a member confirmed this device's removal [E8], or it must not take part for another reason. */
  isSilent = false
  isClosed = false
  /** It is outside the group, and reaches it only through a host. */
  readonly isGuest: boolean

  constructor(isGuest = false) {
    this.isGuest = isGuest
  }

  get failure(): DeviceFailure | null {
    const { failure } = this.health
    return this.isGuest && failure?.kind === 'full' ? phoneStorageFull : failure
  }

  get isRemoved(): boolean {
    return this.removal !== null
  }

  /** Its id was retired because a copy of its files turned up. It keeps taking edits [E12]. */
  get isRemovedForCopy(): boolean {
    return this.removal?.by === copyRemover
  }

  get isRemovedAndReadOnly(): boolean {
    return this.isRemoved && !this.isRemovedForCopy
  }

  /** The group rejects this identity: its files are a copy, have lost data or have forked. It can still recover with its copy. */
  get isFenced(): boolean {
    return this.failure !== null && this.failure.kind in fenceFailures
  }

  /** Why this device refuses a change that cannot travel as a parcel, but must be proposed by its author; null: it may propose. */
  proposalBlocker(): ApiError | null {
    if (!this.isGuest) return null
    return userError(
      'not-now',
      message('guest.needs-member', 'This can’t be done on a phone. Use one of your computers.'),
    )
  }

  /** Whether it passes its saved edits on to a peer. A guest has no other way out for them, and does so with a full disk too. */
  maySend(): boolean {
    if (this.isGuest && this.failure?.kind === 'full') return !this.isLeaving && !this.isClosed
    return this.writeBlocker() === null
  }

  /** Why this device cannot change its group now; null: it can try. */
  groupBlocker(): ApiError | null {
    const blocker = this.writeBlocker()
    if (blocker !== null || !this.isRemoved) return blocker
    return userError(
      'removed',
      message(
        'device.out-of-group',
        'This device is no longer in its group. Add it again with a new code first.',
      ),
    )
  }

  /** Why this device refuses writes now; null: they are allowed. */
  writeBlocker(): ApiError | null {
    if (this.isLeaving) {
      return userError(
        'not-now',
        message(
          'device.switching',
          'This device is switching to another group. Try again, or restart Quire if this continues.',
        ),
      )
    }
    if (this.isRemovedAndReadOnly) {
      return userError(
        'removed',
        message(
          'device.removed-read-only',
          'This device was removed from its group. To edit notes here, add it again with a new code.',
        ),
      )
    }
    // A write that waited for a thread may go on after the end, when nothing is saved any more.
    if (this.isClosed) return userError('stopped', message('device.closing', 'Quire is closing.'))
    const { failure } = this
    // An outdated app still accepts edits: they wait in the outbox.
    if (failure === null || failure.kind === 'outdated') return null
    return userError('stopped', rejectionOf(failure))
  }
}
