import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { removeFiles } from '../../core/data-dir/layout.ts'
import type { RecoverError } from '../../core/data-dir/recover-errors.ts'
import {
  type FileBudget,
  fileBudget,
  prefetchedFiles,
  surplusContents,
} from '../../features/guests/file-budget.ts'
import type { RequestChannel } from '../../features/guests/request-channel.ts'
import { aliasOf } from '../../logic/edits/parcels/slots.ts'
import type { Credential } from '../../network/identity/credential.ts'
import { diskUnder } from '../../storage/disk/disk-under.ts'
import { makeDurableDir } from '../../storage/disk/durable.ts'
import type { MemberEvents, MemberOptions } from '../membership/membership-options.ts'
import { appVersion } from '../version.ts'
import { damageError, type StoredGuest } from './guest-file.ts'
import { type GuestMembership, openGuestMembership } from './guest-membership.ts'
import { guestNetwork } from './guest-network.ts'

export interface GuestPorts
  extends Pick<
    MemberOptions,
    | 'disk'
    | 'contents'
    | 'clock'
    | 'random'
    | 'log'
    | 'offload'
    | 'versionFloor'
    | 'tickMs'
    | 'limits'
  > {
  /** Default: the production budget. */
  readonly fileBudget?: FileBudget
  readonly events: Pick<MemberEvents, 'notes' | 'status' | 'stepped' | 'applied' | 'files'> & {
    /** The guest has all that its host has applied. Comes at each poll. */
    caughtUp?(): void
    /** `Guest.standing` has changed, and with it any badge. */
    standing?(): void
    /** The guest has followed its host to another log. */
    replaced(before: GuestMembership, now: GuestMembership): void
  }
}

/** How a membership reaches what outlives it. */
export interface GuestWiring {
  /** The connection to the host, if the host has found that this copy fits its log. */
  channelFor(copy: string): RequestChannel | null
  /** Only the current membership's events are passed on. */
  isCurrent(copy: string): boolean
}

/** A guest proves itself to its host by a token. */
const noCredential: Credential = {
  secret: new Uint8Array(0),
  keyPem: '',
  certificatePem: '',
  pin: '',
}

/** A start reads the whole log, of which only whole segments can be removed. */
export const guestSegmentBytes = 2 * 1024 * 1024

type Opening = Promise<Outcome<GuestMembership, RecoverError>>

/** Opens the membership in `stored.dir`. Without its log, the id would number its edits from the start again [V16]. */
export async function openStored(
  ports: GuestPorts,
  stored: StoredGuest,
  wiring: GuestWiring,
): Opening {
  const wal = `${stored.dir}/wal`
  if ((await ports.disk.names(wal)).length === 0) return fail(damageError(wal))
  const opened = await openIn(ports, stored, wiring)
  if (!opened.ok || !opened.value.files.isLogTruncated) return opened
  await opened.value.files.outbox.close()
  return fail(damageError(wal))
}

/** Opens a membership without a log, in place of whatever `stored.dir` holds. */
export async function openEmpty(
  ports: GuestPorts,
  stored: StoredGuest,
  wiring: GuestWiring,
): Opening {
  await removeFiles(ports.disk, stored.dir)
  await makeDurableDir(ports.disk, stored.dir)
  await makeDurableDir(ports.disk, `${stored.dir}/identity`)
  return openIn(ports, stored, wiring)
}

/** Call at a start, before anything can be added. What was added here, or what the host has not confirmed, stays [V13]. */
export async function dropSurplus(
  ports: GuestPorts,
  { attachments, selfId, hostId }: GuestMembership,
): Promise<void> {
  const { contents, log } = ports
  const here = await contents.hashes()
  const held = [...attachments.records()].filter(({ hash }) => here.has(hash))
  const mustStay = (file: FileRecord): boolean =>
    [selfId, aliasOf(selfId)].includes(file.client) ||
    attachments.whereabouts.isUnconfirmedBy(hostId, file)
  for (const hash of surplusContents(held, mustStay, ports.fileBudget ?? fileBudget)) {
    await contents.remove(hash).catch((error: unknown) => log.warn(`files: ${error}`))
  }
}

function openIn(ports: GuestPorts, stored: StoredGuest, wiring: GuestWiring): Opening {
  const { id: nodeId, hostId, clusterId, dir, copy } = stored
  const { events } = ports
  const isCurrent = () => wiring.isCurrent(copy)
  const options: MemberOptions = {
    ...ports,
    disk: diskUnder(ports.disk, dir),
    version: appVersion,
    identity: { nodeId, clusterId, name: '', credential: noCredential, bootCounter: 0 },
    addresses: () => [],
    prefetched: (records) => prefetchedFiles(records, ports.fileBudget ?? fileBudget),
    hasNoteFiles: false,
    limits: { segmentBytes: guestSegmentBytes, ...ports.limits },
    beginning: { kind: 'guest' },
    network: () => guestNetwork(hostId, () => wiring.channelFor(copy)),
    isPresenceOn: () => false,
    notices: [],
    events: {
      notes: (ids) => isCurrent() && events.notes(ids),
      status: () => isCurrent() && events.status(),
      stepped: (steps, windows) => isCurrent() && events.stepped(steps, windows),
      applied: (...change) => isCurrent() && events.applied(...change),
      files: () => isCurrent() && events.files(),
      presence: () => undefined,
      removed: () => undefined,
    },
  }
  return openGuestMembership(options, hostId, () => isCurrent() && events.caughtUp?.())
}
