/**
 * A membership outside the group: the layers of a member up to its features, and of the group's parts only the one that fetches the
 * log. It never has a leader, so its edits leave only as parcels.
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { LogFetcher } from '../../core/cluster/catch-up/log-fetcher.ts'
import type { RecoverError } from '../../core/data-dir/recover-errors.ts'
import type { NoteObserver } from '../../core/notes/note-observer.ts'
import type { MachineEvents } from '../../core/state/machine.ts'
import type { NetworkEvents } from '../../network/transport/network.ts'
import {
  beginViews,
  type MemberParts,
  noteListeners,
  openAssembled,
} from '../membership/assembly.ts'
import { createCore } from '../membership/core.ts'
import { derivedViews } from '../membership/derived-views.ts'
import { createFeatureParts, type FeatureParts } from '../membership/feature-parts.ts'
import { machineEvents } from '../membership/machine-events.ts'
import type { MemberOptions } from '../membership/membership-options.ts'
import { createNoteParts } from '../membership/note-parts.ts'
import { createReplicationParts } from '../membership/replication-parts.ts'
import { GuestEraser } from './guest-eraser.ts'
import { GuestLifecycle } from './guest-lifecycle.ts'

export interface GuestMembership extends FeatureParts {
  readonly hostId: DeviceId
  readonly lifecycle: GuestLifecycle
  readonly machineEvents: MachineEvents
}

export function openGuestMembership(
  options: MemberOptions,
  hostId: DeviceId,
  caughtUp: () => void,
): Promise<Outcome<GuestMembership, RecoverError>> {
  return openAssembled(options, (parts) => assemble(options, hostId, caughtUp, parts))
}

function assemble(
  given: MemberOptions,
  hostId: DeviceId,
  caughtUp: () => void,
  { machine, files, raw }: MemberParts,
): GuestMembership {
  const halt = (error: unknown): void => lifecycle.halt(error)
  const nothing = (): void => undefined
  const { events } = given
  const wake = (): void => lifecycle.ticker.wake()
  const options: MemberOptions = {
    ...given,
    events: {
      ...events,
      notes: (ids) => {
        wake()
        events.notes(ids)
      },
    },
  }
  // The member's ticker is never started.
  const ticks = {
    tick: nothing,
    isIdle: () => false,
    isIsolated: () => false,
    tickIsolated: nothing,
    announce: nothing,
  }
  const replication = createReplicationParts(createCore(options, machine, files), raw, {
    halt,
    // A guest's network reports nothing: `Guest` passes the host's requests on.
    network: {} as NetworkEvents,
    ticks: () => ticks,
    transferLeadership: nothing,
    changed: () => replication.conditions.check(),
  })
  const noteParts = createNoteParts(
    replication,
    noteListeners(
      halt,
      () => features,
      () => views,
    ),
  )
  const features: FeatureParts = createFeatureParts(noteParts)
  const views: NoteObserver = derivedViews(features)
  const { network, peers, self } = features
  const logFetcher = new LogFetcher({
    ...features,
    log: options.log,
    journal: files.journal,
    // Until the log has arrived, it does not name the host.
    peers: { online: () => (network.isOnline(hostId) ? [hostId] : []), request: peers.request },
    isNeeded: () => !self.isClosed && !machine.isWaiting,
    taken: nothing,
    caughtUp: () => {
      lifecycle.returnLostFiles()
      caughtUp()
    },
    broken: halt,
  })
  const eraser = new GuestEraser(features, halt)
  const lifecycle: GuestLifecycle = new GuestLifecycle({
    ...features,
    hostId,
    logFetcher,
    eraser,
  })
  beginViews(features)
  return {
    ...features,
    hostId,
    lifecycle,
    machineEvents: eraser.following(
      machineEvents(features, { membersChanged: () => options.events.status() }, views),
    ),
  }
}
