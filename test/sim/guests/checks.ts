/** What must hold of guests while a run goes on, and once it is quiet. */

import { RequestChannel } from '../../../src-main/features/guests/request-channel.ts'
import { commandVersion } from '../../../src-main/logic/replicated/command-codec.ts'
import { digestHex } from '../../../src-main/logic/replicated/digest.ts'
import { loadedNote } from '../../../src-main/logic/replicated/state.ts'
import { Cable } from './cable.ts'
import type { Phone } from './phone.ts'
import type { GuestsWorld } from './world.ts'
import { screensOf, timesIn } from './writing.ts'

/** Above the longest pause before a retry, which is the 30 s after a snapshot that could not be stored. */
export const quietMsMax = 45_000
/** After a fork the phones merge in turns, so each further one needs time of its own. */
export const mergeTurnMsMax = 15_000

/** What members answer each other, and a host must not answer a guest. */
export const unlistedRequests = [
  ...['agreed', 'alive', 'chosen-voters', 'forked', 'members', 'outdated', 'reports', 'where'].map(
    (name) => `group/${name}`,
  ),
  ...['differs', 'hashes', 'send'].map((name) => `state/${name}`),
  ...[
    'log/compare',
    'files/lost',
    'files/range',
    'presence',
    'presence/carried',
    'no/such-request',
  ],
]

/** The phone shows all that it has saved, and no badge claims more than the host holds. */
export async function checkPhone(world: GuestsWorld, phone: Phone): Promise<void> {
  const { writing } = world
  const { guest } = phone
  const member = await guest?.member()
  const host = await world.memberOf(world.host)
  if (member === undefined) return
  await Promise.all([member.texts.loadAll(), host?.texts.loadAll()])
  const [screens, hostScreens] = await Promise.all([screensOf(member), host && screensOf(host)])
  if (phone.guest !== guest || guest.current !== member) return
  if (member.self.failure?.kind === 'halted')
    world.accuse('a guest does not halt', member.self.failure.message)
  for (const fault of writing.faultsOn(member, screens, phone.isFirstSync))
    world.accuse(`on ${phone.name}`, fault)
  const isHostWhole = host !== null && host === (await world.memberOf(world.host))
  // A full disk may have kept the phone from storing what it was told, so only a greeting in this run counts.
  const isFollowing = guest.isFollowing && phone.cable?.isUp
  const isTold = !phone.isUnaware || isFollowing
  if (isFollowing && hasBadges(phone, ['synced', 'only-here', 'unsaved'])) phone.isUnaware = false
  for (const word of isTold && isHostWhole && host.isAlone() ? writing.words : []) {
    const { noteId, text, deleted } = word
    if (deleted !== null || writing.purged.has(noteId) || phone.badge(noteId) !== 'synced') continue
    if (timesIn(screens.get(noteId) ?? '', word) > timesIn(hostScreens.get(noteId) ?? '', word))
      world.accuse('the host has every synced text', `${text} on ${phone.name}`)
  }
  for (const word of writing.words) {
    const { writer, noteId, text, file } = word
    if (writer !== phone || word.written === 'maybe' || writing.purged.has(noteId)) continue
    const badge = phone.badge(noteId)
    const isShown =
      timesIn(member.documents.get(noteId)?.text ?? screens.get(noteId) ?? '', word) > 0
    if (!isShown && word.deleted === null) world.accuse('a phone keeps its edits', text)
    if (phone.isUnaware || (badge !== 'on-host' && badge !== 'synced')) continue
    world.count(badge)
    word.written = 'handed-over'
    if (word.deleted === 'saved' && !isShown) word.deleted = 'handed-over'
    if (word.deleted !== null) continue
    const isApplied = timesIn(loadedNote(member.machine.state, noteId)?.body ?? '', word) > 0
    const onHost = host?.documents.get(noteId)?.text ?? hostScreens?.get(noteId) ?? ''
    const isHeld =
      timesIn(onHost, word) > 0 &&
      (!file || host.attachments.info({ ...file, client: phone.id }).isHere)
    if ((badge === 'synced' && !isApplied) || (isHostWhole && !isHeld)) {
      world.accuse('no badge claims too much', `${text} is ${badge}`)
    }
  }
}

/** No member counts a guest: not in its table, its configuration, its status or a note's badge. */
export async function checkMembers(world: GuestsWorld): Promise<void> {
  for (const machine of world.remaining) {
    const member = await world.memberOf(machine)
    if (member === null) continue
    const { voters, learners } = member.replica.confState
    const counted = [[...member.machine.state.members.keys()], [...voters, ...learners].map(String)]
    const shown = JSON.stringify([counted, member.view.all(), await machine.device?.status()])
    for (const { id, name } of world.phones) {
      if (shown.includes(`"${id}"`))
        world.accuse('a guest is never counted', `${name} on ${machine.name}`)
    }
  }
}

/** Sends one unlisted request in the phone's name. */
export async function checkRefusal(world: GuestsWorld, phone: Phone): Promise<void> {
  const { device, incarnation } = world.host
  if (phone.guest === null || device === null) return
  const cable = new Cable(world, phone.incarnation, incarnation)
  const { clock, log } = phone.guest.current.options
  const ports = {
    clock,
    log,
    answer: () => new Promise<never>(() => undefined),
    closed: () => undefined,
  }
  const channel = new RequestChannel({ ...ports, socket: cable.socketOf('phone') })
  cable.phone.listener = channel
  cable.host.listener = device.guests.connect(phone.id, cable.socketOf('host'))
  const isRevoked = phone.isRevoked
  const greeting = await channel.request(
    'guest/hello',
    { follows: device.id, reads: commandVersion },
    5_000,
  )
  if (isRevoked && greeting.ok) world.accuse('a revoked guest hears nothing', phone.name)
  const name = world.dice.pick(unlistedRequests)
  const response = await channel.request(name, null, 5_000)
  channel.close()
  if (!response.ok && response.error.kind !== 'rejected') return
  world.count('refusals')
  if (response.ok || response.error.error.kind !== 'not-allowed') {
    world.accuse('an unlisted request is refused', name)
  }
}

/** Whether every note of the phone has one of these badges. */
export function hasBadges(phone: Phone, badges: readonly string[]): boolean {
  const { guest } = phone
  if (guest === null) return false
  const { machine, documents } = guest.current
  const ids = [
    ...machine.state.notes.keys(),
    ...Array.from(documents.withPending(), ({ noteId }) => noteId),
  ]
  return ids.every((id) => badges.includes(guest.badge(id)) && badges.includes(phone.badge(id)))
}

/** Null: all devices have the same state, and nothing is pending. Otherwise the first that is behind. */
export async function unsettled(world: GuestsWorld, first = world.host): Promise<string | null> {
  const host = await world.memberOf(first)
  if (host === null) return first.name
  const isLevel = ({ machine, documents, attachments }): boolean =>
    digestHex(machine.state.digest) === digestHex(host.machine.state.digest) &&
    machine.index === host.machine.index &&
    [...documents.withPending()].length === 0 &&
    !attachments.pending.hasAny
  for (const machine of world.remaining) {
    const member = await world.memberOf(machine)
    if (member === null || !isLevel(member)) return machine.name
  }
  // The bytes follow the names. Those of a lost device never come.
  for (const record of host.attachments.records()) {
    if (host.attachments.info(record).isHere) continue
    for (const machine of world.remaining) {
      if ((await world.memberOf(machine))?.attachments.info(record).isHere) return first.name
    }
  }
  const isSynced = (phone: Phone) =>
    phone.guest?.isFollowing && isLevel(phone.guest.current) && hasBadges(phone, ['synced'])
  return world.served.find((phone) => !isSynced(phone))?.name ?? null
}

export async function checkEnd(world: GuestsWorld): Promise<void> {
  const host = await world.memberOf(world.host)
  const screens = await world.ask(screensOf(host), 5_000)
  const { writing } = world
  const faults = [...writing.finalFaults(screens), ...writing.faultsOn(host, screens)]
  for (const { file, text, written, deleted, isForbidden, noteId } of writing.words) {
    if (
      !file ||
      written === 'maybe' ||
      deleted !== null ||
      isForbidden ||
      writing.purged.has(noteId)
    )
      continue
    world.count('files')
    // A join gives the file another name if the new group has that one, and the link must follow.
    const link = new RegExp(String.raw`${text} !\[\]\((.+?)\)`).exec(screens?.get(noteId) ?? '')
    const record = host.attachments.unchanged.committedAt(link?.[1] ?? file.path)
    const isThere = record?.hash === file.hash && host.attachments.info(record).isHere
    if (!isThere) faults.push(`lost: the attachment of ${text}`)
  }
  for (const fault of faults) world.accuse('every word stands once', fault)
}
