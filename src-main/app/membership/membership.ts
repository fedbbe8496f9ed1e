/** One membership: this device in one group. Its parts are created layer by layer; the layers call upward through listeners. */

import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { RecoverError } from '../../core/data-dir/recover-errors.ts'
import type { Eraser } from '../../core/erasing/eraser.ts'
import type { NoteObserver } from '../../core/notes/note-observer.ts'
import type { MachineEvents } from '../../core/state/machine.ts'
import { readBackupSettings } from '../../features/backup/settings.ts'
import type { NetworkEvents } from '../../network/transport/network.ts'
import { createReports, type Reports } from '../api/status/status.ts'
import { beginViews, type MemberParts, noteListeners, openAssembled } from './assembly.ts'
import { type Core, createCore } from './core.ts'
import { derivedViews } from './derived-views.ts'
import { createFeatureParts, type FeatureParts } from './feature-parts.ts'
import { createGroupParts, type GroupParts } from './group-parts.ts'
import { Leadership } from './leadership.ts'
import { Lifecycle } from './lifecycle.ts'
import { machineEvents } from './machine-events.ts'
import { createEraser } from './member-eraser.ts'
import type { MemberOptions } from './membership-options.ts'
import { networkEvents } from './network-events.ts'
import { createNoteParts, type NoteParts } from './note-parts.ts'
import { createReplicationParts, type ReplicationParts, type Ticks } from './replication-parts.ts'
import { createTicks } from './ticks.ts'

/** The parts of a membership that the device and its features use. All other parts are internal. */
export interface Membership
  extends Pick<Core, 'selfId' | 'identity' | 'self' | 'machine' | 'files' | 'history' | 'notices'>,
    Pick<Core, 'clock' | 'offload' | 'conditions' | 'guests'>,
    Pick<ReplicationParts, 'replica' | 'roster' | 'peers' | 'network' | 'replication' | 'isAlone'>,
    Pick<ReplicationParts, 'unconfirmed' | 'unmet'>,
    Omit<NoteParts, keyof ReplicationParts>,
    Pick<FeatureParts, 'view' | 'links' | 'views' | 'attachments' | 'historyView' | 'fetcher'>,
    Pick<FeatureParts, 'pdfs' | 'deletedSearches' | 'derived' | 'taskHistory'>,
    Pick<FeatureParts, 'past' | 'deletionTimes' | 'majority' | 'ticker'>,
    Pick<GroupParts, 'group' | 'memberAddresses' | 'outdatedMembers' | 'arrivals' | 'logFetcher'>,
    Pick<GroupParts, 'logSamples' | 'overwritten' | 'lostExchange' | 'revocationExchange'> {
  readonly eraser: Eraser
  readonly lifecycle: Lifecycle
  readonly reports: Reports
}

/** A membership with its internal parts exposed, for the simulator. */
export type WholeMembership = Membership &
  FeatureParts &
  GroupParts & { readonly machineEvents: MachineEvents }

/** `watched` lets the simulator observe the parts before they are wired. */
export function openMembership(
  options: MemberOptions,
  watched: (parts: MemberParts) => MemberParts = (parts) => parts,
): Promise<Outcome<WholeMembership, RecoverError>> {
  return openAssembled(options, (parts) => assemble(options, watched(parts)))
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
    beforeOverwrite: (first) => group.overwritten.keep(first),
  })
  const noteParts = createNoteParts(
    replication,
    noteListeners(
      halt,
      () => features,
      () => views,
    ),
  )
  const group: GroupParts = createGroupParts(noteParts, {
    halt,
    compared: (verdict) => leadership.onCompared(verdict),
    handOver: () => leadership.handOver(),
    matched: () => leadership.campaignEarly(),
    left: () => lifecycle.left(),
    deliver: (message) => fromNetwork.onMessage(message),
    outvoted: (by) => lifecycle.giveWay(by),
    fetchHistory: (id) => features.historyView.whole(id),
  })
  const backupFolders = async () => (await readBackupSettings(options.disk)).folders
  const features: FeatureParts = createFeatureParts(noteParts, backupFolders)
  const parts = { ...features, ...group, eraser: createEraser({ ...features, ...group }) }
  const views: NoteObserver = derivedViews(features)
  const leadership: Leadership = new Leadership(parts)
  const lifecycle: Lifecycle = new Lifecycle(parts, leadership)
  Object.assign(fromNetwork, networkEvents(parts, lifecycle))
  const ticks: Ticks = createTicks(parts)
  beginViews(features)
  return {
    ...parts,
    lifecycle,
    reports: createReports(parts),
    machineEvents: machineEvents(parts, lifecycle, views),
  }
}
