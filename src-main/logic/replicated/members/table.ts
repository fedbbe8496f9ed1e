/** The replicated table of the devices that are or were in the group: applies configuration changes and device commands to it. */
import { assert } from '../../../../src-shared/basics/assert.ts'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type {
  MemberEntry,
  MemberRecord,
  MemberTable,
  VoterLimitSetting,
} from '../../../../src-shared/members/member.ts'
import type { DeviceCommand, DeviceResult } from './command.ts'
import { isDeviceName, isFormat, type MemberContext } from './context.ts'

/** An applied configuration change. A promotion or demotion neither adds nor removes a device. */
export interface MemberChange {
  readonly added: readonly DeviceId[]
  readonly removed: readonly DeviceId[]
  /** Existing members that the change names, e.g. in a promotion. Their addresses may be updated. */
  readonly kept: readonly DeviceId[]
}

/** A removed device never returns under the same id: its tombstone stays. */
export function applyMemberChange(
  table: MemberTable,
  change: MemberChange,
  context: MemberContext,
  index: number,
): MemberTable {
  const next = new Map(table)
  for (const id of change.added) {
    const known = table.get(id)
    if (known === undefined) next.set(id, newMemberEntry(id, context, index))
    else if (known.removedAt === null) next.set(id, updateAddresses(known, context, index))
  }
  for (const id of change.kept) {
    const known = table.get(id)
    if (known?.removedAt === null) next.set(id, updateAddresses(known, context, index))
  }
  for (const id of change.removed) {
    const known = table.get(id) ?? newMemberEntry(id, context, index)
    if (known.removedAt !== null) continue
    next.set(id, { ...known, removedAt: index, removedBy: context.by, changedAt: index })
  }
  return next
}

function newMemberEntry(id: DeviceId, context: MemberContext, index: number): MemberEntry {
  const about = context.id === id ? context : null
  return {
    id,
    name: about?.name ?? `Device ${id.slice(-4)}`,
    addresses: about?.addresses ?? [],
    pin: about?.pin ?? null,
    addedAt: index,
    changedAt: index,
    removedAt: null,
    removedBy: null,
    ...(about?.reads === undefined ? {} : { reads: about.reads }),
  }
}

function updateAddresses(known: MemberEntry, context: MemberContext, index: number): MemberEntry {
  if (context.id !== known.id || context.addresses === null) return known
  return { ...known, addresses: context.addresses, changedAt: index }
}

/** Deterministic, and never throws: an invalid command gives the same result on every member. */
export function applyDeviceCommand(
  table: MemberTable,
  command: DeviceCommand,
  index: number,
): { readonly table: MemberTable; readonly result: DeviceResult } {
  const reject = (result: DeviceResult) => ({ table, result })
  if (isTombstoned(table, command.client)) return reject({ kind: 'removed' })
  const known = table.get(command.kind === 'device.rename' ? command.id : command.client)
  if (known === undefined || known.removedAt !== null) return reject({ kind: 'no-device' })
  if (command.kind === 'device.reads') {
    if (!isFormat(command.reads)) return reject({ kind: 'invalid', reason: 'the format' })
    const { reads } = command
    const updated = new Map(table).set(known.id, { ...known, reads, changedAt: index })
    return { table: updated, result: { kind: 'applied', index } }
  }
  if (command.kind === 'device.voters') {
    const { maxVoters, base } = command
    if ((voterLimitOf(table)?.index ?? 0) !== base) return reject({ kind: 'stale' })
    const updated = { ...known, voterLimit: { maxVoters, index }, changedAt: index }
    return { table: new Map(table).set(known.id, updated), result: { kind: 'applied', index } }
  }
  if (known.changedAt !== command.base) return reject({ kind: 'stale' })
  if (!isDeviceName(command.name)) return reject({ kind: 'invalid', reason: 'the name' })
  const next = new Map(table).set(command.id, { ...known, name: command.name, changedAt: index })
  return { table: next, result: { kind: 'applied', index } }
}

/** The latest voter limit, or null if none was set. It stays valid when the device that set it is removed. */
export function voterLimitOf(table: MemberTable): VoterLimitSetting | null {
  let last: VoterLimitSetting | null = null
  for (const { voterLimit } of table.values()) {
    if (voterLimit !== undefined && voterLimit.index > (last?.index ?? 0)) last = voterLimit
  }
  return last
}

export function isTombstoned(table: MemberTable, id: DeviceId): boolean {
  const known = table.get(id)
  return known !== undefined && known.removedAt !== null
}

/** Whether the member has announced its format version, which is its first command. A founder does so when it founds. */
export function hasSpoken(member: MemberEntry | undefined): boolean {
  return member?.reads !== undefined
}

/** Members that are not removed, sorted by id. */
export function currentMembers(table: MemberTable): readonly MemberEntry[] {
  return sortedMembers(table).filter((member) => member.removedAt === null)
}

/** With no other member nothing can race. */
export function isSoleMember(table: MemberTable): boolean {
  return currentMembers(table).length <= 1
}

/** Includes tombstones. Sorted by id, so that the order is the same on every device. */
export function sortedMembers(table: MemberTable): readonly MemberEntry[] {
  return [...table.values()].sort((a, b) => Number(a.id) - Number(b.id))
}

/**
 * Merges the member lists of two devices, each known at a log `index`. Additions and tombstones of both are kept; otherwise the
 * higher index wins. Never applied to the replicated table: a device that was offline uses the result until its log catches up.
 */
export function mergeTables(
  one: { readonly members: readonly MemberRecord[]; readonly index: number },
  other: { readonly members: readonly MemberRecord[]; readonly index: number },
): readonly MemberRecord[] {
  const [older, newer] = one.index <= other.index ? [one, other] : [other, one]
  const merged = new Map<DeviceId, MemberRecord>()
  for (const member of older.members) merged.set(member.id, member)
  for (const member of newer.members) {
    const before = merged.get(member.id)
    const isRemovedInOlder =
      member.removedAt === null && before !== undefined && before.removedAt !== null
    // A removal is final, so a tombstone wins even if it comes from the older list.
    if (!isRemovedInOlder) merged.set(member.id, member)
  }
  assert(merged.size >= newer.members.length, 'a merge forgets nobody')
  return [...merged.values()].sort((a, b) => Number(a.id) - Number(b.id))
}
