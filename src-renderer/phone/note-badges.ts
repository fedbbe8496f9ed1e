/** Where each note's last edit is, in a phone's words. */
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Durability } from '../../src-shared/ipc/contract.ts'
import type { GuestBadge, PairedGuest } from '../../src-shared/ipc/guest.ts'
import type { BadgeRules } from '../notes/badge.tsx'
import type { Readable } from '../ui/store.ts'
import type { Picks } from './picked/picks.ts'

interface Ports {
  readonly guest: Readable<PairedGuest>
  /** Of the window's sessions. A tentative note's id is null. */
  readonly sessions: {
    readonly unsent: Readable<number>
    unconfirmed(): readonly { readonly id: NoteId | null }[]
  }
  readonly picks: Pick<Picks, 'subscribe' | 'unsavedNotes'>
}

export interface NoteBadges extends BadgeRules {
  /** The notes whose last edit the host may lack. */
  readonly unsentCount: Readable<number>
}

/** These give each badge its icon and its rank. */
const durabilities: Readonly<Record<GuestBadge, Durability>> = {
  unsaved: { state: 'unsaved', holders: 0, members: 2 },
  'only-here': { state: 'saved', holders: 1, members: 2 },
  'on-host': { state: 'saved', holders: 1, members: 2, carriedBy: ['host'] },
  synced: { state: 'all', holders: 2, members: 2 },
}

function badgeFor({ state, carriedBy }: Durability): GuestBadge {
  if (state === 'saved') return carriedBy === undefined ? 'only-here' : 'on-host'
  return state === 'unsaved' ? 'unsaved' : 'synced'
}

export function createNoteBadges({ guest, sessions, picks }: Ports): NoteBadges {
  const unconfirmedIds = () => sessions.unconfirmed().map(({ id }) => id)
  /** The worker knows nothing of keys and files that are on their way to it [V37]. */
  const badgeOf = (id: NoteId): GuestBadge => {
    if (picks.unsavedNotes().includes(id)) return 'unsaved'
    const reported = guest.get().badges[id] ?? 'synced'
    return reported !== 'unsaved' && unconfirmedIds().includes(id) ? 'only-here' : reported
  }
  const countUnsent = (): number => {
    const reported = Object.entries(guest.get().badges).filter(([, badge]) => badge !== 'on-host')
    return new Set([...reported.map(([id]) => id), ...unconfirmedIds(), ...picks.unsavedNotes()])
      .size
  }
  const subscribe = (listener: () => void): (() => void) => {
    const stops = [
      guest.subscribe(listener),
      sessions.unsent.subscribe(listener),
      picks.subscribe(listener),
    ]
    return () => {
      for (const stop of stops) stop()
    }
  }
  return {
    subscribe,
    durabilityOf: ({ id }) => durabilities[badgeOf(id)],
    label: (durability) => labelOf(badgeFor(durability), guest.get()),
    sentence: (durability) => sentenceOf(badgeFor(durability), guest.get()),
    unsentCount: { get: countUnsent, subscribe },
  }
}

function labelOf(badge: GuestBadge, { hostName }: PairedGuest): string {
  switch (badge) {
    case 'unsaved':
      return t('Not saved yet')
    case 'only-here':
      return t('Only on this phone')
    case 'on-host':
      return t('Saved here and on {devices}', { devices: hostName })
    case 'synced':
      return t('Synced')
  }
}

function sentenceOf(badge: GuestBadge, { hostName: host, connection }: PairedGuest): string {
  switch (badge) {
    case 'unsaved':
      return t('The latest change couldn’t be saved on this phone. Free up some storage.')
    case 'only-here':
      return connection === 'revoked'
        ? t('The latest change is only on this phone, which {host} no longer syncs with.', { host })
        : t(
            'The latest change is only on this phone. It is sent when Quire is open and {host} is in reach.',
            { host },
          )
    case 'on-host':
      return t(
        'The latest change is saved here and on {host}, which passes it on to your other devices.',
        { host },
      )
    case 'synced':
      return t('Everything that you changed in this note is synced.')
  }
}
