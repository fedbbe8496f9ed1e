/** Passes the events of the current membership on to the parts of the device that outlive it. */

import type { MembershipsPorts } from '../membership/current-membership.ts'
import type { Membership } from '../membership/membership.ts'
import type { DeviceParts } from './device-parts.ts'

export function membershipEvents(parts: DeviceParts): MembershipsPorts['events'] {
  return {
    notes: (ids) => {
      parts.events.notes(ids)
      parts.drafts.check()
    },
    status: () => onStatusChanged(parts),
    stepped: (event, windows) => parts.events.emit({ name: 'note', event, windows }),
    applied: (...change) => parts.events.applied(...change),
    entry: (applied, index) => {
      parts.activity.onApplied(applied, index)
      parts.assistants.onApplied(applied)
      parts.phones.logGrew()
    },
    snapshot: () => {
      parts.activity.onRestored()
      parts.assistants.sweep()
      parts.drafts.check()
      parts.phones.logGrew()
    },
    arrivedDirectly: (from, notes) => {
      // A phone's edits always come this way. With a leader, they are reported in a moment as committed.
      if (parts.hostingMember()?.self.leaderId && parts.guests.isAdmitted(from)) return
      parts.activity.recordDirectArrival(from, notes)
    },
    droppedChange: (change) => parts.activity.recordDropped(change),
    linkChanged: ({ id, mark }) =>
      parts.activity.recordNow({ kind: 'link-changed', notes: [id], linkId: mark }),
    presence: () => parts.events.presence(),
    files: () => parts.events.files(),
    erasing: async () => {
      const { drafts, assistants, mirror } = parts
      const [isSwept] = await Promise.all([
        drafts.sweep(),
        assistants.eraseDeleted(),
        mirror.eraseDeleted(),
      ])
      return isSwept
    },
    removed: (removal) =>
      parts.settings.save({ removals: [...parts.settings.current.removals, removal] }),
    replaced: (before, now, isErased) => onReplaced(parts, before, now, isErased),
    numbered: (notes) => parts.activity.record({ kind: 'kept-both', notes }),
    revived: (notes) => parts.activity.record({ kind: 'revived', notes }),
  }
}

function onStatusChanged(parts: DeviceParts): void {
  parts.events.status()
  parts.activity.check()
  parts.pairing.refresh()
  parts.pairing.queue.check()
  if (parts.memberships.current.roster.memberIds().length > 1) parts.memberships.dismissUpgrade()
  const memberName = parts.memberships.current.machine.state.members.get(parts.id)?.name
  if (memberName !== undefined && memberName !== parts.settings.current.name)
    parts.settings.save({ name: memberName })
}

export function startLinks(parts: DeviceParts, { links }: Membership): void {
  links.start((event) => parts.events.emit({ name: 'links', event }))
}

/** The device has joined a group, recovered, restored a backup or been erased, so `now` takes over from `before`. */
function onReplaced(
  parts: DeviceParts,
  before: Membership,
  now: Membership,
  isErased: boolean,
): void {
  if (isErased) {
    parts.activity.erase()
    parts.phones.erase()
    parts.drafts.erase()
    parts.assistants.erase()
  } else if (parts.memberships.isRestoring) {
    parts.activity.record({ kind: 'restored' })
    parts.events.files()
  } else parts.activity.record({ kind: now.isAlone() ? 'recovered' : 'joined' })
  parts.activity.follow(now)
  parts.assistants.sweep()
  startLinks(parts, now)
  parts.ports.log.info(`app: this device is ${now.selfId} now`)
  parts.events.emit({ name: 'device', event: { id: now.selfId } })
  parts.events.notes([...before.machine.state.notes.keys(), ...now.machine.state.notes.keys()])
  parts.events.status()
  parts.pairing.refresh()
  parts.discovery.announce()
  parts.pairing.queue.check()
}
