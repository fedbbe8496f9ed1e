import type { Mutant } from './mutant.ts'

const judge = 'src-main/network/transport/hello-verdict.ts'
const copies = ['test/sim/scenarios/cloned-devices.test.ts']

/** Bugs in membership and in peer authorization. */
export const memberMutants: readonly Mutant[] = [
  {
    name: 'a second process with one start count is welcome',
    file: judge,
    from: '(hello.boot === before.boot && hello.session !== before.session)',
    to: 'false',
    tests: copies,
  },
  {
    name: 'a device that lost what it had acknowledged is welcome',
    file: judge,
    from: 'lastIndex !== null && lastIndex < before.acknowledged',
    to: 'false',
    tests: copies,
  },
  {
    name: 'the removal of a copied id does not name its cause',
    file: 'src-main/core/cluster/group-changes.ts',
    from: 'going.isCopied ? copyRemover : from',
    to: 'from',
    tests: ['test/sim/copied.test.ts'],
  },
  {
    name: 'the host forgets the typed address',
    file: 'src-main/features/pairing/inviting.ts',
    from: 'await member.memberAddresses.keep(joiner.id, paired.value.address)',
    to: 'ok(null)',
    world: 'traveling',
  },
  {
    name: 'the joiner forgets the typed address',
    file: 'src-main/app/membership/join.ts',
    from: 'if (dialed !== null) await writeHostAddress',
    to: 'if (false) await writeHostAddress',
    world: 'traveling',
  },
  {
    name: 'a leader that has just started says who belongs to the group',
    file: 'src-main/core/cluster/group-changes.ts',
    from: '      const confirmed = await this.#confirm()\n      if (!confirmed.ok) return confirmed\n      if (!this.#steps.isMember(id)) return ok(null)\n',
    to: '      if (!this.#steps.isMember(id)) return ok(null)\n',
    tests: ['test/core/cluster/group-changes.test.ts'],
  },
  {
    name: 'a copy votes before the others know of it',
    file: 'src-main/core/cluster/roles.ts',
    from: '  if (!after.every((voter) => voter.match >= learner.addedAt)) return false\n',
    to: '',
    tests: ['test/core/cluster/roles.test.ts'],
  },
]
