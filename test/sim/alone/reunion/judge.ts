/** What may become of a note that two devices wrote in. It knows `merge`, and nothing of how versions travel. */
import { wholeMergesLengthMax } from '../../../../src-main/logic/edits/merge-versions.ts'
import type { Review } from '../../../../src-shared/ipc/history.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { locateItems } from '../../../../src-shared/merging/data-notes/located-items.ts'
import { merge } from '../../../../src-shared/merging/merge.ts'
import { areShown, type Conflict, wordingsOf } from '../../../support/shown-conflicts.ts'
import type { Role } from './plan.ts'

export interface Written {
  readonly text: string
  /** Its author's clock before the edit, and when it was saved. */
  readonly from: string
  readonly to: string
  /** It was written in the moment of the cut, when its author still took a majority for granted. Raft may commit it by itself. */
  readonly mayBeProposed?: boolean
}

export interface Side {
  readonly author: Role
  readonly versions: readonly Written[]
  /** Its author had a majority, so each version was the group's text for a while. */
  readonly wasCommitted?: boolean
}

export interface SharedNote {
  readonly id: string
  readonly kind: 'canvas' | null
  readonly base: string
  readonly sides: readonly [Side, Side]
  /** Those of the merge that led to a side's versions. */
  readonly earlierConflicts?: readonly Conflict[]
}

interface Result {
  readonly text: string
  readonly conflicts: readonly Conflict[]
}

const quotedLengthMax = 700

export const quote = (text: string) => JSON.stringify(text.slice(0, quotedLengthMax))
const sortedLines = (text: string) => text.split('\n').sort().join('\n')
const sortedFilledLines = (text: string) => sortedLines(text).replace(/^\n+/, '')

const describe = (conflicts: readonly Conflict[]) =>
  conflicts.map((each) => each.map(quote).join(' or '))

/** One judge for each way in which the note may go. The first is for one merge of the last texts. */
export function judgesOf(note: SharedNote): Judge[] {
  const judge = new Judge(note)
  const hasProposed = ({ versions, wasCommitted }: Side) =>
    versions[0]?.mayBeProposed && !wasCommitted
  return [judge, ...note.sides.filter(hasProposed).map((side) => judge.afterFirstVersionOf(side))]
}

export class Judge {
  readonly note: SharedNote
  /** Either device may commit first. */
  readonly #merges: readonly Result[]

  constructor(note: SharedNote) {
    this.note = note
    const [one, other] = note.sides.map((side) => this.#lastOf(side))
    this.#merges = [this.#merge(one, other), this.#merge(other, one)]
  }

  get hasConflict(): boolean {
    return this.#merges[0].conflicts.length > 0
  }

  /** The base and the two last texts, for a report. */
  get inputs(): string {
    const lasts = this.note.sides.map((side) => `${side.author} ${quote(this.#lastOf(side))}`)
    return [`base ${quote(this.note.base)}`, ...lasts].join('\n    ')
  }

  /** That version was committed by itself, and the other side has merged with it. So it is the base of a second merge. */
  afterFirstVersionOf(side: Side): Judge {
    const [{ text: first }, ...later] = side.versions
    const other = this.note.sides.find((each) => each !== side)
    const merged = other.versions.map((each) => ({
      ...each,
      text: this.#merge(first, each.text).text,
    }))
    return new Judge({
      ...this.note,
      base: first,
      sides: [
        { ...side, versions: later },
        { ...other, versions: merged },
      ],
      earlierConflicts: this.#merge(first, this.#lastOf(other)).conflicts,
    })
  }

  /**
   * A device has each last text whole or not at all, and an author has its own. Another may lag behind its group. `hasRestarted`: some
   * device has, and may have forgotten how far the log is committed. Whoever learns from it then lags too, and shows a waiting last text
   * on top of that: its own, or the one that it carries. An author whose later versions wait again shows those too.
   */
  mayShow(role: Role, text: string, hasRestarted = false): boolean {
    const { base, sides, kind } = this.note
    const own = sides.find(({ author }) => author === role)
    const committed = sides.flatMap((side) =>
      side.wasCommitted ? side.versions.map((each) => each.text) : [],
    )
    const unmerged = own
      ? [this.#lastOf(own)]
      : [base, ...committed, ...sides.map((side) => this.#lastOf(side))]
    if (unmerged.includes(text) || this.#merges.some((each) => each.text === text)) return true
    const waiting = sides.find(({ wasCommitted }) => !wasCommitted)
    if (waiting === undefined || !hasRestarted) return false
    return committed.some((each) => {
      const lagging = this.#merge(each, this.#lastOf(waiting)).text
      if (!own?.wasCommitted) return lagging === text
      const last = this.#lastOf(own)
      return [merge(each, lagging, last, kind), merge(each, last, lagging, kind)].some(
        (merged) => merged.text === text,
      )
    })
  }

  /** Null: the note has ended as it must. */
  faultInResult(text: string, reviews: readonly Review[], lost: ReadonlySet<Role>): string | null {
    const kept = this.note.sides.filter(({ author }) => !lost.has(author))
    const earlier = this.note.earlierConflicts ?? []
    const alone = kept.length === 1 ? [{ text: this.#lastOf(kept[0]), conflicts: earlier }] : []
    const results = [...this.#merges, ...alone].filter((each) => each.text === text)
    if (results.length === 0)
      return `wrong text: ${quote(text)}\n    instead of ${quote(this.#merges[0].text)}`
    const conflicts = reviews.flatMap((review) => this.#conflictsIn(review, text))
    if (results.some((each) => areShown(each.conflicts, conflicts))) return null
    return `wrong conflicts: [${describe(conflicts)}]\n    instead of [${describe(results[0].conflicts)}]`
  }

  /**
   * Null: History has each version with its time, as it was written or merged with the other side's last text. Only one that adds nothing
   * to that text may be left out. Beside a huge version, each may be merged step by step instead, with blank lines anywhere.
   */
  faultInHistory(history: readonly { at: string; text: string }[], lost: ReadonlySet<Role>) {
    const { base, sides, kind } = this.note
    for (const [side, { author, versions }] of sides.entries()) {
      if (lost.has(author)) continue
      const theirs = this.#lastOf(sides[1 - side])
      const merged = (text: string) => sortedLines(merge(base, theirs, text, kind).text)
      const isHuge = versions.some(({ text }) => text.length > wholeMergesLengthMax)
      const steps = isHuge ? this.#mergeStepByStep(theirs, versions).map(sortedFilledLines) : []
      for (const [at, { text, from, to }] of versions.entries()) {
        const listed = history.filter((each) => from <= each.at && each.at <= to)
        if (listed.some((each) => each.text === text)) continue
        const merges = [merged(text), sortedLines(merge(base, text, theirs, kind).text)]
        if (listed.some((each) => merges.includes(sortedLines(each.text)))) continue
        if (merges[0] === merged(versions[at - 1]?.text ?? base)) continue
        const accepted = [steps[at], ...listed.map((each) => sortedFilledLines(each.text))]
        if (isHuge && accepted.includes(steps[at + 1])) continue
        const found = listed.map((each) => quote(each.text))
        const fault = found.length === 0 ? 'lost version' : 'changed version'
        return `${fault}: the ${author}'s of ${from}, ${quote(text)}\n    History has [${found}]`
      }
    }
    return null
  }

  /** `theirs`, and then each version's change merged into the text before it. */
  #mergeStepByStep(theirs: string, versions: readonly Written[]): string[] {
    const { base, kind } = this.note
    const steps = [theirs]
    for (const [at, { text }] of versions.entries())
      steps.push(merge(versions[at - 1]?.text ?? base, steps[at], text, kind).text)
    return steps
  }

  #lastOf({ versions }: Side): string {
    return versions.at(-1)?.text ?? this.note.base
  }

  #merge(theirs: string, mine: string): Result {
    const { base, kind, earlierConflicts = [] } = this.note
    const { text, conflicts } = merge(base, theirs, mine, kind)
    const named = conflicts.map((each) =>
      kind === 'canvas'
        ? [cardAt(text, each.merged)]
        : wordingsOf(each, [base, theirs, mine], text),
    )
    return { text, conflicts: [...earlierConflicts, ...named] }
  }

  #conflictsIn(review: Review, text: string): Conflict[] {
    if (review.kind !== 'text' || !review.places?.length) return [['a review without places']]
    return review.places.map((place) =>
      this.note.kind === 'canvas' ? [cardAt(text, place)] : [place.theirs, place.mine],
    )
  }
}

function cardAt(text: string, span: Span): string {
  const found = [...locateItems(text).values()].find(
    ({ from, to }) => from < span.to && span.from < to,
  )
  return found?.item.id ?? 'no card'
}
