/**
 * The joining side of pairing. Normally this device shows a code, and the user types it on a member (`open`). In reverse pairing the
 * member shows the code, and the user types it here (`joinByCode`). Either way that member, the host, sends an invitation, and this
 * device joins with a new id and key. A code is "burnt" when wrong guesses have used it up.
 */

import { newDeviceId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, englishOf, type Text } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { JoiningProgress, PairingState } from '../../../src-shared/ipc/devices.ts'
import { withFirst } from '../../core/cluster/discovery/member-addresses.ts'
import { type ApiError, failWith } from '../../core/requests/errors.ts'
import { commandVersion } from '../../logic/replicated/command-codec.ts'
import { codeCheck } from '../../network/identity/code-check.ts'
import { type Credential, newCredential } from '../../network/identity/credential.ts'
import { wrongInvitation } from '../../network/identity/error-messages.ts'
import {
  type Host,
  type JoinerInfo,
  joiningMs,
  type PairingWindowState,
  windowMs,
} from '../../network/identity/pairing.ts'
import { PairingWindow } from '../../network/identity/pairing-window.ts'
import { type Added, type AddResult, canceled } from './attempt.ts'
import { type CodePorts, pairingState } from './code-ports.ts'
import { collectionsText, type Sides } from './collection-names.ts'
import { follows, mustLeaveFirst } from './following.ts'
import * as messages from './join-messages.ts'
import {
  describeJoiner,
  isMemberOf,
  type JoinByCode,
  type JoinerInfoPorts,
  otherNames,
  questionBeforeJoining,
} from './joiner-info.ts'
import { hostOf, type JoinerStatePorts, toPairingState } from './joiner-state.ts'
import { toApiError } from './pairing-errors.ts'
import type { ActiveJoin, JoinRequest } from './pairing-member.ts'
import type { AdditionQueue } from './queue/addition-queue.ts'
import {
  acceptRelink,
  finishRelink,
  isRelink,
  notMemberMessage,
  type Relation,
  type Relink,
  relationTo,
} from './relinking.ts'

export interface JoinerPorts extends CodePorts, JoinerInfoPorts, JoinerStatePorts {
  isQuitting(): boolean
  /** True while this device is adding another device. */
  isAdding(): boolean
  /**
   * Like `isAdding`, for use within `joinByCode`. Every typed code counts as an addition in progress, including the one that led to
   * that call, so this is true only if there is a second one.
   */
  hasSecondAddition(): boolean
  /**
   * Starts the new membership beside the old one. Resolves once the addition is committed and the new membership has taken over,
   * or with an error message.
   */
  join(joining: JoinRequest): Promise<Outcome<null, Text>>
  readonly queue: Pick<AdditionQueue, 'enqueue' | 'awaitedHost'>
  /** The join that continues in the background, if any. */
  activeJoin(): ActiveJoin | null
}

/** Null for a queued addition, which is stored in a moment and can then be canceled by its id. */
function addedBy({ id, queueToken }: JoinRequest['invitation']): Added | null {
  return queueToken === undefined ? { deviceId: id } : null
}

/** Shows a pairing code. Any device that knows the code may add this device to its group. */
export class Joiner {
  readonly #ports: JoinerPorts
  /** The period in which one code is valid, and the protocol that checks it. It is not a window on the screen. */
  #window: PairingWindow | null = null
  #credential: Credential | null = null
  #state = pairingState('closed')
  /** Null until a device has proven the code and named itself. */
  #sides: Sides | null = null
  #stopTimer: () => void = () => undefined
  #isRedirecting = false

  constructor(ports: JoinerPorts) {
    this.#ports = ports
  }

  get state(): PairingState {
    return this.#state
  }

  get isWaiting(): boolean {
    return this.#state.state === 'waiting'
  }

  /** The key that this device will have as a member, new for each code. Null while pairing is closed. */
  get credential(): Credential | null {
    return this.#credential
  }

  /** Each call shows a new code and invalidates the previous one. */
  open(): Outcome<PairingState, ApiError> {
    const error = this.#busyBlocker()
    if (error !== null) return failWith('not-now', error)
    this.#window?.close()
    const isLong = this.#ports.isGuessedAt()
    const { random, clock, listener } = this.#ports
    const id = newDeviceId(random)
    const credential = newCredential(random)
    const window = new PairingWindow({
      random,
      clock,
      check: codeCheck(random),
      pin: credential.pin,
      isLong,
      pairingBlocker: () => this.#joinBlocker()?.text ?? null,
      describe: () => describeJoiner(this.#ports, { id, pin: credential.pin, mayQueue: true }),
      join: async (invitation, { id: hostId, name: host }) => {
        if (isMemberOf(this.#ports.member(), invitation, hostId))
          return fail(messages.alreadyMemberMessage(host))
        const joined = await this.#join(invitation, { id: hostId, name: host }, credential)
        if (!joined.ok || invitation.queueToken !== undefined) void this.#showJoinResult()
        return joined
      },
      relink: (host, from) =>
        acceptRelink(this.#ports.member(), { name: host.name, ...from }, this.#ports.name()),
      isQuitting: this.#ports.isQuitting,
      changed: (state) => {
        if (this.#window === window) this.#onWindowChange(state)
      },
    })
    this.#window = window
    this.#credential = credential
    listener.admitPairing((link) => window.accept(link))
    this.#stopTimer()
    this.#stopTimer = clock.after(windowMs, () => {
      if (this.#state.state === 'burnt') this.#stopAccepting()
    })
    this.#onWindowChange(window.state)
    return ok(this.#state)
  }

  /** Reverse pairing: the user typed a member's code on this device, which now asks to join. */
  async joinByCode(entry: JoinByCode): Promise<AddResult> {
    const { paired, credential, bring, queue, attempt } = entry
    // The protocol calls the device that shows the code `joiner`. Here that is the host.
    const { id: hostId, name: host } = paired.joiner
    const member = this.#ports.member()
    const id = newDeviceId(this.#ports.random)
    const described = describeJoiner(this.#ports, { id, pin: credential.pin, mayQueue: queue })
    const isLeftOut = follows(member.identity.clusterId, paired.joiner.ancestors)
    const info: JoinerInfo = queue && isLeftOut ? { ...described, mayQueue: true } : described
    const relation = relationTo(member, paired.joiner)
    const isRelinking = isRelink(relation) || (info.present?.others.includes(hostId) ?? false)
    const error = this.#typedCodeBlocker(relation, paired.joiner)
    if (error !== null) {
      paired.abandon()
      return failWith('not-now', error)
    }
    const leaving =
      info.present === undefined ? null : messages.leavingMessage(otherNames(member), host)
    const question = isRelinking ? null : questionBeforeJoining(entry, info, leaving)
    if (question !== null) {
      paired.postpone(this.#ports.side())
      return fail(question)
    }
    // While this device shows a code, the port listens with that code's key instead of the new membership's.
    this.close()
    const sides = { joiner: info, host: paired.joiner }
    this.#sides = sides
    const waiting = message('joining.waiting', 'Waiting for you to confirm on {host}.', { host })
    this.#setState(pairingState('joining', waiting))
    attempt.onCancel(() => {
      // A host that has agreed meanwhile reads this as the reply to its invitation, and removes this device again.
      paired.joined(canceled.message)
      this.#setState(pairingState('closed'))
    })
    const response = await paired.requestJoin({ joiner: info, bring })
    const invited = response.ok && response.value.kind === 'invitation' ? response.value : null
    if (!attempt.finalize(invited && addedBy(invited.invitation))) return fail(canceled)
    if (!response.ok) {
      this.#setState(pairingState('failed', causeOf(response.error)))
      return fail(toApiError(response.error))
    }
    if (response.value.kind === 'linked') {
      this.#sides = null
      const relink: Relink = isRelink(relation) ? relation : { kind: 'member', id: hostId }
      const linked = await finishRelink(member, relink, paired)
      if (linked.ok) this.#setState(pairingState('joined', messages.reconnectedMessage(host)))
      else this.#setState(pairingState('failed', causeOf(linked.error)))
      return linked.ok ? ok({ deviceId: member.selfId, reconnected: true }) : linked
    }
    const { invitation } = response.value
    const joined = await this.#join(invitation, paired.joiner, credential, paired.address)
    // The host would remove this device, whose join continues at the next start [N16].
    if (!joined.ok && this.#ports.isQuitting()) paired.abandon()
    else paired.joined(joined.ok ? null : englishOf(joined.error))
    if (joined.ok && invitation.queueToken !== undefined) {
      this.#showQueued(host)
      return ok({ deviceId: invitation.id, queued: true, ...collectionsText(sides) })
    }
    if (joined.ok) {
      this.#setState(pairingState('joined', messages.joinedMessage(host)))
      return ok({ deviceId: invitation.id, ...collectionsText(sides, true) })
    }
    this.#setState(pairingState('failed', joined.error))
    void this.#showJoinResult()
    return failWith('not-now', joined.error)
  }

  /** Why this device may not go on with the code that a host shows, or null. */
  #typedCodeBlocker(relation: Relation, host: JoinerInfo): Message | null {
    if (this.#ports.hasSecondAddition()) return messages.alsoAdding
    if (relation.kind === 'former' || relation.kind === 'stranger')
      return notMemberMessage(host.name, this.#ports.name())
    if (isRelink(relation)) return this.#busyBlocker()
    return this.#busyBlocker() ?? mustLeaveFirst(this.#ports.member(), host.ancestors)
  }

  #join(
    invitation: JoinRequest['invitation'],
    { id: hostId, name: host }: Pick<Host, 'id' | 'name'>,
    credential: Credential,
    dialedAt?: string,
  ): Promise<Outcome<null, Text>> {
    // A host of 0.8.0 has not checked this, and the leader may be new.
    const stays = mustLeaveFirst(this.#ports.member(), invitation.ancestors)
    if (stays !== null) return Promise.resolve(fail(stays))
    const dialed = dialedAt === undefined ? null : { hostId, address: dialedAt }
    const onProgress = (progress: JoiningProgress) => this.#setState({ ...this.#state, progress })
    const join = () =>
      this.#ports.join({ invitation, host, dialed, credential, idleMs: joiningMs, onProgress })
    const { id, queueToken: token, members } = invitation
    if (token === undefined) return join()
    const record = members.find((member) => member.id === hostId)
    if (!record?.pin) return Promise.resolve(fail(wrongInvitation(host)))
    const addresses = dialed ? withFirst(dialed.address, record.addresses) : record.addresses
    const peer = { name: host, addresses, pin: record.pin }
    return this.#ports.queue.enqueue({ id, hostId: null, token, peer, reads: commandVersion }, join)
  }

  #showQueued(host: string): void {
    this.#setState(pairingState('queued', messages.queuedMessage(host)))
    this.#ports.onChange()
    void this.#showJoinResult()
  }

  /** Call at startup: shows the state of a join that an earlier run left unfinished. */
  resume(): void {
    const activeJoin = this.#ports.activeJoin()
    if (activeJoin === null) return
    if (this.#ports.queue.awaitedHost !== null) return this.#showQueued(activeJoin.host)
    this.#setState(pairingState('failed', messages.noResponseMessage(activeJoin.host)))
    void this.#showJoinResult()
  }

  /** A redirected join ends and starts anew [E37]. The user sees it go on. */
  async whileRedirecting(redirecting: Promise<void>): Promise<void> {
    this.#isRedirecting = true
    try {
      await redirecting
    } catch (error) {
      this.#setState(pairingState('failed', causeOf(error)))
      throw error
    } finally {
      this.#isRedirecting = false
    }
    void this.#showJoinResult()
  }

  /** Shows the result of a join that continues in the background. */
  async #showJoinResult(): Promise<void> {
    const activeJoin = this.#ports.activeJoin()
    if (activeJoin === null) return
    const joined = await activeJoin.ended
    if (this.#isRedirecting) return
    // Do not overwrite a newer state, such as a new code.
    if (this.#state.state !== 'failed' && this.#state.state !== 'queued') return
    if (joined.ok) this.#setState(pairingState('joined', messages.joinedMessage(activeJoin.host)))
    else this.#setState(pairingState('failed', joined.error))
  }

  /** Dismisses the code or the result. A confirmed join continues. */
  close(): PairingState {
    this.#window?.close()
    const { state } = this.#state
    if (state === 'burnt') this.#stopAccepting()
    if (state !== 'joining' && state !== 'closed') this.#setState(pairingState('closed'))
    return this.#state
  }

  #stopAccepting(): void {
    this.#stopTimer()
    this.#credential = null
    this.#ports.listener.admitPairing(null)
  }

  /** Why a member may not add this device right now, or null. Two devices that add each other at the same time would swap groups. */
  #joinBlocker(): Message | null {
    const { isAdding, name } = this.#ports
    if (!isAdding()) return this.#busyBlocker()
    return message(
      'joining.both-adding',
      '{name} is also adding a device. Enter a code on only one of the two; the code is still valid.',
      { name: name() },
    )
  }

  #busyBlocker(): Message | null {
    if (this.#state.state === 'joining')
      return message('joining.in-progress', 'This device is already being added.')
    const { awaitedHost } = this.#ports.queue
    return awaitedHost === null ? null : messages.stillQueuedMessage(awaitedHost)
  }

  #onWindowChange(state: PairingWindowState): void {
    // Keep listening until a burnt code would have expired, so that a device that tries it learns why it fails.
    const isOpen = state.kind === 'waiting' || state.kind === 'joining' || state.kind === 'burnt'
    if (!isOpen) this.#stopAccepting()
    const isOver = !isOpen || state.kind === 'burnt'
    if (isOver) this.#ports.setGuessedAt(this.#window?.isGuessedAt ?? false)
    this.#ports.log.info(`app: pairing ${state.kind}`)
    const host = hostOf(state)
    this.#sides = host && { joiner: this.#ports.side(), host }
    this.#setState(toPairingState(this.#ports, state))
    this.#ports.onChange()
  }

  #setState(state: PairingState): void {
    const sides = state.state === 'closed' || state.state === 'failed' ? null : this.#sides
    this.#state = { ...state, ...collectionsText(sides, state.state === 'joined') }
    this.#ports.emit(this.#state)
  }
}
