import type { Voting } from '../../src-shared/ipc/contract.ts'
import type { VotersMost } from '../../src-shared/members/member.ts'
import type { HoursOn } from '../net/network.ts'
import { dayHours } from './roles.ts'
import { type MemberView, majority, nameList } from './status-sentence.ts'
import { isAlwaysOn } from './uptime.ts'

type Voter = Pick<MemberView, 'name' | 'role'> & {
  /** Null: no uptime reported yet. */
  readonly hours: HoursOn | null
}

/** Tells the user which devices vote and why. */
export function votingOf(members: readonly Voter[], wished: VotersMost | null): Voting {
  return { most: wished ?? 3, sentence: members.length <= 3 ? null : votingSentence(members) }
}

function votingSentence(members: readonly Voter[]): string {
  const voters = members.filter(({ role }) => role === 'voter')
  const copies = members.filter(({ role }) => role === 'learner')
  if (copies.length === 0) {
    return `All ${voters.length} vote, so ${majority(voters.length)} of them must be awake.`
  }
  const always = voters.filter(({ hours }) => hours !== null && isAlwaysOn(hours))
  const others = voters.filter((voter) => !always.includes(voter))
  const most = Math.max(dayHours, ...copies.map(hoursOf))
  const areOnMost = others.every((voter) => hoursOf(voter) >= most)
  const because = areOnMost ? ` because ${they(others)} on most` : ''
  if (always.length === 0) return `${nameList(others)} ${vote(others)}${because}.`
  const first = `${nameList(always)} ${vote(always)} because ${they(always)} always on`
  if (others.length === 0) return `${first}.`
  return `${first}, and ${nameList(others)}${because === '' ? ` ${vote(others)} too` : because}.`
}

function hoursOf({ hours }: Voter): number {
  return hours?.on ?? 0
}

function vote(members: readonly unknown[]): string {
  return members.length === 1 ? 'votes' : 'vote'
}

function they(members: readonly unknown[]): string {
  return members.length === 1 ? 'it is' : 'they are'
}
