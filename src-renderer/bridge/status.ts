import { replaceEqualDeep } from '@tanstack/react-query'
import { isPhoneId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { MemberStatus, Status } from '../../src-shared/ipc/status.ts'
import { countNotes } from '../../src-shared/ipc/status-counts.ts'
import { distinctName } from '../../src-shared/members/distinct-names.ts'
import { createService } from '../ui/service.ts'
import { createMapOf, createStore, type Readable, useSelected, useStore } from '../ui/store.ts'
import { throttle } from '../ui/throttle.ts'
import { type WindowBridge, whenConnected } from './bridge.ts'

/** The group's status as this device knows it; null until first received. */
export interface StatusStore extends Readable<Status | null> {
  /** By device id. */
  readonly deviceNames: Readable<ReadonlyMap<string, string>>
}

/** Minimum interval between updates in which only counters differ, in ms. Every key changes those. */
const progressGapMs = 1_000

/** The status as text, without what each edit changes. */
function withoutProgress(status: Status | null): string {
  if (status === null) return ''
  const { cluster, members, diagnostics, outbox, details, sentence, sentenceI18n, ...rest } = status
  return JSON.stringify([
    rest,
    [cluster.id, cluster.term, cluster.leaderId],
    [diagnostics.disk, diagnostics.store.failure],
    members.map(({ matchIndex, holds, lastSeen, ...member }) => member),
    status.steady.isWaiting ? [outbox.pending, outbox.carried, outbox.files] : 0,
  ])
}

export function createStatus(bridge: WindowBridge): StatusStore {
  const status = createStore<Status | null>(null)
  const updates = throttle<Status>(
    (events) => status.set(replaceEqualDeep(status.get(), events.at(-1) ?? null)),
    (next) => (withoutProgress(next) === withoutProgress(status.get()) ? progressGapMs : 0),
  )
  const receive = (next: Status): void =>
    updates.push(withDistinctNames(countNotes(next, { dataNotes: true })))
  bridge.subscribe('status', receive)
  whenConnected(bridge, () => bridge.call('status/get', null).then(receive))
  const deviceNames = createMapOf(
    status,
    (now) => new Map(deviceNamesIn(now).map(({ id, name }) => [id, name])),
  )
  return { get: status.get, subscribe: status.subscribe, deviceNames }
}

/** A removed member keeps its name: mostly it is the former id of a present one. */
function withDistinctNames(status: Status): Status {
  const present = status.members.filter(({ removed }) => !removed)
  const members = status.members.map((member) => {
    const name = member.removed ? member.name : distinctName(member, present)
    return name === member.name ? member : { ...member, name, givenName: member.name }
  })
  return { ...status, members }
}

/** The members, and this device's phones. */
export function deviceNamesIn(status: Status | null): NonNullable<Status['phoneNames']> {
  return [...(status?.phoneNames ?? []), ...(status?.members ?? [])]
}

export const [useStatusStore, provideStatus] = createService<StatusStore>()

export function useStatus(): Status | null {
  return useStore(useStatusStore())
}

/** This device is being added to a group. */
export function isJoining(status: Status | null): boolean {
  return status?.members.some((member) => member.isSelf && member.isJoining) ?? false
}

/** The present members. A device that is joining does not know yet how the others are, so it lists only itself. */
export function listedMembers(status: Status | null): readonly MemberStatus[] {
  const members = status?.members.filter(({ removed }) => !removed) ?? []
  return isJoining(status) ? members.filter(({ isSelf }) => isSelf) : members
}

/** Why no note can be edited; null if they can. */
export function useReadOnlyReason(): string | null {
  const isReadOnly = useSelected(
    useStatusStore(),
    (status) => status?.device.role === 'removed' && status.copy === undefined,
  )
  return isReadOnly ? t('This device was removed from the group.') : null
}

/** The name of a device, or of the author of a step; null if it is neither a member nor a phone. */
export type NameOf = (device: string) => string | null

export function useNameOf(): NameOf {
  const names = useStore(useStatusStore().deviceNames)
  return (device) => names.get(device) ?? (isPhoneId(device) ? t('Phone') : null)
}

/** An author of versions. It has a `deviceName` if it was no member of this group. */
interface Author {
  readonly deviceId: string
  readonly deviceName?: string | undefined
}

/** For a view that shows these authors together. Phones of other hosts, and removed devices, may have one name. */
export function nameAmong(authors: readonly Author[], nameOf: NameOf): NameOf {
  const names = new Map(authors.map(({ deviceId, deviceName }) => [deviceId, deviceName]))
  const named = (id: string) => ({ id, name: nameOf(id) ?? names.get(id) ?? t('Removed device') })
  const all = [...names.keys()].map(named)
  return (id) => distinctName(named(id), all)
}

/**
 * For a list of versions. A computer gets a new id with each recovery or rejoin, so its former ids go by its name alone. Present members of
 * one name already have distinct names in the status.
 */
export function nameInHistory(authors: readonly Author[], nameOf: NameOf): NameOf {
  const distinctNameOf = nameAmong(authors, nameOf)
  const names = new Map(authors.map(({ deviceId, deviceName }) => [deviceId, deviceName]))
  return (id) => (isPhoneId(id) ? null : (nameOf(id) ?? names.get(id))) ?? distinctNameOf(id)
}
