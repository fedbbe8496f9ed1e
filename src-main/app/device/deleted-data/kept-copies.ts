/** The copies that Quire has put aside, as the user sees them. Only a request that names them deletes them [DD1]. */
import type { Lock } from '../../../../src-shared/basics/lock.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf, textField } from '../../../../src-shared/i18n/fields.ts'
import type { KeptCopy } from '../../../../src-shared/ipc/deleted-data.ts'
import type { Draft } from '../../../../src-shared/ipc/drafts.ts'
import {
  type Copy,
  deleteCopy,
  findCopies,
  isArchive,
  isSwitchUnfinished,
} from '../../../core/data-dir/copies.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import type { StoredDrafts } from '../../../features/drafts/stored-drafts.ts'
import { type Disk, DiskFailed } from '../../../storage/disk/disk.ts'
import { changedAt } from '../../../storage/host/file-time.ts'
import type { CurrentMembership } from '../../membership/current-membership.ts'
import {
  copiesChanged,
  copyInUse,
  copyKinds,
  copyNotDeleted,
  draftTitle,
  quitting,
} from './texts.ts'

/** A folder's time may lag behind the clock: some file systems round it by seconds. */
export const folderTimeSlackMs = 10_000

export interface KeptCopiesPorts {
  readonly disk: Disk
  /** The whole path of a name on `disk`. */
  pathOf(name: string): string
  readonly memberships: Pick<CurrentMembership, 'settled' | 'isSwitching'>
  drafts(): Pick<StoredDrafts, 'list' | 'discard'>
  /** Held while copies are listed or deleted. The device waits for it before it gives up its folder. */
  readonly lock: Lock
  isClosed(): boolean
}

export function listCopies(ports: KeptCopiesPorts): Promise<readonly KeptCopy[]> {
  return ports.lock.run(async () => describeAll(ports, await find(ports)))
}

/** Deletes nothing unless each id is that of a copy as it is now, and none is in use. */
export function deleteCopies(ports: KeptCopiesPorts, ids: readonly string[]): Result<null> {
  const { disk, lock, isClosed } = ports
  return lock.run(async () => {
    const chosen = (await find(ports)).filter(({ id }) => ids.includes(id))
    if (chosen.length < new Set(ids).size) return failWith('to-confirm', copiesChanged)
    const used = (await describeAll(ports, chosen)).find(({ isInUse }) => isInUse)
    if (used !== undefined) return failWith('not-now', copyInUse(used.path))
    try {
      for (const copy of chosen) {
        const draft = await draftOf(ports, copy)
        if (draft !== undefined) await ports.drafts().discard(draft.id)
        if (!(await deleteCopy(disk, copy, isClosed))) return failWith('not-now', quitting)
      }
      return ok(null)
    } catch (error) {
      if (!(error instanceof DiskFailed)) throw error
      return failWith('not-now', copyNotDeleted(causeOf(error)))
    }
  })
}

/** Undefined for a draft's file that cannot be read, too. */
async function draftOf({ drafts }: KeptCopiesPorts, copy: Copy): Promise<Draft | undefined> {
  if (copy.kind !== 'unsaved-draft') return undefined
  return (await drafts().list()).find(({ id }) => copy.path.includes(id))
}

async function find({ memberships, disk, drafts }: KeptCopiesPorts): Promise<readonly Copy[]> {
  await memberships.settled()
  // Listing removes those that are saved by now.
  await drafts().list()
  return findCopies(disk)
}

function describeAll(ports: KeptCopiesPorts, copies: readonly Copy[]): Promise<KeptCopy[]> {
  return Promise.all(copies.map((copy) => describe(ports, copy)))
}

async function describe(ports: KeptCopiesPorts, copy: Copy): Promise<KeptCopy> {
  const { id, kind, path, files } = copy
  const { mayBeOnlyCopy } = copyKinds[kind]
  const draft = await draftOf(ports, copy)
  const title = draft === undefined ? copyKinds[kind].title : draftTitle(draft.text)
  const at = await timeOf(ports, copy)
  const bytes = files.reduce((sum, { size }) => sum + size, 0)
  const isInUse = await isStillUsed(ports, copy, at)
  return { id, kind, ...textField('detail', title), path, at, bytes, mayBeOnlyCopy, isInUse }
}

/** An archive's own folder changes only in the switch that fills it. */
async function timeOf({ pathOf }: KeptCopiesPorts, copy: Copy): Promise<string | null> {
  let newest: string | null = null
  for (const name of isArchive(copy) ? [copy.path] : copy.files.map((file) => file.name)) {
    const at = await changedAt(pathOf(name))
    if (at !== null && (newest === null || at > newest)) newest = at
  }
  return newest
}

async function isStillUsed(
  ports: KeptCopiesPorts,
  copy: Copy,
  at: string | null,
): Promise<boolean> {
  const { disk, memberships } = ports
  const { self, proposer } = await memberships.settled()
  if (copy.kind === 'before-repair') return self.failure?.kind === 'differs'
  if (!isArchive(copy)) return false
  if ((await isSwitchUnfinished(disk)) || memberships.isSwitching) return true
  // What a join or a recovery brings waits in the outbox, with times from before the switch.
  const { oldest } = proposer.sizes
  if (oldest === null) return false
  return at === null || Date.parse(oldest) <= Date.parse(at) + folderTimeSlackMs
}
