import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { causeOf, sentences, type Text } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { PairingState } from '../../../src-shared/ipc/devices.ts'
import { type ApiError, failWith } from '../../core/requests/errors.ts'
import { codeCheck } from '../../network/identity/code-check.ts'
import { updateFirst } from '../../network/identity/error-messages.ts'
import {
  type JoinerInfo,
  type PairingWindowState,
  type PendingJoin,
  windowMs,
} from '../../network/identity/pairing.ts'
import { PairingWindow } from '../../network/identity/pairing-window.ts'
import { type CodePorts, pairingState } from './code-ports.ts'
import { type InvitingPorts, isLost, leftBehind, letIn, tooOld } from './inviting.ts'
import { burnt } from './join-messages.ts'

export interface HostingPorts extends CodePorts {
  inviting(): InvitingPorts
  /** Runs `work` unless this device is joining another one, and keeps it from joining one meanwhile. */
  asAdding<T>(work: () => Promise<Outcome<T, ApiError>>): Promise<Outcome<T, ApiError>>
}

/**
 * Reverse pairing, for a joiner whose firewall blocks incoming connections: a member shows the code and the joiner types it.
 * Knowing the code is not enough; the user must approve on the member before any group data is sent.
 */
export class Hosting {
  readonly #ports: HostingPorts
  #window: PairingWindow | null = null
  #state: PairingState = { ...pairingState('closed'), isHost: true }
  #stopRejectingSpentCode: (() => void) | null = null
  #resolveDecision: (isWelcome: boolean) => void = () => undefined

  constructor(ports: HostingPorts) {
    this.#ports = ports
  }

  get state(): PairingState {
    return this.#state
  }

  get isWaiting(): boolean {
    return this.#state.state === 'waiting'
  }

  /** A device that tries a burnt code learns why it fails. */
  get needsPort(): boolean {
    return (
      this.#stopRejectingSpentCode !== null ||
      ['waiting', 'asking', 'joining'].includes(this.#state.state)
    )
  }

  /** Each call shows a new code and invalidates the previous one. */
  open(): Outcome<PairingState, ApiError> {
    const { clock, random, listener, member } = this.#ports
    const { self, identity } = member()
    if (self.leaderId === null) {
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
      admit: (request) => this.#onJoinRequest(request),
      changed: (state) => {
        if (this.#window === window) this.#changed(state)
      },
    })
    this.#window = window
    listener.admitPairing((link) => window.accept(link))
    this.#changed(window.state)
    return ok(this.#state)
  }

  /** Takes the user's decision about the joiner. */
  respond(isWelcome: boolean): PairingState {
    this.#resolveDecision(isWelcome)
    return this.#state
  }

  /** Dismisses the code or the result. A join in progress continues. */
  close(): PairingState {
    if (this.#stopRejectingSpentCode !== null) this.#shut()
    this.#window?.close()
    this.#resolveDecision(false)
    if (this.#state.state !== 'joining' && this.#state.state !== 'closed') this.#show('closed')
    return this.#state
  }

  #shut(): void {
    this.#stopRejectingSpentCode?.()
    this.#stopRejectingSpentCode = null
    this.#ports.listener.admitPairing(null)
    this.#ports.changed()
  }

  /** Describes only this device, not the group, because the user has not approved the joiner yet. */
  #describeSelf(): JoinerInfo {
    const { name, addresses, member } = this.#ports
    const { selfId, identity } = member()
    const { pin } = identity.credential
    return { id: selfId, name: name(), addresses: addresses(), pin, hasNotes: false, isHost: true }
  }

  async #onJoinRequest(request: PendingJoin): Promise<void> {
    const { name, member, inviting, asAdding } = this.#ports
    const { joiner, bring } = request
    const { present } = joiner
    const params = { name: joiner.name }
    const host = { id: member().selfId, name: name(), bring: false }
    // A device of another group asks only if it has no leader there, as after a Recover that left it behind.
    if (present?.clusterId === member().identity.clusterId) {
      if (!isLost(member(), present)) {
        request.reject(`This device is in the group of ${name()} already. Nothing was changed.`)
        return this.#show('closed')
      }
      request.linked(host)
      void member().memberAddresses.link(present.id, joiner.addresses)
      return this.#show(
        'joined',
        message('pairing.reconnected', '{name} is connected again.', params),
      )
    }
    const outdated = tooOld(member(), joiner)
    if (outdated !== null) {
      request.reject(outdated.message)
      return this.#show('failed', causeOf(outdated))
    }
    if (!(await this.#isWelcome(joiner))) {
      request.reject(`${name()} declined to add this device.`)
      return this.#show('closed')
    }
    this.#show('joining', message('pairing.adding', 'Adding {name}…', params))
    let isHandledByLetIn = false
    const admitted = await asAdding(async () => {
      const can = await member().group.canChange()
      isHandledByLetIn = can.ok
      return can.ok ? letIn(inviting(), request, bring) : can
    })
    if (admitted.ok)
      return this.#show('joined', message('pairing.added', '{name} was added.', params))
    if (!isHandledByLetIn) request.reject(admitted.error.message)
    this.#show('failed', causeOf(admitted.error))
  }

  /** Asks the user. A timeout counts as a no. */
  #isWelcome(joiner: JoinerInfo): Promise<boolean> {
    return new Promise((settle) => {
      const stopClock = this.#ports.clock.after(windowMs, () => this.#resolveDecision(false))
      this.#resolveDecision = (isWelcome) => {
        this.#resolveDecision = () => undefined
        stopClock()
        settle(isWelcome)
      }
      const question = sentences(
        message('pairing.confirm', 'Add {name} to your devices?', { name: joiner.name }),
        leftBehind(joiner),
      )
      this.#show('asking', question)
    })
  }

  #changed(state: PairingWindowState): void {
    if (state.kind !== 'waiting') this.#ports.guessedAt(this.#window?.isGuessedAt ?? false)
    // A device that tries a burnt code learns why it fails.
    if (state.kind !== 'waiting' && state.kind !== 'burnt') this.#ports.listener.admitPairing(null)
    if (state.kind === 'waiting') {
      const { code, expiresAt, outdated } = state
      const detail = outdated === undefined ? null : updateFirst(outdated)
      const [address = null, ...otherAddresses] = this.#ports.addresses()
      this.#show('waiting', detail, { code, expiresAt, address, otherAddresses })
    } else if (state.kind === 'burnt') {
      this.#stopRejectingSpentCode ??= this.#ports.clock.after(windowMs, () => this.#shut())
      this.#show('burnt', burnt(state.hosts))
    } else if (state.kind === 'expired') this.#show('expired')
    // `#onJoinRequest` reports the later states.
  }

  #show(
    state: PairingState['state'],
    detail: Text | null = null,
    more?: Partial<PairingState>,
  ): void {
    this.#state = { ...pairingState(state, detail), isHost: true, ...more }
    this.#ports.emit(this.#state)
    this.#ports.changed()
  }
}
