import type { Mutant } from './mutant.ts'

const layout = 'src-main/core/data-dir/layout.ts'
const memberships = 'src-main/app/membership/current-membership.ts'
const tests = ['test/sim/joining.test.ts']

/** Bugs in pairing, and in recovering from a failed pairing. */
export const joiningMutants: readonly Mutant[] = [
  {
    name: 'an exchange of memberships that a crash cut short is not finished',
    file: layout,
    from: 'await exchange(disk, intent.value).catch(',
    to: 'await Promise.resolve().catch(',
    tests,
  },
  {
    name: 'memberships are exchanged before the intention is on disk',
    file: layout,
    from: '  await withRoom(disk, () => writeJsonFile(disk, intentFile, intent))\n  await exchange',
    to: '  await exchange',
    tests: ['test/core/data-dir/layout.test.ts'],
  },
  {
    name: 'an exchange that is done again moves the new files aside',
    file: layout,
    from: 'const erased = await dirsIn(disk, old, erasedDirs)',
    to: 'const erased: string[] = []',
    tests,
  },
  {
    name: 'a power cut takes the invitation of whoever is joining',
    file: memberships,
    from: "    await syncDirOrFail(disk, '') // or a power cut takes the directory, with all that is durable in it\n",
    to: '',
    tests,
  },
  {
    name: 'Recover leaves out what was never sent',
    file: 'src-main/app/membership/start-over.ts',
    from: '      await bringPending(from, founding)\n',
    to: '',
    tests,
  },
  {
    name: 'what only the lost leader knew to be agreed is left behind',
    file: 'src-main/features/pairing/bringing/last-state.ts',
    from: '(!isToLogEnd || replica.logAfter(',
    to: '(isToLogEnd || replica.logAfter(',
    tests,
  },
  {
    name: 'the notes of a newcomer stay behind',
    file: 'src-main/app/membership/join.ts',
    from: 'bringNotes(before, joining, ancestors)',
    to: '{ numbered: [], revived: [] }',
    tests,
  },
  {
    name: 'what a copy of a directory agreed with itself counts as known to the group',
    file: 'src-main/features/pairing/bringing/gather.ts',
    from: 'if (touchedAt(mine) > split.index) return false',
    to: 'if (!split.isRelated) return false',
    tests,
  },
  {
    name: 'a second recovery forgets the first',
    file: 'src-main/core/data-dir/founding.ts',
    from: ', ...ancestors], at)',
    to: '], at)',
    tests: ['test/core/data-dir/ancestors.test.ts'],
  },
  {
    name: 'a start does not fill in the ancestors from old/',
    file: 'src-main/core/data-dir/former-groups.ts',
    from: 'archived.get(clusterId) ?? []',
    to: '[]',
    tests: ['test/core/data-dir/ancestors.test.ts'],
  },
  {
    name: 'a returning device brings a purged note that it has not edited',
    file: 'src-main/features/pairing/bringing/deletions.ts',
    from: "if (writes.some(isUnseen)) return 'edited'",
    to: "if (side.note.index > split.index) return 'edited'",
    world: 'returning',
  },
  {
    name: 'a member is let into its own group under a second name',
    file: 'src-main/features/pairing/joiner-info.ts',
    from: 'if (!isOurs || isRemoved || isFenced) return false',
    to: "if (hostId !== '') return false",
    tests,
  },
  {
    name: 'the port closes before a refusal is said',
    file: 'src-main/network/identity/pairing-window.ts',
    from: "    this.#reject(session, 'failed'",
    to: "    this.#become({ kind: 'failed', reason: joined.error })\n    this.#reject(session, 'failed'",
    tests,
  },
  {
    name: 'a copy believes for ever in a leader that is gone',
    file: 'src-main/app/membership/ticks.ts',
    from: '    if (!isLeader() && replication.isSilent(silenceTicks)) replica.forgetLeader()\n',
    to: '',
    tests,
  },
  {
    name: 'a newcomer votes before it has taken over',
    file: 'src-main/core/cluster/roles.ts',
    from: "  if (learner.joined !== 'complete') return false\n",
    to: '',
    world: 'joining',
  },
  {
    name: '[E38] the edits in overwritten entries are not kept',
    file: 'src-main/core/notes/overwritten/overwritten-edits.ts',
    from: 'if (edits.length > 0) await this.#file.add(edits)',
    to: '',
    world: 'traveling',
  },
  {
    name: 'nobody speaks for a queued newcomer',
    file: 'src-main/features/pairing/queue/next-step.ts',
    from: "if (isMember) return { kind: 'announce' }",
    to: 'if (isMember) return null',
    world: 'traveling',
  },
  {
    name: 'a queued newcomer that canceled after the commit stays in the group',
    file: 'src-main/features/pairing/queue/next-step.ts',
    from: "    if (isMember && isHost) return { kind: 'remove' }\n",
    to: '',
    world: 'traveling',
  },
  {
    name: 'two devices add each other at once',
    file: 'src-main/features/pairing/joiner.ts',
    from: 'if (!isAdding()) return this.#busyBlocker()',
    to: "if (name() !== '') return this.#busyBlocker()",
    also: [
      {
        file: 'src-main/features/pairing/pairing-api.ts',
        from: "if (this.#joiner.state.state === 'joining' || hasResponded)",
        to: 'if (false)',
      },
    ],
    world: 'joining',
  },
  {
    name: 'an owner that was paused goes on beside its successor',
    file: 'src-main/storage/host/ownership.ts',
    from: 'const isHeld = record === null ? seenAt - readAt < signMsMax : isOurs(record)',
    to: 'const isHeld = true',
    tests: ['test/storage/host/ownership.test.ts'],
  },
]
