/** What a review shows of a merge, and how a choice changes the text. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { reviewedElsewhere } from '../../../src-main/core/notes/writes/write-requests.ts'
import { withMerges } from '../../../src-main/features/history/recorded-merges.ts'
import { withChoice } from '../../../src-main/features/history/resolve-review.ts'
import { reviewsOf } from '../../../src-main/features/history/reviews.ts'
import { advance } from '../../../src-main/logic/edits/advance.ts'
import { noOffload, type Offload } from '../../../src-main/logic/scheduling/offload.ts'
import { historyOf } from '../../../src-main/storage/history-files/note-history.ts'
import type { ConflictChoice, Review } from '../../../src-shared/ipc/history.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import type { ReviewChoice } from '../../../src-shared/notes/replicated/command.ts'
import { conflictRecordLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { Desk } from '../../logic/edits/desk.ts'
import { Log, one, two } from '../../logic/replicated/commands.ts'
import { cases } from '../../support/volume.ts'

const body = 'eggs\nmilk\nbread\nsalt\n'

/** Two devices that were apart edited two lines both, and each one alone. */
function merged(): { log: Log; mine: Desk; theirs: Desk } {
  const log = new Log()
  Desk.create(log, '1009', body).settle()
  const mine = Desk.open(log, one)
  const theirs = Desk.open(log, two)
  theirs.type('milk', ' x2').type('salt', ', coarse').type('', '# Theirs\n').settle()
  mine.type('eggs\n', 'oat ').type('salt', ' (sea)').type('bread', ' of rye')
  const last = mine.pending.commands.at(-1)?.seq ?? 0
  mine.document = advance(mine.document, log.note, [], last)
  mine.settle()
  theirs.catchUp()
  return { log, mine, theirs }
}

const historyAt = (note: Note) => withMerges(historyOf(note, []), noOffload)

async function reviewsAt(desk: Desk): Promise<readonly Review[]> {
  return reviewsOf(await historyAt(desk.log.note), desk.document)
}

async function choose(desk: Desk, id: string, as: ReviewChoice): Promise<void> {
  const history = await historyAt(desk.log.note)
  const chosen = withChoice(history, desk.document, { review: id, as }, desk.now)
  if (!chosen.ok) throw new Error(chosen.error.message)
  desk.document = chosen.value
}

async function chooseAndSettle(desk: Desk, id: string, as: ReviewChoice): Promise<void> {
  await choose(desk, id, as)
  desk.settle()
}

const text = '# Theirs\neggs\noat milk x2\nbread of rye\nsalt, coarse\nsalt (sea)\n'

test('each conflict shows both sides, the current text and its surrounding line', async () => {
  const { log, mine, theirs } = merged()
  expect(log.note.body).toBe(text)
  for (const desk of [mine, theirs]) {
    expect(await reviewsAt(desk)).toMatchObject([
      {
        kind: 'text',
        id: '3',
        deviceId: one,
        others: [two],
        places: [
          { mine: 'oat milk', theirs: 'milk x2', now: 'oat milk x2', before: '', after: '' },
          { mine: 'salt (sea)', theirs: 'salt, coarse', now: 'salt, coarse\nsalt (sea)' },
        ],
      },
    ])
  }
})

test('each conflict has its original and its range in the text with pending edits', async () => {
  const { log, mine } = merged()
  mine.type('', 'Pending. ')
  const [review] = await reviewsAt(mine)
  const places = review?.kind === 'text' ? (review.places ?? []) : []
  expect(places.map(({ original }) => original)).toEqual(['milk', 'salt'])
  expect(places.map(({ from, to }) => mine.document.text.slice(from, to))).toEqual([
    'oat milk x2',
    'salt, coarse\nsalt (sea)',
  ])
  expect(review).toMatchObject({ othersAt: log.note.recent.find(({ rev }) => rev === 2)?.at })
})

test('a conflict record is re-merged only once across edits and review requests', async () => {
  const { log, mine } = merged()
  let runs = 0
  const run: Offload['run'] = (work, ...args) => {
    runs++
    return noOffload.run(work, ...args)
  }
  const requests = ['x', 'y', 'z'].map((letter) => {
    mine.type('', letter).settle()
    return withMerges(historyOf(log.note, []), { ...noOffload, lengthMin: 0, run })
  })
  expect((await Promise.all(requests)).map(({ merges }) => merges.size)).toEqual([1, 1, 1])
  expect(runs).toBe(1)
})

test('choosing mine or theirs replaces only the conflicting text', async () => {
  const first = merged()
  await chooseAndSettle(first.mine, '3', 'mine')
  expect(first.log.note.body).toBe('# Theirs\neggs\noat milk\nbread of rye\nsalt (sea)\n')
  const second = merged()
  await chooseAndSettle(second.theirs, '3', 'theirs')
  expect(second.log.note.body).toBe('# Theirs\neggs\nmilk x2\nbread of rye\nsalt, coarse\n')
  expect(second.log.note.conflicts).toEqual([])
})

test('later local and remote edits shift the conflicts and are preserved', async () => {
  const { log, mine, theirs } = merged()
  theirs.type('# Theirs', ', indeed').settle()
  mine.catchUp().type('of rye', ', sliced')
  expect(await reviewsAt(mine)).toMatchObject([{ places: [{ now: 'oat milk x2' }, {}] }])
  await chooseAndSettle(mine, '3', 'mine')
  expect(log.note.body).toBe('# Theirs, indeed\neggs\noat milk\nbread of rye, sliced\nsalt (sea)\n')
})

test('a restore and its undo leave a conflict’s two sentences as they were', async () => {
  const log = new Log()
  const original = 'Packing\nThe bag can be very small.'
  Desk.create(log, '1009', original).settle()
  const [mine, theirs] = [one, two].map((client) => Desk.open(log, client))
  theirs.edit(diff(original, original.replace('very small', 'extremely heavy'))).settle()
  mine.edit(diff(original, original.replace('very small', 'rather tiny')))
  mine.document = advance(mine.document, log.note, [], Infinity)
  const both = mine.settle().text
  mine.edit(diff(both, original)).settle().edit(diff(original, both)).settle()
  expect(await reviewsAt(mine)).toMatchObject([
    { places: [{ now: both.slice('Packing\n'.length) }] },
  ])
  await chooseAndSettle(mine, '3', 'theirs')
  expect(log.note.body).toBe('Packing\nThe bag can be extremely heavy.')
})

test('[H10] edits that were taken back change neither a review nor what its choices give', async () => {
  const position = fc.nat(text.length)
  const typedOver = fc
    .tuple(position, position, fc.constantFrom('', 'salt', '\nmilk\n', 'x'))
    .map(([a, b, insert]) => text.slice(0, Math.min(a, b)) + insert + text.slice(Math.max(a, b)))
  const detours = fc.array(fc.oneof(typedOver, fc.constantFrom(body, '')), { maxLength: 3 })
  const heading = fc.constantFrom('', 'Shopping\n')
  const property = fc.property(detours, heading, fc.boolean(), async (texts, top, isSynced) => {
    const [direct, indirect] = [[], texts].map((between) => {
      const { mine } = merged()
      for (const next of [...between, text, top + text]) {
        if (next !== mine.text) mine.edit(diff(mine.text, next))
        if (isSynced) mine.settle()
      }
      return mine
    })
    expect(await reviewsAt(indirect)).toEqual(await reviewsAt(direct))
  })
  await fc.assert(property, cases(20))
})

test('each conflict has its own choice, and all are applied as one change', async () => {
  const { log, mine, theirs } = merged()
  const history = await historyAt(log.note)
  const chooseEach = (desk: Desk, choices: readonly ConflictChoice[]) =>
    withChoice(history, desk.document, { review: '3', as: 'done', places: choices }, desk.now)
  expect(chooseEach(mine, ['mine'])).toMatchObject({ ok: false, error: { kind: 'not-now' } })
  const chosen = chooseEach(mine, ['theirs', { text: 'sea salt, coarse' }])
  if (!chosen.ok) throw new Error(chosen.error.message)
  mine.document = chosen.value
  expect(mine.pending.commands).toHaveLength(1)
  mine.settle()
  expect(log.note.body).toBe('# Theirs\neggs\nmilk x2\nbread of rye\nsea salt, coarse\n')
  expect(theirs.catchUp().document.note?.conflicts).toEqual([])
})

test('choosing both or done leaves the text unchanged', async () => {
  for (const as of ['both', 'done'] as const) {
    const { log, theirs } = merged()
    await chooseAndSettle(theirs, '3', as)
    expect(log.note.body).toBe(text)
    expect(log.note.conflicts).toEqual([])
  }
})

test('a finished or unknown review is rejected with a message', async () => {
  const { mine, theirs } = merged()
  await chooseAndSettle(theirs, '3', 'both')
  mine.catchUp()
  for (const id of ['3', '9', 'title']) {
    const history = await historyAt(mine.log.note)
    expect(withChoice(history, mine.document, { review: id, as: 'mine' }, mine.now)).toEqual({
      ok: false,
      error: reviewedElsewhere,
    })
  }
})

test('a conflict that cannot be shown side by side can still be resolved', async () => {
  const log = new Log()
  Desk.create(log, '1009', body).settle()
  const mine = Desk.open(log, one)
  const theirs = Desk.open(log, two)
  theirs.type('milk', ' x2').settle()
  mine.type('eggs\n', 'x'.repeat(conflictRecordLengthMax))
  mine.document = advance(mine.document, log.note, [], 1)
  mine.settle()
  expect(await reviewsAt(mine)).toMatchObject([{ kind: 'text', places: null }])
  const history = await historyAt(log.note)
  expect(withChoice(history, mine.document, { review: '3', as: 'mine' }, mine.now)).toMatchObject({
    ok: false,
    error: { kind: 'not-now' },
  })
  await chooseAndSettle(mine, '3', 'done')
  expect(log.note.conflicts).toEqual([])
})

test('after resolving the first of two offline edits, the second is still a conflict with its position', async () => {
  const { log, mine, theirs } = merged()
  mine.type('eggs', ' from Ann')
  await choose(mine, '3', 'mine')
  mine.type('bread', ' and buns')
  theirs.type('eggs', ' from Bob').type('bread', ' or cake').settle()
  mine.document = advance(mine.document, log.note, [], Number.POSITIVE_INFINITY)
  mine.settle()
  theirs.catchUp()
  for (const desk of [mine, theirs]) {
    expect(await reviewsAt(desk)).toMatchObject([
      { places: [{ mine: 'eggs from Ann', theirs: 'eggs from Bob' }] },
      { places: null },
    ])
  }
  await chooseAndSettle(theirs, (await reviewsAt(theirs))[1]?.id ?? '', 'both')
  expect(log.note.conflicts).toHaveLength(1)
})

test('a conflict record that does not match its text is shown without conflicts', async () => {
  const { log, mine } = merged()
  const conflicts = log.note.conflicts.map((each) => ({ ...each, changes: [3, [0, 'x']] as const }))
  const history = await historyAt({ ...log.note, conflicts } as Note)
  expect(reviewsOf(history, mine.document)).toMatchObject([{ kind: 'text', places: null }])
})

test('a title conflict shows the losing and the winning title', async () => {
  const { log, mine, theirs } = merged()
  await chooseAndSettle(mine, '3', 'both')
  theirs.catchUp().editMetadata({ kind: 'title', title: 'Theirs' })
  mine.editMetadata({ kind: 'title', title: 'Mine' }).settle()
  theirs.settle()
  expect(await reviewsAt(mine)).toMatchObject([
    { kind: 'title', id: 'title', deviceId: two, lost: 'Mine', title: 'Theirs' },
  ])
  await chooseAndSettle(mine.catchUp(), 'title', 'theirs')
  expect(log.note).toMatchObject({ title: 'Mine', conflicts: [] })
})
