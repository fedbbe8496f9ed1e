import type { Mutant } from './mutant.ts'

const guests = 'src-main/features/guests'
const guest = 'src-main/app/guest'
const world = 'guests'
const hostTests = ['test/sim/guests/host.test.ts']
const guestTests = ['test/sim/guests/guest.test.ts']

/** Guests and their host. */
export const guestsMutants: readonly Mutant[] = [
  {
    name: '[V11] a guest is named as a carrier of a note',
    file: 'src-main/core/notes/carrying/carrier-rules.ts',
    from: 'return pending.carried.holders.filter((id) => members.includes(id))',
    to: 'return [...pending.carried.holders]',
    world,
  },
  {
    name: '[V11] a guest takes no snapshot, because none names it',
    file: 'src-main/consensus/raft/receive.ts',
    from: 'settings.isObserver || isMemberOf(confState, id)',
    to: 'isMemberOf(confState, id)',
    world,
  },
  {
    name: '[V12] a move repeats the edits that the host has brought along',
    file: `${guests}/bringing.ts`,
    from: 'brought[document.noteId] ?? 0',
    to: '0',
    tests: guestTests,
  },
  {
    name: '[V12] a guest moves before its host has committed what it brought along',
    file: `${guest}/move.ts`,
    from: 'this.member.machine.index < target.index',
    to: 'false',
    world,
  },
  {
    name: '[V13] a sealed edit counts as saved on the host',
    file: `${guests}/badge.ts`,
    from: 'carriersOf(pending, [hostId]).length === 0',
    to: 'pending.carried === undefined',
    world,
  },
  {
    name: '[V13] a badge ignores the bytes of attachments',
    file: `${guests}/badge.ts`,
    from: 'attachments.whereabouts.isUnconfirmedBy(hostId, file)',
    to: 'false',
    world,
  },
  {
    name: '[V14] a host answers a guest whatever it answers a member',
    file: `${guests}/guest-host.ts`,
    from: 'if (!isListed) return fail(notAllowed)',
    to: '',
    world,
  },
  {
    name: '[V14] revoking leaves the socket open',
    file: `${guests}/guest-host.ts`,
    from: '    this.#connections.get(id)?.channel.close()\n    await saving',
    to: '    await saving',
    tests: hostTests,
  },
  {
    name: '[V14] a guest may bring the parcels of any author',
    file: `${guests}/guest-host.ts`,
    from: '(!record.isRevoked && author === from)',
    to: '!record.isRevoked',
    tests: hostTests,
  },
  {
    name: '[V16] a guest starts without its log',
    file: `${guest}/guest-storage.ts`,
    from: '(await ports.disk.names(wal)).length === 0',
    to: 'false',
    tests: guestTests,
  },
  {
    name: '[V17] a move leaves the unsent edits behind',
    file: `${guest}/move.ts`,
    from: 'await bringUnsent(before, member, brought)',
    to: 'void brought',
    world,
  },
  {
    name: '[V17] a guest switches to the new group before its edits are there',
    file: `${guest}/guest.ts`,
    from: 'const stored = await next.takeFrom(',
    to: 'await writeGuest(this.#ports.disk, next.stored)\n      const stored = await next.takeFrom(',
    tests: guestTests,
  },
  {
    name: '[V20] a host that was put back notices no fork',
    file: `${guests}/served-copies.ts`,
    from: "if (comparison === 'same') return",
    to: 'if (comparison) return',
    world,
  },
  {
    name: '[V21] after a fork a guest brings only its pending edits',
    file: `${guests}/fork/lost-parcels.ts`,
    from: 'mine === null ? none',
    to: 'true ? none',
    world,
  },
  {
    name: '[E50] a guest takes the start of a bundle for shared, although its host lacks the end',
    file: 'src-main/core/notes/diverged/shared-index.ts',
    from: 'if (by === index ||',
    to: 'if (by >= index ||',
    tests: ['test/features/guests/half-bundles.test.ts'],
  },
  {
    name: '[V22] a guest calls synced what its host has lost',
    file: `${guests}/badge.ts`,
    from: 'if (shared !== null) {',
    to: 'if (false) {',
    world,
  },
  {
    name: 'a guest that is greeted in vain never greets again',
    file: `${guest}/guest.ts`,
    from: 'clock.every(greetAgainMs, () => this.#approach())',
    to: 'clock.every(greetAgainMs, () => undefined)',
    world,
  },
]
