/** The paths by which two edits reach each other. Each runs many cases at once, one note for each. */

import { textAt } from '../../../../src-main/core/notes/writes/based-edit.ts'
import { remergeData } from '../../../../src-main/features/history/data-notes/remerge-data.ts'
import { remerge } from '../../../../src-main/features/history/remerge.ts'
import { dataPlaces } from '../../../../src-main/features/history/reviews.ts'
import { loadedNote } from '../../../../src-main/logic/replicated/state.ts'
import { assert } from '../../../../src-shared/basics/assert.ts'
import { type DataKind, dataKindIn, dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import { commonEnd, commonStart } from '../../../../src-shared/merging/common-ends.ts'
import { isReadableData } from '../../../../src-shared/merging/data-notes/readable.ts'
import { merge } from '../../../../src-shared/merging/merge.ts'
import { splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { blank, now, Stage } from './stage.ts'

export interface Edits {
  readonly base: string
  readonly first: string
  readonly second: string
  readonly dataKind?: DataKind
  /** The text within the second edit. By default, half of it is typed. */
  readonly half?: string
  /** Who takes their edit back after the meeting. */
  readonly takesBack?: 'first' | 'second'
}

const idOf = (at: number) => String(at).padStart(32, 'c')

/** `a` has the lower id, so its edits come first among parcels. No device has a leader. */
async function play(cases: readonly Edits[]) {
  const { stage, a, b, home: third } = await Stage.withNote('')
  const all = [a, b, third]
  for (const [at, { base, dataKind }] of cases.entries()) {
    await third.writes.create(
      { ...blank, body: base, fields: dataKindIn({ dataKind }) },
      now,
      idOf(at),
    )
  }
  const lead = async (...devices) => {
    await stage.lead(...devices)
    for (const device of devices) device.setHasLeader(false)
  }
  await lead(...all)
  const write = async (device, textOf: (edits: Edits, shown: string) => string) => {
    for (const [at, edits] of cases.entries()) {
      const text = textOf(edits, device.textOf(idOf(at)))
      if (text !== device.textOf(idOf(at))) await stage.write(device, () => text, idOf(at))
    }
  }
  const undo = (side: Edits['takesBack']) => (edits: Edits, shown: string) =>
    edits.takesBack === side
      ? merge(edits[side], shown, edits.base, edits.dataKind ?? null).text
      : shown
  const shown = () => cases.map((_, at) => [a, b].map((device) => device.textOf(idOf(at))))
  return {
    a,
    b,
    third,
    lead,
    write,
    shown,
    meet: (...devices) => stage.meet(...devices),
    async takeBack() {
      await write(a, undo('first'))
      await write(b, undo('second'))
    },
    /** `met`: what both showed after the meeting; `parted`: after a change was taken back. */
    async outcomes(met, parted) {
      await lead(...all)
      return cases.map((_, at) => {
        const note = loadedNote(stage.log.state, idOf(at))
        const texts = [note.body, ...all.map((device) => device.textOf(note.id))]
        const kind = dataKindOf(note.fields)
        for (let rev = 1; kind !== null && rev <= note.rev; rev++)
          assert(isReadableData(kind, textAt(note, rev)), '[D8] every revision is readable')
        return { met: met[at], parted: parted[at], texts, conflicts: reviewsOf(note) }
      })
    },
  }
}

/** What the review shows. */
export function reviewsOf(note) {
  return note.conflicts.flatMap(({ base, over, rev, changes }) => {
    if (changes === null) return ['a conflict without sides']
    const [original, theirs, result] = [base, over[1], rev].map((each) =>
      each === 0 ? '' : textAt(note, each),
    )
    const kind = dataKindOf(note.fields)
    const texts = [original, theirs, splice(original, changes)] as const
    const conflicts =
      kind === null
        ? remerge(original, theirs, changes, result, []).conflicts
        : dataPlaces(remergeData(kind, 'merge', texts, result, []), result)
    if (conflicts.length === 0) return ['a record without a conflict']
    return conflicts.map(({ mine, theirs }) => ({ first: theirs, second: mine }))
  })
}

/** The text when the first half of an edit has been typed, which may be within a word. */
function halfway(base: string, edited: string): string {
  const start = commonStart(base, edited)
  const end = commonEnd(base, edited, Math.min(base.length, edited.length) - start)
  const typed = [...edited.slice(start, edited.length - end)]
  const half = typed.slice(0, typed.length / 2).join('')
  const text = base.slice(0, start) + half + base.slice(base.length - end)
  return text.isWellFormed() ? text : base
}

export const ways = {
  async 'through a majority'(cases: readonly Edits[]) {
    const { a, b, lead, write, shown, takeBack, outcomes } = await play(cases)
    await write(a, ({ first }) => first)
    await write(b, ({ second }) => second)
    await lead(a)
    await lead(a, b)
    const met = shown()
    await takeBack()
    await lead(a, b)
    return outcomes(met, shown())
  },

  async 'directly on a trip'(cases: readonly Edits[]) {
    const { a, b, meet, write, shown, takeBack, outcomes } = await play(cases)
    await write(a, ({ first }) => first)
    await write(b, ({ second }) => second)
    await meet(a, b)
    const met = shown()
    await takeBack()
    await meet(a, b)
    return outcomes(met, shown())
  },

  async 'through a third device'(cases: readonly Edits[]) {
    const { a, b, third, meet, lead, write, shown, takeBack, outcomes } = await play(cases)
    const relay = async () => {
      for (const device of [a, b, a]) await meet(device, third)
    }
    await write(a, ({ first }) => first)
    await write(b, ({ second }) => second)
    await relay()
    const met = shown()
    await takeBack()
    await relay()
    const parted = shown()
    await lead(third)
    return outcomes(met, parted)
  },

  async 'the second carried home in two halves'(cases: readonly Edits[]) {
    const { a, b, third, meet, lead, write, shown, takeBack, outcomes } = await play(cases)
    await write(b, ({ base, second, half }) => half ?? halfway(base, second))
    await meet(b, third)
    await write(b, ({ second }) => second)
    await meet(b, third)
    await write(a, ({ first }) => first)
    await lead(a)
    await meet(a, b)
    const met = shown()
    await takeBack()
    await meet(a, b)
    const parted = shown()
    await lead(third)
    return outcomes(met, parted)
  },
}
