import { expect, test, vi } from 'vitest'
import { createNoteBadges } from '../../../src-renderer/phone/note-badges.ts'
import { contactText, unsentText } from '../../../src-renderer/phone/sync-texts.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import type { GuestBadge, PairedGuest } from '../../../src-shared/ipc/guest.ts'

const paired: PairedGuest = {
  kind: 'paired',
  hostName: 'Laptop',
  connection: 'connected',
  lastContact: null,
  isFirstSync: false,
  needsUpdate: false,
  badges: {},
}

function phoneWith(reported: PairedGuest['badges']) {
  const guest = createStore({ ...paired, badges: reported })
  const unsent = createStore(0)
  let typedIn: readonly (string | null)[] = []
  const unconfirmed = () => typedIn.map((id) => ({ id }))
  const picked = createStore<readonly string[]>([])
  const picks = { subscribe: picked.subscribe, unsavedNotes: picked.get }
  const badges = createNoteBadges({ guest, sessions: { unsent, unconfirmed }, picks })
  // What a guest's summary says of the group is ignored.
  const durability = { state: 'all', holders: 3, members: 3 } as const
  return {
    guest,
    badges,
    picked,
    label: (id: string) => badges.label(badges.durabilityOf({ id, durability })),
    typeIn: (...ids: (string | null)[]) => {
      typedIn = ids
      unsent.set(ids.length)
    },
  }
}

test.each<[GuestBadge | null, string, string]>([
  [null, 'Synced', 'Only on this phone'],
  ['on-host', 'Saved here and on Laptop', 'Only on this phone'],
  ['only-here', 'Only on this phone', 'Only on this phone'],
  ['unsaved', 'Not saved yet', 'Not saved yet'],
])(
  '[V37] a note reported as %s says “%s”, and with unconfirmed keys “%s”',
  (badge, idle, typed) => {
    const phone = phoneWith(badge === null ? {} : { a: badge })
    expect(phone.label('a')).toBe(idle)
    phone.typeIn('a')
    expect([phone.label('a'), phone.label('b')]).toEqual([typed, 'Synced'])
    phone.typeIn()
    expect(phone.label('a')).toBe(idle)
  },
)

test('each note that the host may lack counts once, a tentative note too', () => {
  const phone = phoneWith({ a: 'only-here', b: 'on-host', c: 'unsaved' })
  expect(unsentText(phone.badges.unsentCount.get())).toBe('2 notes only on this phone')
  phone.typeIn('a', 'b', null)
  expect(phone.badges.unsentCount.get()).toBe(4)
})

test('[V57] a note with a picked file on its way is not saved, and counts as unsent', () => {
  const phone = phoneWith({})
  phone.picked.set(['a', 'a'])
  expect([phone.label('a'), phone.label('b')]).toEqual(['Not saved yet', 'Synced'])
  expect(phone.badges.unsentCount.get()).toBe(1)
})

test('a key and a status are both announced, until the listener leaves', () => {
  const phone = phoneWith({})
  const listener = vi.fn()
  const unsubscribe = phone.badges.subscribe(listener)
  phone.typeIn('a')
  phone.guest.merge({ badges: { a: 'only-here' } })
  unsubscribe()
  phone.typeIn()
  expect(listener).toHaveBeenCalledTimes(2)
})

test('a revoked phone does not promise to send a note', () => {
  const { guest, badges } = phoneWith({ a: 'only-here' })
  const durability = { state: 'saved', holders: 1, members: 1 } as const
  expect(badges.sentence(durability)).toContain('It is sent when')
  guest.merge({ connection: 'revoked' })
  expect(badges.sentence(durability)).toBe(
    'The latest change is only on this phone, which Laptop no longer syncs with.',
  )
})

const now = Date.parse('2026-03-14T12:00:00Z')

test.each<[Partial<PairedGuest>, string]>([
  [{}, 'Connected to Laptop'],
  [{ isFirstSync: true }, 'Getting your notes from Laptop…'],
  [{ connection: 'offline' }, 'No contact with Laptop yet'],
  [{ connection: 'offline', lastContact: now - 300_000 }, 'Last contact with Laptop: 5 min ago'],
  [{ connection: 'revoked', lastContact: now }, 'Laptop no longer syncs with this phone'],
])('the contact of %o reads “%s”', (status, text) => {
  expect(contactText({ ...paired, ...status }, now)).toBe(text)
})
