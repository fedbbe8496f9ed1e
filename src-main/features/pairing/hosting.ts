/**
 * The member's side of reverse pairing, for a joiner whose firewall blocks incoming connections: the member shows the code and the
 * joiner types it. Knowing the code is not enough; the user must approve on the member before any group data is sent.
 */
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { causeOf, type Text, textField } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { PairingState } from '../../../src-shared/ipc/devices.ts'
import { type ApiError, failWith, type Result } from '../../core/requests/errors.ts'
import { codeCheck } from '../../network/identity/code-check.ts'
import { updateFirst } from '../../network/identity/error-messages.ts'
import {
  type JoinerInfo,
  type PairingWindowState,
  type PendingJoin,
  windowMs,
} from '../../network/identity/pairing.ts'
import { PairingWindow } from '../../network/identity/pairing-window.ts'
import { chooseAdmission } from './admission.ts'
import { type CodePorts, pairingState } from './code-ports.ts'
import { collectionsText, mismatchWarning } from './collection-names.ts'
import { invitedAncestors } from './invitation.ts'
import type { InvitingPorts } from './inviting.ts'
import { burntMessage } from './join-messages.ts'
import { admitRelink, claimOf, isRelink, type Relink, relationTo } from './relinking.ts'

export interface HostingPorts extends CodePorts {
  invitingPorts(): InvitingPorts
  /** Runs `work` unless this device is joining another group, and keeps it from joining one meanwhile. */
  runAddition<T>(work: () => Result<T>): Result<T>
}

export class Hosting {
  readonly #ports: HostingPorts
  /** The period in which one code is valid, and the protocol that checks it. It is not a window on the screen. */
  #window: PairingWindow | null = null
  #state: PairingState = { ...pairingState('closed'), isHost: true }
  #stopRejectingSpentCode: (() => void) | null = null
  #resolveDecision: (isApproved: boolean) => void = () => undefined

  constructor(ports: HostingPorts) {
    this.#ports = ports
  }

  get state(): PairingState {
    return this.#state
  }

  get isWaiting(): boolean {
    return this.#state.state === 'waiting'
  }

  /** The port also stays open for a while after wrong guesses have used up ("burnt") the code, to tell other devices why it fails. */
  get needsPort(): boolean {
    return (
      this.#stopRejectingSpentCode !== null ||
      ['waiting', 'asking', 'joining'].includes(this.#state.state)
    )
  }

  /** Each call shows a new code and invalidates the previous one. `mayQueue`: without a majority, let the addition wait. */
  open(mayQueue = false): Outcome<PairingState, ApiError> {
    const { clock, random, listener, member } = this.#ports
    const { self, identity } = member()
    if (self.leaderId === null && !mayQueue) {
      return failWith(
        'not-now',
        message(
          'pairing.host-no-majority',
          'Not enough devices are online to add a device. Try again when more of them are back.',
        ),
      )
    }
    this.close()
    const isLong = this.#ports.isGuessedAt()
    const window = new PairingWindow({
      random,
      clock,
      check: codeCheck(random),
      pin: identity.credential.pin,
      isLong,
      pairingBlocker: () => null,
      describe: () => this.#describeSelf(),
      join: async () => fail('This device is adding a device and can’t join another group.'),
      admit: (request) => this.#onJoinRequest(request, mayQueue),
      changed: (state) => {
        if (this.#window === window) this.#onWindowChange(state)
      },
    })
    this.#window = window
    listener.admitPairing((link) => window.accept(link))
    this.#onWindowChange(window.state)
    return ok(this.#state)
  }

  /** Takes the user's decision about the joiner. */
  respond(isApproved: boolean): PairingState {
    this.#resolveDecision(isApproved)
    return this.#state
  }

  /** Dismisses the code or the result. A join in progress continues. */
  close(): PairingState {
    if (this.#stopRejectingSpentCode !== null) this.#stopAccepting()
    this.#window?.close()
    this.#resolveDecision(false)
    if (this.#state.state !== 'joining' && this.#state.state !== 'closed') this.#setState('closed')
    return this.#state
  }

  #stopAccepting(): void {
    this.#stopRejectingSpentCode?.()
    this.#stopRejectingSpentCode = null
    this.#ports.listener.admitPairing(null)
    this.#ports.onChange()
  }

  /** Describes only this device, not the other members, because the user has not approved the joiner yet. */
  #describeSelf(): JoinerInfo {
    const { side, addresses, member, invitingPorts } = this.#ports
    const { selfId, identity } = member()
    const { pin } = identity.credential
    const claim = claimOf(member())
    const info = { id: selfId, ...side(), addresses: addresses(), pin, hasNotes: false }
    const ancestors = invitedAncestors(invitingPorts())
    return { ...info, isHost: true, ancestors, ...(claim && { member: claim }) }
  }

  async #onJoinRequest(request: PendingJoin, mayQueue: boolean): Promise<void> {
    const { name, member, invitingPorts, runAddition } = this.#ports
    const { joiner, bring } = request
    const params = { name: joiner.name }
    const relation = relationTo(member(), joiner)
    if (isRelink(relation)) return this.#relink(request, relation)
    // A former member is added like a new device. So is one of another group: it asks only if it has no leader there, or a
    // recovery has left it out.
    if (relation.kind === 'duplicate' || relation.kind === 'stranger') {
      request.reject(`This device is in the group of ${name()} already. Nothing was changed.`)
      return this.#setState('closed')
    }
    if (!(await this.#approveAddition(request))) return
    const sides = { joiner, host: this.#ports.side() }
    const adding = message('pairing.adding', 'Adding {name}…', params)
    this.#setState('joining', adding, collectionsText(sides))
    let isAdmissionStarted = false
    const admitted = await runAddition(async () => {
      const admit = await chooseAdmission(invitingPorts(), joiner, mayQueue)
      isAdmissionStarted = admit.ok
      return admit.ok ? admit.value(invitingPorts(), request, bring) : admit
    })
    // The status says what a queued addition waits for.
    if (admitted.ok && admitted.value.queued)
      return this.#setState('queued', null, collectionsText(sides))
    const added = message('pairing.added', '{name} was added.', params)
    if (admitted.ok) return this.#setState('joined', added, collectionsText(sides, true))
    if (!isAdmissionStarted) request.reject(admitted.error.message)
    this.#setState('failed', causeOf(admitted.error))
  }

  /** A device that this one has never heard of gets its notes, so the user must approve as for an addition. */
  async #relink(request: PendingJoin, relink: Relink): Promise<void> {
    const { name, addresses } = request.joiner
    if (relink.kind === 'unconfirmed') {
      const question = message(
        'relink.confirm',
        'Connect {name}? It says that it was added to your group while this device was away.',
        { name },
      )
      if (!(await this.#requestApproval(request, question))) return
    }
    const member = this.#ports.member()
    const admitted = await admitRelink(member, relink)
    if (!admitted.ok) {
      request.reject(admitted.error.text)
      return this.#setState('failed', admitted.error)
    }
    request.linked({ id: member.selfId, name: this.#ports.name(), bring: false })
    void member.memberAddresses.link(relink.id, addresses)
    this.#setState('joined', message('pairing.reconnected', '{name} is connected again.', { name }))
  }

  #approveAddition(request: PendingJoin): Promise<boolean> {
    const { joiner } = request
    const question = message('pairing.confirm', 'Add {name} to your devices?', {
      name: joiner.name,
    })
    const host = this.#ports.side()
    const mismatch = mismatchWarning(joiner, host)
    const collections =
      mismatch === null
        ? collectionsText({ joiner, host })
        : { ...textField('collections', mismatch), collectionsDiffer: true as const }
    return this.#requestApproval(request, question, collections)
  }

  /** Asks the user, and ends the pairing unless they agree. A timeout counts as a no. */
  async #requestApproval(
    request: PendingJoin,
    question: Text,
    more?: Partial<PairingState>,
  ): Promise<boolean> {
    const { promise: decision, resolve } = Promise.withResolvers<boolean>()
    this.#resolveDecision = resolve
    const stopTimer = this.#ports.clock.after(windowMs, () => resolve(false))
    this.#setState('asking', question, more)
    const answer = await Promise.race([decision, request.closed.then(() => 'left' as const)])
    stopTimer()
    if (answer === 'left') {
      const { name } = request.joiner
      const left = message('pairing.joiner-left', '{name} disconnected, so it wasn’t added.', {
        name,
      })
      this.#setState('failed', left)
    } else if (!answer) {
      request.reject(`${this.#ports.name()} declined to add this device.`)
      this.#setState('closed')
    }
    return answer === true
  }

  #onWindowChange(state: PairingWindowState): void {
    if (state.kind !== 'waiting') this.#ports.setGuessedAt(this.#window?.isGuessedAt ?? false)
    // Keep accepting connections for a burnt code, so that a device that tries it learns why it fails.
    if (state.kind !== 'waiting' && state.kind !== 'burnt') this.#ports.listener.admitPairing(null)
    if (state.kind === 'waiting') {
      const { code, expiresAt, outdated, postponedBy: joiner } = state
      const detail = outdated === undefined ? null : updateFirst(outdated)
      const [address = null, ...otherAddresses] = this.#ports.addresses()
      const collections = joiner && collectionsText({ joiner, host: this.#ports.side() })
      const more = { code, expiresAt, address, otherAddresses, ...collections }
      this.#setState('waiting', detail, more)
    } else if (state.kind === 'burnt') {
      this.#stopRejectingSpentCode ??= this.#ports.clock.after(windowMs, () =>
        this.#stopAccepting(),
      )
      this.#setState('burnt', burntMessage(state.hosts))
    } else if (state.kind === 'expired') this.#setState('expired')
    // `#onJoinRequest` reports the later states.
  }

  #setState(
    state: PairingState['state'],
    detail: Text | null = null,
    more?: Partial<PairingState>,
  ): void {
    this.#state = { ...pairingState(state, detail), isHost: true, ...more }
    this.#ports.emit(this.#state)
    this.#ports.onChange()
  }
}
