/** One membership: this device in one group. Its parts are created layer by layer; the layers call upward through listeners. */

import { type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import type { RawNode } from '../../consensus/raft/raw-node.ts'
import { makeRaft } from '../../core/cluster/timing/raft-settings.ts'
import { type RecoverError, type Recovery, recover } from '../../core/data-dir/recover.ts'
import type { NoteObserver } from '../../core/notes/note-observer.ts'
import { type MachineEvents, StateMachine } from '../../core/state/machine.ts'
import { withFormerName } from '../../features/links/renaming/text-edits.ts'
import { commandVersion } from '../../logic/replicated/command-codec.ts'
import { encodeMemberContext } from '../../logic/replicated/members/context.ts'
import type { NetworkEvents } from '../../network/transport/network.ts'
import { createReports, type Reports } from '../api/status/status.ts'
import { type Core, createCore } from './core.ts'
import { derivedViews } from './derived-views.ts'
import { createFeatureParts, type FeatureParts } from './feature-parts.ts'
import { createGroupParts, type GroupParts } from './group-parts.ts'
import { Leadership } from './leadership.ts'
import { Lifecycle } from './lifecycle.ts'
import { machineEvents } from './machine-events.ts'
import type { MemberOptions } from './membership-options.ts'
import { networkEvents } from './network-events.ts'
import { createNoteParts, type NoteParts } from './note-parts.ts'
import { createReplicationParts, type ReplicationParts, type Ticks } from './replication-parts.ts'
import { createTicks } from './ticks.ts'

/** The parts of a membership that the device and its features use. All other parts are internal. */
export interface Membership
  extends Pick<Core, 'selfId' | 'identity' | 'self' | 'machine' | 'files' | 'history' | 'notices'>,
    Pick<Core, 'clock' | 'offload' | 'conditions'>,
    Pick<ReplicationParts, 'replica' | 'roster' | 'network' | 'replication' | 'isAlone'>,
    Omit<NoteParts, keyof ReplicationParts>,
    Pick<FeatureParts, 'view' | 'links' | 'views' | 'attachments' | 'historyView' | 'fetcher'>,
    Pick<FeatureParts, 'pdfs' | 'deletedSearches' | 'derived' | 'baseRenames' | 'allRenames'>,
    Pick<GroupParts, 'group' | 'memberAddresses' | 'outdatedMembers' | 'arrivals'> {
  readonly lifecycle: Lifecycle
  readonly reports: Reports
}

/** A membership with its internal parts exposed, for the simulator. */
export type WholeMembership = Membership &
  FeatureParts &
  GroupParts & { readonly machineEvents: MachineEvents }

/** What a membership is put together from: its state, its files, and raft on top of them. */
export interface MemberParts {
  readonly machine: StateMachine
  readonly files: Recovery
  readonly raw: RawNode
}

/** `watched` lets the simulator observe the parts before they are wired. */
export async function openMembership(
  options: MemberOptions,
  watched: (parts: MemberParts) => MemberParts = (parts) => parts,
): Promise<Outcome<WholeMembership, RecoverError>> {
  let member: WholeMembership | null = null
  const events: MachineEvents = {
    applied: (applied, at) => member?.machineEvents.applied(applied, at),
    settled: () => member?.machineEvents.settled(),
    members: (change, confState, index) => member?.machineEvents.members(change, confState, index),
    restored: (metadata) => member?.machineEvents.restored(metadata),
    outdated: (version, index) => member?.machineEvents.outdated(version, index),
  }
  const machine = new StateMachine(events, options.offload)
  // The disk lists the files while the log is read. `Attachments.start` awaits the same promise, and reports its failure.
  options.contents.hashes().catch(() => undefined)
  const recovered = await recover({ ...options, machine })
  if (!recovered.ok) return recovered
  const { storage, applied } = recovered.value
  const { random, log, beginning } = options
  const founder = beginning.kind === 'found' ? founderContext(options) : null
  const id = options.identity.nodeId
  const raw = makeRaft({ id, storage, applied, random, log, founder })
  member = assemble(options, watched({ machine, files: recovered.value, raw }))
  return ok(member)
}

function assemble(options: MemberOptions, { machine, files, raw }: MemberParts): WholeMembership {
  const halt = (error: unknown): void => lifecycle.halt(error)
  // Filled in below: the network delivers nothing before the membership starts.
  const fromNetwork = {} as NetworkEvents
  const replication = createReplicationParts(createCore(options, machine, files), raw, {
    halt,
    network: fromNetwork,
    ticks: () => ticks,
    transferLeadership: () => void leadership.handOverLate(),
    changed: () => leadership.check(),
  })
  const editing = createNoteParts(replication, {
    halt,
    edited: (id) => views.changed(id, 'pending'),
    amend: (before, after, at) => withFormerName(features.links, before, after, at),
    revisionOf: (id, text) => features.historyView.revisionOf(id, text),
    history: (id) => features.historyView.commands(id),
    watchCreation: () => features.links.watchCreation(),
  })
  const group = createGroupParts(editing, {
    halt,
    compared: (verdict) => leadership.compared(verdict),
    handOver: () => leadership.handOver(),
    left: () => lifecycle.left(),
  })
  const features: FeatureParts = createFeatureParts(editing)
  const parts = { ...features, ...group }
  const views: NoteObserver = derivedViews(features)
  const leadership: Leadership = new Leadership(parts)
  const lifecycle: Lifecycle = new Lifecycle(parts, leadership)
  Object.assign(fromNetwork, networkEvents(parts, lifecycle))
  const ticks: Ticks = createTicks(parts)
  parts.byIndex.reset(machine.state.notes.values())
  parts.history.begin(machine.state.notes.values())
  parts.attachments.links.reset()
  return {
    ...parts,
    lifecycle,
    reports: createReports(parts),
    machineEvents: machineEvents(parts, lifecycle, views),
  }
}

/** The founder's member record, for the first configuration entry. */
function founderContext({ identity, addresses }: MemberOptions): Uint8Array {
  const { nodeId: id, name, credential } = identity
  const { pin } = credential
  const reads = commandVersion
  return encodeMemberContext({ id, name, addresses: addresses(), pin, by: id, reads })
}
