/** A merge whose result is pending is redone from its inputs, wherever the catching up is interrupted. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { advance } from '../../../src-main/logic/edits/advance.ts'
import { seal } from '../../../src-main/logic/edits/parcels/carrying.ts'
import { versionPauseMs } from '../../../src-main/logic/edits/queue.ts'
import { markSent } from '../../../src-main/logic/edits/sending.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { opened } from '../../storage/outbox/examples.ts'
import { cases } from '../../support/volume.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { at, change, create, Log, one, two } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

class Laptop extends Desk {
  #time = Date.parse(at)

  override get now(): string {
    this.#time += versionPauseMs
    return new Date(this.#time).toISOString()
  }
}

/** What the laptop does after another device's change is committed. All but `nothing` first catch up with it. */
type Step = 'nothing' | 'batch' | 'restart' | 'seal'

interface Story {
  readonly base: string
  readonly mine: readonly string[]
  readonly theirs: readonly (readonly [text: string, step: Step])[]
  /** A title is the first command, so that no text is marked as sent. */
  readonly hasTitle?: boolean
}

async function catchUp({ base, mine, theirs, hasTitle }: Story): Promise<Laptop> {
  const log = new Log()
  log.apply(create({ client: two, body: base }))
  const laptop = new Laptop(log, one, Desk.open(log, one).document)
  const disk = new WatchedDisk()
  let { outbox } = await opened(disk)
  const save = () => {
    laptop.document = markSent(laptop.document)
    return outbox.put(laptop.pending, laptop.document.baseChange)
  }
  if (hasTitle) laptop.editMetadata({ kind: 'title', title: 'Plans' })
  for (const text of mine) laptop.edit(diff(laptop.text, text))
  await save()
  for (const [position, [text, step]] of theirs.entries()) {
    const { rev, body } = log.note
    log.apply(change({ client: two, seq: position + 2, base: rev, changes: diff(body, text) }))
    if (step === 'nothing' && position < theirs.length - 1) continue
    laptop.document = advance(laptop.document, log.note, [], Number.POSITIVE_INFINITY)
    if (step === 'seal') laptop.document = seal(laptop.document)
    await save()
    if (step !== 'restart') continue
    const found = await opened(disk)
    outbox = found.outbox
    laptop.restart(found.pending[0] ?? null)
  }
  return laptop
}

const base = 'Roses need water.\n\nWe meet at the harbor at six.\n'
const beach = base.replace('harbor', 'beach')

test.each<Step>(['batch', 'restart', 'seal'])(
  '[D12] a slip and its taking back leave no trace, with a %s between them',
  async (step) => {
    const theirs = [['x', step] as const, [base, 'batch'] as const]
    const laptop = await catchUp({ base, mine: [beach], theirs })
    expect(laptop.text).toBe(beach)
    expect(laptop.settle().log.note).toMatchObject({ body: beach, conflicts: [] })
  },
)

test.each([false, true])(
  '[D12] a deletion stays although a slip has made its command empty (a title comes first: %s)',
  async (hasTitle) => {
    const last = hasTitle ? 'Roses need water.\n' : 'Lilies need water.\n'
    const mine = hasTitle ? [last] : [base.replace('Roses', 'Lilies'), last]
    const theirs = [['Roses need water.\n', 'restart'] as const, [base, 'batch'] as const]
    const laptop = await catchUp({ base, mine, theirs, hasTitle })
    expect(laptop.settle().log.note).toMatchObject({ body: last, conflicts: [] })
  },
)

test('a conflict of edits that were sealed after a merge is listed once, with both sides', async () => {
  const theirs = [[base.replace('harbor', 'station'), 'seal'] as const]
  const { conflicts } = (await catchUp({ base, mine: [beach], theirs })).settle().log.note
  expect(conflicts).toMatchObject([{ base: 1, changes: diff(base, beach), over: [2, 2] }])
})

const line = fc.constantFrom(
  '- milk',
  '- eggs',
  '',
  '# Monday',
  'We meet at the station at six.',
  'We meet at the harbor at six.',
  'The roses need water, and so does the lawn.',
)
const lineEdit = fc.record({
  at: fc.nat(),
  count: fc.nat(1),
  lines: fc.array(line, { maxLength: 2 }),
})
const edits = fc.array(fc.oneof(lineEdit, lineEdit, fc.constantFrom('slip', 'undo', 'undo')), {
  minLength: 1,
  maxLength: 5,
})

function textsAfter(start: string, list): string[] {
  const texts = [start]
  for (const edit of list) {
    const rows = texts.at(-1).split('\n')
    let text = edit === 'slip' ? 'x' : (texts.at(-2) ?? start)
    if (typeof edit !== 'string')
      text = rows.toSpliced(edit.at % (rows.length + 1), edit.count, ...edit.lines).join('\n')
    if (text !== texts.at(-1)) texts.push(text)
  }
  return texts.slice(1)
}

test('[D12] catching up gives one merge of the last texts, with any batches, restarts and sealing', async () => {
  const step = fc.constantFrom<Step>('nothing', 'batch', 'restart', 'restart', 'seal')
  const story = fc.record({
    rows: fc.array(line, { minLength: 2, maxLength: 8 }),
    // A short note is always stored whole, and a long one as deltas.
    filler: fc.constantFrom('', 'A line that nobody changes. '.repeat(40)),
    own: edits,
    others: edits,
    steps: fc.array(step, { minLength: 5, maxLength: 5 }),
    hasTitle: fc.boolean(),
  })
  await fc.assert(
    fc.property(story, async ({ rows, filler, own, others, steps, hasTitle }) => {
      const base = [...rows, filler].join('\n')
      const mine = textsAfter(base, own)
      const theirs = textsAfter(base, others).map((text, at) => [text, steps[at]] as const)
      fc.pre(mine.length > 0 && theirs.length > 0)
      const laptop = await catchUp({ base, mine, theirs, hasTitle })
      const committed = laptop.log.note.body
      const whole = merge(base, committed, mine.at(-1), null)
      expect(laptop.text).toBe(whole.text)
      const { body, conflicts } = laptop.settle().log.note
      expect(body).toBe(whole.text)
      if (whole.conflicts.length === 0) expect(conflicts).toEqual([])
      else if (whole.text !== committed) expect(conflicts).toHaveLength(1)
    }),
    cases(80),
  )
})
