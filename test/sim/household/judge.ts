/** What must be true of a household. It reads screens and disks, and knows none of the rules by which devices get there. */
import type { MemberStatus } from '../../../src-shared/ipc/status.ts'
import { type Change, type Changes, nameOf, sentencesIn } from './changes.ts'
import type { Computer } from './computer.ts'
import { describe, type Household } from './household.ts'

type Complaint = readonly [rule: string, what: string]

export class Judge {
  readonly #household: Household
  readonly #changes: Changes

  constructor(household: Household, changes: Changes) {
    this.#household = household
    this.#changes = changes
  }

  /** What still has to happen before the meeting may end. */
  async complaint(): Promise<Complaint | null> {
    const household = this.#household
    const members = household.present.filter((each) => household.isMember(each))
    const complaint = this.#groupComplaint(members)
    if (complaint !== null) return complaint
    for (const computer of household.present) {
      await household.world.readNotes(computer)
      this.#changes.onSeen(computer)
    }
    return this.#changeComplaint(members)
  }

  #groupComplaint(members: readonly Computer[]): Complaint | null {
    const household = this.#household
    const about = (rule: string): Complaint => [rule, describe(household.present)]
    if (members.some(({ status }) => status?.trouble !== null)) return about('trouble passes')
    if (household.unlinked.length > 0) return about('an address that was typed or named is dialed')
    if (new Set(members.map(({ status }) => status?.cluster.appliedIndex)).size > 1)
      return about('members that meet become level')
    if (!household.areMajority(members)) return null
    // A joiner that has canceled may be unable to tell its host.
    const isAwaited = (id: string) => household.computers.some(({ awaited }) => awaited?.id === id)
    const isIdle = ({ status }: Computer) =>
      status?.cluster.leaderId !== null &&
      status?.outbox.pending === 0 &&
      !status.queuedAdditions?.some(({ id, state }) => state === 'waiting' && isAwaited(id))
    return members.every(isIdle) ? null : about('nothing is pending where a majority meets')
  }

  #changeComplaint(members: readonly Computer[]): Complaint | null {
    const changes = this.#changes
    for (const change of changes.all.filter(({ isOwed }) => isOwed)) {
      const lacking = members.filter((each) => !changes.hasArrived(change, each))
      const isHere =
        change.kind === 'sentence'
          ? lacking.length < members.length
          : members.includes(change.author) && !change.isForgotten
      if (lacking.length === 0 || !isHere || this.#isSaidToWait(change, members)) continue
      const what = `${lacking[0].name} lacks ${nameOf(change)}. ${describe(members)}`
      return ['a change arrives, or its device says what it waits for', what]
    }
    return null
  }

  /** Texts need no majority. Of the rest, the author and all that meet it say so, and name the voters that are missing. */
  #isSaidToWait({ kind, author }: Change, members: readonly Computer[]): boolean {
    if (kind === 'sentence' || this.#household.areMajority(members)) return false
    const isAbsentVoter = ({ id, role }: MemberStatus) =>
      role === 'voter' && !members.some((each) => each.id === id)
    const absent = author.members.filter(isAbsentVoter)
    return members.every(({ status }) => {
      const waiting = status?.waitingChanges?.find(({ id }) => id === author.id)
      return waiting !== undefined && absent.every(({ name }) => waiting.detail.includes(name))
    })
  }

  /** Of a computer that has just been looked at. */
  checkScreen(computer: Computer): void {
    const { world } = this.#household
    const { name, notes, status } = computer
    const sentences = sentencesIn(notes.map(({ body }) => body))
    const doubled = sentences.find((text, at) => sentences.indexOf(text) !== at)
    if (doubled !== undefined) world.fail('nothing is doubled', `${name} has "${doubled}" twice`)
    if (status?.trouble?.includes('restart Quire'))
      world.fail('no device halts', describe([computer]))
    const wasAdded = world.machines.some((each) =>
      each.status?.members.some((member) => member.name === name && each !== computer),
    )
    if (wasAdded || computer.ids.size > 1) return
    const own = this.#changes.all.filter(({ author }) => author === computer)
    this.checkGotNothing(computer, new Set(own.map((change) => 'text' in change && change.text)))
  }

  /** `allowed`: the sentences that it may have. */
  checkGotNothing(computer: Computer, allowed: ReadonlySet<unknown>): void {
    const leaked = sentencesOn(computer).find((text) => !allowed.has(text))
    if (leaked === undefined) return
    const rule = 'no stranger or removed device gets a note from one that knows'
    this.#household.world.fail(rule, `${computer.name} has "${leaked}"`)
  }

  /** All computers have met a majority since the last change. */
  checkAllArrived(): void {
    const { world, computers } = this.#household
    for (const change of this.#changes.all.filter(({ isOwed }) => isOwed)) {
      const lacking = computers.find((each) => !this.#changes.hasArrived(change, each))
      if (lacking) world.fail('nothing is lost', `${lacking.name} lacks ${nameOf(change)}`)
    }
    const screenOf = ({ notes }: Computer) =>
      notes.map(({ id, body, notebook, isTrashed }) => `${[id, body, notebook, isTrashed]}`).sort()
    if (new Set(computers.map((each) => screenOf(each).join())).size > 1)
      world.fail('all devices end with the same notes', describe(computers))
  }
}

/** In any file, or on the screen. */
export function sentencesOn({ disk, notes }: Computer): string[] {
  const files = [...disk.files().values()].map((bytes) => bytes.toString('latin1'))
  return sentencesIn([...files, ...notes.map(({ body }) => body)])
}
