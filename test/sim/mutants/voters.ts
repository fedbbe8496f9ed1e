import type { Mutant } from './mutant.ts'

const roles = 'src-main/core/cluster/roles.ts'
const hours = 'src-main/core/cluster/uptime.ts'
const changes = 'src-main/core/cluster/leader-steps.ts'
const stories = ['test/sim/scenarios/voters.test.ts']
const household = ['test/sim/scenarios/third-vote.test.ts']

/** Bugs in choosing and swapping voters. */
export const votersMutants: readonly Mutant[] = [
  {
    name: 'who gives its place away does so before anybody takes it',
    file: changes,
    from: "    if (kind === 'exchange') return this.exchange({ id, next: change.by, by })\n",
    to: '',
    tests: stories,
  },
  {
    name: 'who was away for a day is removed from the group',
    file: changes,
    from: "return this.#replaceVoter(how, 'ConfChangeAddLearnerNode', () => !this.votes(how.id))",
    to: "return this.#replaceVoter(how, 'ConfChangeRemoveNode', () => !this.votes(how.id))",
    tests: stories,
  },
  {
    name: 'places are exchanged one after the other, without a day in between',
    file: hours,
    from: 'return this.#now() - this.#counted.since > dayHours',
    to: 'return this.#now() > dayHours',
    tests: stories,
  },
  {
    name: 'a voter loses its place as soon as it is away',
    file: roles,
    from: '!active && away >= dayHours',
    to: '!active',
    tests: stories,
  },
  {
    name: 'nobody hears from the others how much they are on',
    file: 'src-main/app/membership/network-events.ts',
    from: 'if (table.hours !== undefined) return member.files.hours.recordReported(from, table.hours)',
    to: 'if (table.hours !== undefined) return',
    tests: stories,
  },
  {
    name: 'a place is exchanged while too few of the old voters are awake',
    file: roles,
    from: '  if (staying.filter((voter) => voter.active).length < majority(voters.length)) return null\n',
    to: '',
    tests: ['test/core/cluster/roles.test.ts'],
  },
  {
    name: 'a weekend in which all slept counts as one that a voter missed',
    file: hours,
    from: 'return noticed < noticedHoursMin ? 0 : (this.silence(id) ?? 0)',
    to: 'return noticed < 0 ? 0 : (this.silence(id) ?? 0)',
    tests: ['test/core/cluster/uptime.test.ts'],
  },
  {
    name: 'a leader that was off does not learn who has been away',
    file: 'src-main/core/cluster/absence-reports.ts',
    from: 'ports.hours.recordAbsences(from, absences)',
    to: 'void [from, absences]',
    tests: stories,
  },
  {
    name: 'an offline learner is promoted without its report',
    file: roles,
    from: '  if (learner.reportedIndex === null || learner.reportedIndex < group.membersChangedAt) return false\n',
    to: '',
    world: 'traveling',
  },
  {
    name: 'a learner is promoted by a report from before the last change of members',
    file: roles,
    from: ' || learner.reportedIndex < group.membersChangedAt',
    to: '',
    tests: household,
  },
  {
    name: 'a device goes on with a log that has forked from its own',
    file: 'src-main/core/cluster/forks/log-comparison.ts',
    from: '      const isForked =\n',
    to: '      const isForked = false\n      const isIgnored =\n',
    tests: household,
  },
  {
    name: 'one voter too many votes for ever',
    file: roles,
    from: '  if (voters.length > targetCount)\n    return isKnownWhoIsOn(group, voters) ? demotion(group, voters) : null\n',
    to: '  if (voters.length > targetCount + 1) return isKnownWhoIsOn(group, voters) ? demotion(group, voters) : null\n',
  },
  {
    name: 'a snapshot forgets how many are to vote',
    file: 'src-main/logic/replicated/record-fields.ts',
    from: 'return { ...known, voterLimit: { maxVoters: wish.most, index: wish.index } }',
    to: 'return known',
    tests: ['test/logic/replicated/snapshot-codec.test.ts'],
  },
]
