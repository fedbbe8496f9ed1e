/** Additions whose code is checked, and that wait for a majority [E32]. Runs on the host and on the joiner. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf, type Text } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { QueuedAddition } from '../../../../src-shared/ipc/status.ts'
import { groupFull, membersMax } from '../../../core/cluster/group-changes.ts'
import type { Parent } from '../../../core/data-dir/parent-file.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import type { Invitation } from '../../../network/identity/pairing.ts'
import type { QueueState } from '../../../network/identity/pairing-message.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import { invitationFor } from '../invitation.ts'
import type { PairingMember } from '../pairing-member.ts'
import {
  hasRecoveredSince,
  hostStep,
  joinerStep,
  needsLeader,
  type QueueStep,
} from './next-step.ts'
import { PeerChecks, type PeerChecksPorts } from './peer-checks.ts'
import { isLive, type NewEntry, QueueEntries, type StageChange } from './queue-entries.ts'
import type { QueueEntry } from './queue-file.ts'
import { listQueued } from './queue-lines.ts'

/** How often the peer is asked, a failed step is tried again, and the time limits are checked. */
export const roundMs = 10_000

interface QueueMemberships {
  readonly current: PairingMember
  readonly entering: { readonly member: Pick<PairingMember, 'selfId' | 'identity'> } | null
  readonly parent: Parent | null
  readonly isSwitching: boolean
  abandonJoin(): Promise<void>
}

export interface AdditionQueuePorts extends PeerChecksPorts {
  readonly disk: Disk
  readonly memberships: QueueMemberships
  /** On the joiner: its host, which has this key, has recovered. Resolves when the join durably waits for the new group. */
  redirectJoin(invitation: Invitation, hostPin: string): Promise<void>
  onQueueChange(): void
}

export class AdditionQueue {
  readonly #ports: AdditionQueuePorts
  readonly #entries: QueueEntries
  readonly #checks: PeerChecks
  /** Entries that are being set up, or whose join is being deleted. Nothing else touches them. */
  readonly #locked = new Set<DeviceId>()
  /** Entries with a step under way, or with one that failed in this round. */
  readonly #stepping = new Map<DeviceId, 'busy' | 'failed'>()
  #stopRounds: (() => void) | null = null
  #isOpen = false

  constructor(ports: AdditionQueuePorts) {
    this.#ports = ports
    this.#entries = new QueueEntries({ ...ports, changed: () => this.#onChange() })
    this.#checks = new PeerChecks(ports, {
      withToken: (token) => this.#listUnlocked().find((entry) => entry.token === token),
      addressesOf: (id) => ports.memberships.current.memberAddresses.of(id),
      onPeerKnows: (id) => this.#onPeerKnows(id),
      stateOf: (entry) => this.#stateOf(entry),
      onPeerWaits: (entry, state) => this.#onPeerWaits(entry, state),
    })
  }

  async start(): Promise<void> {
    await this.#entries.open()
    this.#isOpen = true
    if (this.#entries.all.length === 0) return
    this.#onChange()
    this.#round()
  }

  async close(): Promise<void> {
    this.#isOpen = false
    this.#stopRounds?.()
    this.#checks.setAccepting(false)
    await this.#entries.close()
  }

  list(): readonly QueuedAddition[] {
    return listQueued(this.#listUnlocked(), this.#ports.memberships.current)
  }

  /** Those that this device is to add. */
  get waitingJoiners(): readonly DeviceId[] {
    const isWaiting = ({ hostId, stage }: QueueEntry) => hostId !== null && stage === 'waiting'
    return this.#entries.all.filter(isWaiting).map(({ id }) => id)
  }

  /** A host that has recovered is alone, but its joiner may be unable to accept connections. */
  get needsPort(): boolean {
    const { current } = this.#ports.memberships
    return this.#entries.all.some(
      (entry) => entry.stage !== 'closed' && hasRecoveredSince(entry, current),
    )
  }

  /**
   * Call after a pairing has succeeded. A notice that it failed would be untrue now: on the host, one with this name; on the joiner
   * (null), any.
   */
  async dismissEnded(joiner: string | null): Promise<void> {
    for (const entry of this.#listUnlocked()) {
      const { notice, hostId, peer, stage } = entry
      if (notice === null || (hostId === null ? null : peer.name) !== joiner) continue
      await this.#entries
        .move(entry, { stage, notice: null })
        .catch((error: unknown) => this.#ports.log.warn(`app: ${String(error)}`))
    }
  }

  /** Whether a device with this key may still be calling about its addition. */
  hasKey(pin: string): boolean {
    return this.#entries.all.some(({ peer, stage }) => peer.pin === pin && stage !== 'closed')
  }

  /** The name of the host that this device waits for; null if it does not wait. */
  get awaitedHost(): string | null {
    const id = this.#ports.memberships.entering?.member.selfId
    return id === undefined ? null : (this.#entries.get(id)?.peer.name ?? null)
  }

  /** Why the host cannot queue one more; null if it can. */
  blocker(): Text | null {
    const { roster } = this.#ports.memberships.current
    const waiting = this.#entries.all.filter(({ stage }) => stage === 'waiting')
    return roster.memberIds().length + waiting.length < membersMax ? null : groupFull
  }

  /**
   * `settle` lets the joiner store its invitation. The host counts the addition as canceled until then, because it must never
   * speak for a device that will not come.
   */
  async enqueue(
    entry: NewEntry,
    settle: () => Promise<Outcome<null, Text>>,
  ): Promise<Outcome<null, Text>> {
    const { id } = entry
    const stage = entry.hostId === null ? 'waiting' : 'canceled'
    this.#locked.add(id)
    try {
      await this.#entries.add(entry, stage)
      const settled = await settle()
      if (settled.ok) await this.#entries.move({ id, stage }, { stage: 'waiting' })
      return settled
    } catch (error) {
      return fail(causeOf(error))
    } finally {
      this.#locked.delete(id)
      this.#onChange()
    }
  }

  /** At the user's request. After the commit it is an ordinary removal. For an addition that has ended, it dismisses the notice. */
  async cancel(id: DeviceId): Result<null> {
    const { current, isSwitching } = this.#ports.memberships
    const entry = this.#listUnlocked().find((each) => each.id === id)
    if (entry === undefined || isSwitching || id === current.selfId)
      return failWith('unknown-device', message('queue.unknown', 'That pairing no longer waits.'))
    if (isLive(entry) && entry.hostId !== null && current.roster.memberIds().includes(id))
      return current.group.remove(id, null)
    try {
      await this.#move(entry, { stage: isLive(entry) ? 'canceled' : entry.stage, notice: null })
      return ok(null)
    } catch (error) {
      return failWith('not-now', causeOf(error))
    }
  }

  /** Call when the group has changed. Starts the steps that are due. */
  check(): void {
    if (!this.#isOpen || this.#ports.memberships.isSwitching) return
    for (const entry of this.#listUnlocked()) {
      const step = this.#stepping.has(entry.id) ? null : this.#nextStep(entry)
      if (step !== null) void this.#runStep(entry, step)
    }
  }

  #listUnlocked(): readonly QueueEntry[] {
    return this.#entries.all.filter(({ id }) => !this.#locked.has(id))
  }

  #onChange(): void {
    if (!this.#isOpen) return
    const hasEntries = this.#entries.all.length > 0
    this.#checks.setAccepting(hasEntries)
    if (hasEntries) this.#stopRounds ??= this.#ports.clock.every(roundMs, () => this.#round())
    else {
      this.#stopRounds?.()
      this.#stopRounds = null
    }
    this.#ports.onQueueChange()
    this.check()
    for (const entry of this.#listUnlocked())
      if (entry.stage === 'canceled') this.#checks.send(entry)
  }

  #round(): void {
    for (const [id, state] of this.#stepping) if (state === 'failed') this.#stepping.delete(id)
    this.check()
    for (const entry of this.#listUnlocked()) {
      // The joiner asks too, because a firewall may keep the host from telling it.
      const isAsking = entry.hostId === null && entry.stage === 'waiting'
      if (isAsking || entry.stage === 'canceled') this.#checks.send(entry)
    }
  }

  #nextStep(entry: QueueEntry): QueueStep | null {
    const { id, hostId } = entry
    const { current, entering } = this.#ports.memberships
    const { selfId, self, machine, roster } = current
    if (self.isLeaving) return null
    const isExpired = this.#entries.isExpired(entry)
    if (hostId === null) {
      const join = selfId === id ? 'done' : entering?.member.selfId === id ? 'running' : 'given-up'
      return joinerStep(entry, { isExpired, join })
    }
    const step = hostStep(entry, {
      isExpired,
      isHost: selfId === hostId && !self.isRemoved,
      hasRecovered: hasRecoveredSince(entry, current),
      record: machine.state.members.get(id),
      // A link is reported before its hello, which says whether the device is still joining.
      hasArrived: roster.versionOf(id) !== null && roster.joinStageOf(id) === 'complete',
    })
    if (step === null || !needsLeader(step)) return step
    return self.leaderId !== null && self.groupBlocker() === null ? step : null
  }

  async #runStep(entry: QueueEntry, step: QueueStep): Promise<void> {
    this.#stepping.set(entry.id, 'busy')
    const done = await this.#perform(entry, step).catch((error: unknown) => fail(error))
    if (done.ok) {
      this.#stepping.delete(entry.id)
      return this.check()
    }
    if (step.kind !== 'reinvite')
      this.#ports.log.info(`app: the queued addition of ${entry.id}: cannot ${step.kind} now`)
    // The majority may last only seconds, and a change that lost its leader has waited already.
    const hasLeader = this.#ports.memberships.current.self.leaderId !== null
    if (hasLeader || !needsLeader(step)) this.#stepping.set(entry.id, 'failed')
    else this.#stepping.delete(entry.id)
  }

  async #perform(entry: QueueEntry, step: QueueStep): Promise<Outcome<null, unknown>> {
    const { current } = this.#ports.memberships
    const { id, peer, reads } = entry
    switch (step.kind) {
      case 'move': {
        const { kind: _, ...change } = step
        await this.#move(entry, change)
        return ok(null)
      }
      case 'forget':
        await this.#entries.remove(id)
        return ok(null)
      case 'reinvite':
        // The response moves the entry on. Until then, this step is due again in each round.
        this.#checks.send(entry)
        return fail('the joiner has not confirmed the new invitation')
      case 'add':
        return current.group.add({ id, ...peer, addresses: [...peer.addresses] })
      case 'announce':
        return current.group.announceFor(id, reads)
      case 'remove':
        return current.group.remove(id, null)
    }
  }

  /** A joiner deletes its new membership before it says that it has canceled, or it could still finish. */
  async #move(entry: QueueEntry, change: StageChange): Promise<void> {
    const { memberships } = this.#ports
    if (memberships.entering?.member.selfId === entry.id) {
      if (memberships.isSwitching) throw new Error('this device is finishing the join')
      this.#locked.add(entry.id)
      await memberships.abandonJoin().finally(() => this.#locked.delete(entry.id))
    }
    await this.#entries.move(entry, change)
  }

  #stateOf(entry: QueueEntry): QueueState {
    const { memberships, listener } = this.#ports
    const { current: member, entering, parent } = memberships
    if (!isLive(entry)) return { isCanceled: true }
    if (entering?.member.selfId === entry.id)
      return { isCanceled: false, clusterId: entering.member.identity.clusterId }
    if (!this.#needsInvitation(entry)) return { isCanceled: false }
    const invitation = invitationFor(
      { member, parent, addresses: listener.advertised },
      entry,
      true,
    )
    return { isCanceled: false, invitation }
  }

  #needsInvitation(entry: QueueEntry): boolean {
    return this.#nextStep(entry)?.kind === 'reinvite'
  }

  /** The host speaks only for a joiner that has stored the invitation of its present group [E32]. */
  async #onPeerWaits(entry: QueueEntry, { clusterId, invitation }: QueueState): Promise<boolean> {
    const { memberships, redirectJoin } = this.#ports
    const { current, entering } = memberships
    if (this.#needsInvitation(entry)) {
      if (clusterId === current.identity.clusterId) {
        await this.#move(entry, { stage: entry.stage, hostId: current.selfId })
        this.#stepping.delete(entry.id)
        this.check()
      }
      return false
    }
    if (invitation?.id !== entry.id || entering?.member.selfId !== entry.id) return false
    if (invitation.clusterId === entering.member.identity.clusterId) return true
    if (memberships.isSwitching) return false
    await redirectJoin(invitation, entry.peer.pin).finally(() => this.check())
    return true
  }

  /** The peer has canceled, or has heard that this device has. */
  async #onPeerKnows(id: DeviceId): Promise<void> {
    // Repeated if another change came first.
    for (let entry = this.#entries.get(id); entry && entry.stage !== 'closed';) {
      const notice = isLive(entry) ? 'canceled-by-peer' : entry.notice
      await this.#move(entry, { stage: 'closed', notice })
      entry = this.#entries.get(id)
    }
  }
}
