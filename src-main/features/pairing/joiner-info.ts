/** What a joiner says about itself: to the host, and to its own user about the notes and the group that it has. */

import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { sentences, type Text, textField, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { nameList } from '../../core/cluster/status-sentence.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import { type Document, shownNoteOf } from '../../logic/edits/document.ts'
import { commandVersion } from '../../logic/replicated/command-codec.ts'
import type { Credential } from '../../network/identity/credential.ts'
import type { Invitation, JoinerInfo, PairedJoiner } from '../../network/identity/pairing.ts'
import type { Attempt } from './attempt.ts'
import type { NewGroup } from './bringing/groups.ts'
import type { CodePorts } from './code-ports.ts'
import { collectionsText, describeJoin, mismatchWarning } from './collection-names.ts'
import { hasLocalNotes } from './join-messages.ts'
import type { PairingMember } from './pairing-member.ts'
import { claimOf } from './relinking.ts'

export interface JoinerInfoPorts extends Pick<CodePorts, 'side' | 'listener' | 'member'> {
  hasNotes(): boolean
}

/** What this device needs to join the group of the member whose code was typed here. */
export interface JoinByCode {
  readonly paired: PairedJoiner
  /** The key used for pairing. It becomes this device's key as a member. */
  readonly credential: Credential
  /** The user has agreed to bring this device's notes into the group. */
  readonly bring: boolean
  /** This device may be made to wait for a majority. */
  readonly queue: boolean
  readonly checkCollections?: boolean
  readonly checkLeaving?: boolean
  readonly attempt: Attempt
}

/** The id and the key that this device would have as a member. */
interface Candidacy {
  readonly id: DeviceId
  readonly pin: string
  readonly mayQueue: boolean
}

/** Whether the device may join any group without leaving its own first: it is alone or removed, or has no leader that could remove it. */
export function mayJoinAny({ roster, self }: PairingMember): boolean {
  const { isRemoved, leaderId } = self
  return isRemoved || leaderId === null || roster.members().every(({ isSelf }) => isSelf)
}

/** A device that is still in a group does not offer to wait for another: its own may get a majority again meanwhile. */
export function describeJoiner(
  ports: JoinerInfoPorts,
  { id, pin, mayQueue }: Candidacy,
): JoinerInfo {
  const { side, listener } = ports
  const member = ports.member()
  const notes = { hasNotes: ports.hasNotes(), reads: commandVersion }
  const info = { id, ...side(), addresses: listener.advertised, pin, ...notes }
  const { selfId, identity, roster, self } = member
  const { isRemoved, isFenced } = self
  const claim = claimOf(member)
  const others = roster.memberIds().filter((each) => each !== selfId)
  if (others.length === 0 || isRemoved || isFenced) return mayQueue ? { ...info, mayQueue } : info
  const leader = mayJoinAny(member) ? {} : { hasLeader: true as const }
  const present = { clusterId: identity.clusterId, id: selfId, others, ...leader }
  return { ...info, present, ...(claim && { member: claim }) }
}

/**
 * True if this device and the host already list each other as members. Rejoining under a new id would lose this device's vote,
 * and a group of two could never commit again. A clone that never connected to the host counts as a different device.
 */
export function isMemberOf(
  member: PairingMember,
  { members }: Invitation,
  hostId: DeviceId,
): boolean {
  const { selfId, roster, self } = member
  const { isRemoved, isFenced } = self
  const isOurs = hostId !== selfId && roster.memberIds().includes(hostId)
  if (!isOurs || isRemoved || isFenced) return false
  return members.some(({ id, removedAt }) => id === selfId && removedAt === null)
}

/** What the user must agree to before this device asks to join; null if nothing. */
export function questionBeforeJoining(
  { paired: { joiner: host }, bring, checkCollections, checkLeaving }: JoinByCode,
  joiner: JoinerInfo,
  leaving: Message | null,
): ApiError | null {
  const mismatch = checkCollections ? mismatchWarning(joiner, host) : null
  if (mismatch !== null) return userError('to-confirm', mismatch)
  const collections = collectionsText({ joiner, host })
  if (checkLeaving && leaving !== null)
    return { ...userError('to-confirm', leaving), ...textField('leaving', leaving), ...collections }
  if (bring || !joiner.hasNotes) return null
  const text = sentences(hasLocalNotes, describeJoin({ joiner, host }), leaving)
  return { ...userError('newcomer-has-notes', text), ...collections }
}

/** Warns the user that joining means leaving the current group. */
export function leaveWarning(member: PairingMember): Message | null {
  const others = member.roster.members().filter(({ isSelf }) => !isSelf)
  if (member.self.isRemoved || others.length === 0) return null
  if (!mayJoinAny(member)) {
    return message(
      'joining.will-follow',
      'Enter this code in the group that you have recovered from this one. This device then leaves its group with {names}, and brings its notes along. To join any other group, leave this one first.',
      { names: nameList(others) },
    )
  }
  return message(
    'joining.will-leave',
    'On a device of this group, this code only reconnects the two. If you enter it in another group, this device leaves its group with {names} and brings its notes to the new one.',
    { names: nameList(others) },
  )
}

export function otherNames({ roster }: PairingMember): Text {
  return nameList(roster.members().filter(({ isSelf }) => !isSelf))
}

/** Whether the membership has a note with a title or text. Empty notes do not count, and neither do canvases and view specs. */
export function hasNotes({ machine, documents }: Pick<NewGroup, 'machine' | 'documents'>): boolean {
  const isWritten = (document: Document): boolean => {
    const shown = shownNoteOf(document)
    if (shown === null || shown.purged || dataKindOf(shown.fields) !== null) return false
    return shown.title !== null || shown.text !== ''
  }
  for (const { id, title, body, fields } of machine.state.notes.values()) {
    if (dataKindOf(fields) !== null) continue
    const document = documents.get(id)
    const isCommitted = document === undefined && (title !== null || body.length > 0)
    if (isCommitted || (document !== undefined && isWritten(document))) return true
  }
  return [...documents.pendingCreations()].some(isWritten)
}
