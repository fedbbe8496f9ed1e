import { fail, ok } from '../../../src-shared/base/outcome.ts'
import type { CallError, NoteVersion, Review } from '../../../src-shared/ipc/contract.ts'
import type { FakeMain } from './fake-main.ts'

/** A version of a note's past: minutes before now, by which device, with which text. */
export interface FakeVersion {
  readonly age: number
  readonly deviceId: string
  readonly text: string
}

/** Gives every note this past, the newest last, and what merges one may review. */
export function giveHistory(
  main: FakeMain,
  history: readonly FakeVersion[],
  reviews: readonly Review[],
): void {
  const versions = history.map(({ age, deviceId }, at): NoteVersion => {
    const wall = new Date(Date.now() - age * 60_000).toISOString()
    const shrank = Math.max(
      0,
      (history[at - 1]?.text.length ?? 0) - (history[at]?.text.length ?? 0),
    )
    return { rev: at + 1, index: at + 40, term: 3, deviceId, at: wall, shrank }
  })
  let open = reviews
  const [first] = main.notes.all.values()
  if (first !== undefined) first.reviews = open.length
  let from = 1
  main.answers['notes/history'] = async ({ cursor }) => {
    const kept = versions.filter(({ rev }) => rev >= from).toReversed()
    const at = versions[from - 1]?.at ?? null
    const policy = from === 1 ? 'everything' : 'since'
    const start = Number(cursor ?? 0)
    const end = start + pageVersions
    return ok({
      versions: kept.slice(start, end),
      cursor: end < kept.length ? String(end) : null,
      isComplete: true,
      kept: { from, at, policy },
    })
  }
  main.answers['notes/forget'] = async ({ before }) => {
    from = before
    return ok(null)
  }
  main.answers['notes/version'] = async ({ rev }) => {
    const [version, text] = [versions[rev - 1], history[rev - 1]?.text]
    return version === undefined || text === undefined ? noVersion : ok({ ...version, text })
  }
  main.answers['notes/reviews'] = async () => ok(open)
  main.answers['notes/resolve'] = async ({ id, review }) => {
    open = open.filter((each) => each.id !== review)
    const note = main.notes.all.get(id)
    if (note !== undefined) {
      note.reviews = open.length
      main.notes.touched(note)
    }
    return ok(null)
  }
}

const pageVersions = 500
const noVersion = fail<CallError>({ kind: 'not-found', message: 'There is no such version.' })
