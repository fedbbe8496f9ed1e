/**
 * The joining side of pairing, with a code shown either by this device or by a member. Over 300 lines, because both flows share
 * the state that the user sees.
 */

import type { Clock } from '../../src-shared/base/clock.ts'
import { type DeviceId, newDeviceId } from '../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { Random } from '../../src-shared/base/random.ts'
import type { JoiningProgress, PairingState } from '../../src-shared/ipc/contract.ts'
import { commandVersion } from '../../src-shared/notes/replicated/command-codec.ts'
import type { Refused } from '../app/api/device-api.ts'
import type { Entering, Joining } from '../app/membership/current-membership.ts'
import type { Member } from '../app/membership/membership.ts'
import { nameList } from '../cluster/status-sentence.ts'
import { codeCheck } from '../identity/code-check.ts'
import { type Credential, newCredential } from '../identity/credential.ts'
import {
  type Invitation,
  joiningMs,
  type NewcomerFacts,
  type PairingWindowState,
  triesMax,
  windowMs,
} from '../identity/pairing.ts'
import { openPairing, type PairingWindow } from '../identity/pairing-window.ts'
import { updateFirst } from '../identity/refusal-messages.ts'
import type { PeerListener } from '../net/listener.ts'
import type { Log } from '../replica/ports.ts'
import { asRefused, type EntryByCode, mayJoin } from './inviting.ts'
import { burnt, notAnswered } from './join-messages.ts'

export interface NewcomerPorts {
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly listener: PeerListener
  name(): string
  /** "HOST:PORT" where a neighbour can reach this device, best first. */
  places(): readonly string[]
  /** The command that lets others in through the firewall of this machine; null: none is known to be on. */
  opening(): string | null
  /** The current membership. */
  member(): Member
  hasNotes(): boolean
  /** True while this device is adding another device. */
  isAdding(): boolean
  /** Another code is being tried here, besides the one that turned out to be a member's. */
  addsAnother(): boolean
  /**
   * Starts the new membership beside the old one. Resolves once the addition is committed and the new membership has taken over,
   * or with an error message.
   */
  join(joining: Joining): Promise<Outcome<null, string>>
  /** Whether wrong guesses used up a code. Persists across restarts. */
  isGuessedAt(): boolean
  guessedAt(isGuessedAt: boolean): void
  /** The join that continues in the background, if any. */
  entering(): Entering | null
  /** Publishes the pairing state. */
  tell(state: PairingState): void
  /** Called when the listener or the announcement may need an update. */
  changed(): void
}

function stateOf({ kind }: PairingWindowState): PairingState['state'] {
  if (kind === 'linked') return 'joined'
  return kind === 'asked' ? 'asking' : kind
}

function joinedWith(host: string): string {
  return `This device is in a group with ${host} now.`
}

function linkedWith(host: string): string {
  return `This device is in one group with ${host} already, and goes on as it was. They are linked again.`
}

function alreadyWith(host: string): string {
  return `This device is in the group of ${host} already, and goes on as it was. Leave both on for a moment: they find each other by themselves.`
}

const hasOwnNotes: Refused = {
  kind: 'newcomer-has-notes',
  message:
    'This device has notes of its own. Let it in with its notes, or not at all; the code is still good.',
}

const closed: PairingState = {
  state: 'closed',
  code: null,
  expiresAt: null,
  address: null,
  detail: null,
  progress: null,
}

/** Shows a pairing code. Any device that knows the code may add this device to its group. */
export class Newcomer {
  readonly #ports: NewcomerPorts
  #window: PairingWindow | null = null
  #credential: Credential | null = null
  #state = closed
  #stopClock: () => void = () => undefined

  constructor(ports: NewcomerPorts) {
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
  open(): Outcome<PairingState, Refused> {
    const refused = this.#refusal()
    if (refused !== null) return fail({ kind: 'not-now', message: refused })
    this.#window?.close()
    const isLong = this.#ports.isGuessedAt()
    const { random, clock, listener } = this.#ports
    const id = newDeviceId(random)
    const credential = newCredential(random)
    const window: PairingWindow = openPairing({
      random,
      clock,
      check: codeCheck(random),
      pin: credential.pin,
      isLong,
      whyNot: () => this.#whyNot(),
      describe: () => this.#card(id, credential.pin),
      join: async (invitation, { id: hostId, name: host }) => {
        if (this.#isMemberOf(invitation, hostId)) return fail(alreadyWith(host))
        const joined = await this.#join(invitation, host, credential)
        if (!joined.ok) void this.#follow()
        return joined
      },
      changed: (state) => {
        if (this.#window === window) this.#changed(state)
      },
    })
    this.#window = window
    this.#credential = credential
    listener.admitPairing((link) => window.accept(link))
    this.#stopClock()
    this.#stopClock = clock.after(windowMs, () => {
      if (this.#state.state === 'burnt') this.#shut()
    })
    this.#changed(window.state)
    return ok(this.#state)
  }

  /** Reverse pairing: the user typed a member's code on this device, which now asks to join. */
  async enter(entry: EntryByCode): Promise<Outcome<{ readonly deviceId: DeviceId }, Refused>> {
    const { paired, credential, addresses, bring } = entry
    const { id: hostId, name: host } = paired.newcomer
    const refused = this.#ports.addsAnother() ? alsoAdding : this.#refusal()
    const card = this.#card(newDeviceId(this.#ports.random), credential.pin)
    const isRelinking = card.present?.others.includes(hostId) ?? false
    if (refused !== null || (card.hasNotes && !bring && !isRelinking)) {
      paired.abandon()
      return fail(refused === null ? hasOwnNotes : { kind: 'not-now', message: refused })
    }
    this.close() // A code of its own would keep the port on that code's key.
    const ended = (state: 'joined' | 'failed', detail: string) =>
      this.#show({ ...closed, state, detail })
    this.#show({ ...closed, state: 'joining', detail: `${host} is asked to let this device in.` })
    const asked = await paired.askIn({ newcomer: card, bring })
    if (!asked.ok) {
      ended('failed', asked.error.message)
      return fail(asRefused(asked.error))
    }
    if (asked.value.kind === 'linked') {
      await this.#ports.member().reaching.link(hostId, addresses)
      ended('joined', linkedWith(host))
      return ok({ deviceId: this.#ports.member().selfId })
    }
    const { invitation } = asked.value
    const joined = await this.#join(invitation, host, credential)
    paired.joined(joined.ok ? null : joined.error)
    if (joined.ok) {
      ended('joined', joinedWith(host))
      return ok({ deviceId: invitation.id })
    }
    ended('failed', joined.error)
    void this.#follow()
    return fail({ kind: 'not-now', message: joined.error })
  }

  #join(
    invitation: Joining['invitation'],
    host: string,
    credential: Credential,
  ): Promise<Outcome<null, string>> {
    const progressed = (progress: JoiningProgress) => this.#show({ ...this.#state, progress })
    return this.#ports.join({ invitation, host, credential, idleMs: joiningMs, progressed })
  }

  /** Call at startup: shows the state of a join that an earlier run left unfinished. */
  resume(): void {
    const entering = this.#ports.entering()
    if (entering === null) return
    this.#show({ ...closed, state: 'failed', detail: notAnswered(entering.host) })
    void this.#follow()
  }

  /** Shows the result of a join that continues in the background. */
  async #follow(): Promise<void> {
    const entering = this.#ports.entering()
    if (entering === null) return
    const joined = await entering.ended
    // Do not overwrite a newer state, such as a new code.
    if (this.#state.state !== 'failed') return
    this.#show(
      joined.ok
        ? { ...closed, state: 'joined', detail: joinedWith(entering.host) }
        : { ...closed, state: 'failed', detail: joined.error },
    )
  }

  /** Dismisses the code or the result. A confirmed join continues. */
  close(): PairingState {
    this.#window?.close()
    const { state } = this.#state
    if (state === 'burnt') this.#shut()
    if (state !== 'joining' && state !== 'closed') this.#show(closed)
    return this.#state
  }

  #shut(): void {
    this.#stopClock()
    this.#credential = null
    this.#ports.listener.admitPairing(null)
  }

  /** Two devices that add each other at the same time would swap groups. */
  #whyNot(): string | null {
    const { isAdding, name } = this.#ports
    if (!isAdding()) return this.#refusal()
    return `${name()} is adding a device itself at this moment. Type the code on one of the two only; it is still good.`
  }

  #refusal(): string | null {
    if (this.#state.state === 'joining') return 'This device is being added at this moment.'
    const member = this.#ports.member()
    if (mayJoin(member)) return null
    const others = member.roster.members().filter(({ isSelf }) => !isSelf)
    return `This device is in a group with ${nameList(others)}. To join another one, let it leave that group first.`
  }

  /**
   * True if this device and the host already list each other as members. Rejoining under a new id would lose this device's vote,
   * and a group of two could never commit again. A clone that never met the host counts as a different device.
   */
  #isMemberOf({ members }: Invitation, hostId: DeviceId): boolean {
    const { selfId, roster, isRemoved, isDisowned } = this.#ports.member()
    const isOurs = hostId !== selfId && roster.memberIds().includes(hostId)
    if (!isOurs || isRemoved || isDisowned) return false
    return members.some(({ id, removedAt }) => id === selfId && removedAt === null)
  }

  /** Warns the user that joining means leaving the current group. */
  #warning(): string | null {
    const member = this.#ports.member()
    const others = member.roster.members().filter(({ isSelf }) => !isSelf)
    if (member.isRemoved || others.length === 0) return null
    return `When it is added with this code, this device leaves its group with ${nameList(others)}. Its notes come along.`
  }

  #card(id: DeviceId, pin: string): NewcomerFacts {
    const { name, listener, hasNotes } = this.#ports
    const notes = { hasNotes: hasNotes(), reads: commandVersion }
    const card = { id, name: name(), addresses: listener.addresses, pin, ...notes }
    const { selfId, identity, roster, isRemoved, isDisowned } = this.#ports.member()
    const others = roster.memberIds().filter((each) => each !== selfId)
    if (others.length === 0 || isRemoved || isDisowned) return card
    return { ...card, present: { clusterId: identity.clusterId, id: selfId, others } }
  }

  #changed(state: PairingWindowState): void {
    // Keep listening until a burnt code would have expired, so that a device that tries it learns why it fails.
    const isOpen = state.kind === 'waiting' || state.kind === 'joining' || state.kind === 'burnt'
    if (!isOpen) this.#shut()
    const isOver = !isOpen || state.kind === 'burnt'
    if (isOver) this.#ports.guessedAt(this.#window?.isGuessedAt ?? false)
    this.#ports.log.info(`app: pairing ${state.kind}`)
    this.#show(this.#shown(state))
    this.#ports.changed()
  }

  #show(state: PairingState): void {
    this.#state = state
    this.#ports.tell(state)
  }

  #shown(state: PairingWindowState): PairingState {
    const { places, opening } = this.#ports
    const [address = null, ...otherAddresses] = places()
    const shown = { ...closed, state: stateOf(state), address }
    switch (state.kind) {
      case 'waiting': {
        const { code, expiresAt, triesLeft, outdated } = state
        const isUntried = triesLeft === null || triesLeft === triesMax
        const usual = isUntried ? this.#warning() : `A code was tried. ${triesLeft} more may be.`
        const detail = outdated === undefined ? usual : updateFirst(outdated)
        const command = opening()
        const more = command === null ? { otherAddresses } : { otherAddresses, opening: command }
        return { ...shown, code, expiresAt, detail, ...more }
      }
      case 'joining':
        return { ...shown, detail: `${state.host.name} is adding this device.` }
      case 'joined':
        return { ...shown, detail: joinedWith(state.host.name) }
      case 'linked':
        return { ...shown, detail: linkedWith(state.host.name) }
      case 'burnt':
        return { ...shown, detail: burnt(state.hosts) }
      case 'expired':
        return { ...shown, detail: 'The code has expired. Show a new one.' }
      case 'failed':
        return { ...shown, detail: state.reason }
      case 'closed':
      case 'asked': // occurs only on a hosting member
        return closed
    }
  }
}

const alsoAdding = 'This device is adding another one at this moment, and joins none. Try again.'
