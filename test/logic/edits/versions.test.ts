import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { advance, needsLongMerge, withLaterTyping } from '../../../src-main/logic/edits/advance.ts'
import { inheritPending } from '../../../src-main/logic/edits/inherit.ts'
import { mergeWorkOf, wholeMergesLengthMax } from '../../../src-main/logic/edits/merge-versions.ts'
import { versionPauseMs } from '../../../src-main/logic/edits/queue.ts'
import {
  correctedBytesMax,
  correctedLettersMax,
  correctedWordsMax,
} from '../../../src-main/logic/edits/versions.ts'
import { stepsSince } from '../../../src-main/logic/edits/window-steps.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { replacing, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { cases } from '../../support/volume.ts'
import { at, change, create, Log, one, two } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

/** A device that is alone, with a clock that the test moves. */
class Writer extends Desk {
  time = Date.parse(at)

  static on(body: string): Writer {
    const log = new Log()
    log.apply(create({ client: two, body }))
    return new Writer(log, one, Desk.open(log, one).document)
  }

  override get now(): string {
    return new Date(this.time).toISOString()
  }

  write(text: string, afterMs = 1): this {
    this.time += afterMs
    return this.edit(diff(this.text, text))
  }

  /** Types at the end of the text, key by key. `⌫` is Backspace. */
  press(keys: string): this {
    for (const key of keys) {
      const { length } = this.text
      const isBack = key === '⌫'
      this.time++
      this.edit(replacing(length, isBack ? length - 1 : length, length, isBack ? '' : key))
    }
    return this
  }

  /** The text after each pending command. */
  get versions(): string[] {
    let text = this.pending.baseText
    return this.pending.commands.flatMap((command) => {
      if (command.kind === 'note.create') text = command.body
      else if (command.kind === 'note.change') text = splice(text, command.changes)
      else return []
      return text
    })
  }

  /** The other device commits this text, and this one learns of it. */
  meet(text: string): this {
    this.commitRemote(text)
    this.document = advance(this.document, this.log.note, [], Number.POSITIVE_INFINITY)
    return this
  }

  commitRemote(text: string): void {
    const { rev: base, body, seqs } = this.log.note
    this.log.apply(change({ client: two, seq: seqs[two].seq + 1, base, changes: diff(body, text) }))
  }
}

test('[D9] a pause of `versionPauseMs` starts a version, and a shorter one does not', () => {
  const writer = Writer.on('').write('a')
  writer.write('ab', versionPauseMs - 1).write('abc', versionPauseMs)
  expect(writer.versions).toEqual(['ab', 'abc'])
})

test('[D9] a clock that was set back starts a version', () => {
  expect(Writer.on('').write('a').write('ab', -versionPauseMs).versions).toEqual(['a', 'ab'])
})

test('[D9] a start of the app starts a version, also if the first keys are taken back', () => {
  const writer = Writer.on('').write('a').restart()
  expect(writer.write('ab').write('a').write('ac').versions).toEqual(['a', 'ac'])
})

test('[D9] a note whose creation is not sent gets versions too', () => {
  const log = new Log()
  const writer = new Writer(log, one, Desk.create(log, one, 'Mon').document)
  writer.write('Monday').write('Monday. Tuesday', versionPauseMs)
  expect(writer.versions).toEqual(['Monday', 'Monday. Tuesday'])
})

test.each([
  ['a '.repeat(correctedWordsMax), false],
  ['a '.repeat(correctedWordsMax + 1), true],
  ['a'.repeat(correctedBytesMax), false],
  ['a'.repeat(correctedBytesMax + 1), true],
  ['明天上午九点开会吧', true],
])('[D9] deleting "%s" keeps the text before it: %s', (words, isKept) => {
  const typed = `Note: ${words}`
  const expected = isKept ? [typed, 'Note: '] : ['Note: ']
  const begin = () => Writer.on(words).type('', 'Note: ')
  expect(begin().type('Note: ', '', words.length).versions).toEqual(expected)
  const byKeys = begin()
  while (byKeys.text !== 'Note: ') byKeys.press('⌫')
  expect(byKeys.versions).toEqual(expected)
})

test('corrections between typed words do not add up to a deletion', () => {
  const writer = Writer.on('')
  for (let count = 0; count < 30; count++) {
    writer.press('teh⌫⌫he ')
  }
  expect(writer.versions).toEqual(['the '.repeat(30)])
})

test.each([
  ['Monday⌫⌫⌫⌫⌫⌫Friday', ['On Monday', 'On Friday']],
  ['15⌫⌫16', ['On 15', 'On 16']],
  ['我们明天⌫⌫后天', ['On 我们明天', 'On 我们后天']],
  [`Saturday${'⌫'.repeat(correctedLettersMax + 1)}`, ['On Saturday', 'On Satu']],
  [`Saturday${'⌫'.repeat(correctedLettersMax)}`, ['On Satur']],
  ['N⌫Mondya ⌫⌫⌫ay', ['On Monday']],
])('[D15] the keys %s give the versions %j', (keys, versions) => {
  expect(Writer.on('On ').press(keys).versions).toEqual(versions)
})

test('[D15] a number that is changed behind the cursor is kept, and a completed word makes no version', () => {
  const changed = Writer.on('').press('Take 5 mg').type('Take ', '6', 1)
  expect(changed.versions).toEqual(['Take 5 mg', 'Take 6 mg'])
  expect(Writer.on('').press('See Pl').type('See ', 'Plan', 2).versions).toEqual(['See Plan'])
})

test('[D15] a short note that is wiped before its creation is sent keeps its text', () => {
  const log = new Log()
  const writer = new Writer(log, one, Desk.create(log, one, 'PIN').document)
  expect(writer.press(' 4711').type('', 'x', 8).versions).toEqual(['PIN 4711', 'x'])
})

test('[D15] each typed word is in a version, and only a removed word starts one', async () => {
  const action = fc.record({
    word: fc.constantFrom('milk', 'eggs', 'at', '15', 'Monday', 'Zürich'),
    kind: fc.constantFrom('type', 'typo', 'erase', 'replace', 'wipe'),
  })
  const holds = (actions: readonly { word: string; kind: string }[]) => {
    const writer = Writer.on('List ')
    const removedFrom: string[] = []
    for (const { word, kind } of actions) {
      writer.press(kind === 'typo' ? `q⌫${word}q⌫ ` : `${word} `)
      if (kind === 'type' || kind === 'typo') continue
      const { text } = writer
      removedFrom.push(text)
      const from = text.length - word.length - 1
      if (kind === 'erase') writer.press('⌫'.repeat(word.length + 1))
      else if (kind === 'wipe') writer.edit(replacing(text.length, 0, text.length, 'x '))
      else writer.edit(replacing(text.length, from, text.length - 1, 'tea'))
    }
    expect(writer.versions).toEqual([...removedFrom, writer.text])
    expect(writer.settle().log.note.body).toBe(writer.text)
  }
  await fc.assert(fc.property(fc.array(action, { minLength: 1, maxLength: 8 }), holds), cases(100))
})

test('[D9] a title that stood through a pause is not superseded', () => {
  const writer = Writer.on('').editMetadata({ kind: 'title', title: 'Plan' })
  writer.time += versionPauseMs
  writer.editMetadata({ kind: 'title', title: 'x' }).editMetadata({ kind: 'title', title: 'xy' })
  expect(writer.pending.commands).toMatchObject([{ title: 'Plan' }, { title: 'xy' }])
})

const lines = [
  '- milk',
  '- eggs',
  '- [ ] call Ann',
  '',
  '# Monday',
  'We meet at the station at six.',
  'We meet at the harbor at six.',
  'The roses need water, and so does the lawn.',
]
const line = fc.constantFrom(...lines)
const textEdit = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      at: fc.nat(),
      count: fc.nat(1),
      lines: fc.array(line, { maxLength: 2 }),
    }),
  },
  { weight: 1, arbitrary: fc.constant('slip') },
  { weight: 1, arbitrary: fc.constant('undo') },
)

/** The texts after each edit, without those that change nothing. */
function textsAfter(start: string, edits): string[] {
  const texts = [start]
  for (const edit of edits) {
    const before = texts.at(-1)
    const rows = before.split('\n')
    let text = edit === 'slip' ? 'x' : (texts.at(-2) ?? start)
    if (typeof edit !== 'string')
      text = rows.toSpliced(edit.at % (rows.length + 1), edit.count, ...edit.lines).join('\n')
    if (text !== before) texts.push(text)
  }
  return texts.slice(1)
}

const sortedLines = (text: string) => text.split('\n').filter(Boolean).sort()

test('[D10] each version is merged from the common base, and the last as if it were the only one', async () => {
  const edits = fc.array(textEdit, { minLength: 1, maxLength: 6 })
  await fc.assert(
    fc.property(
      fc.array(line, { minLength: 2, maxLength: 8 }),
      edits,
      edits,
      (rows, mine, others) => {
        const base = rows.join('\n')
        const written = textsAfter(base, mine)
        const theirs = textsAfter(base, others).at(-1)
        fc.pre(written.length > 0 && theirs !== undefined && theirs !== base)
        const writer = Writer.on(base)
        const times = written.map((text) => writer.write(text, versionPauseMs).now)
        writer.meet(theirs)
        const whole = merge(base, theirs, written.at(-1), null)
        expect(writer.text).toBe(whole.text)
        for (const [position, text] of writer.versions.entries()) {
          const version = written[times.indexOf(writer.pending.commands[position].at)]
          expect(sortedLines(text)).toEqual(sortedLines(merge(base, theirs, version, null).text))
        }
        const isChanged = writer.pending.commands.length > 0
        writer.settle()
        expect(writer.log.note.body).toBe(whole.text)
        if (whole.conflicts.length === 0) expect(writer.log.note.conflicts).toEqual([])
        else if (isChanged && whole.text !== theirs)
          expect(writer.log.note.conflicts).toHaveLength(1)
      },
    ),
    cases(150),
  )
})

test('[D10] a slip that was taken back leaves no conflict, also when the merge is redone', () => {
  const base = 'Roses need water.\n\nWe meet at six.\n'
  const longer = `${base}\nBring the keys.\n`
  const writer = Writer.on(base).write(longer).write('x').write(longer, versionPauseMs)
  writer.meet(base.replace('six', 'ten')).meet(base.replace('six', 'nine'))
  expect(writer.versions).toHaveLength(3)
  writer.settle()
  expect(writer.log.note).toMatchObject({ body: longer.replace('six', 'nine'), conflicts: [] })
})

test('[D10] typing after a merge is merged with the versions before it as one edit', () => {
  const writer = Writer.on('Top\n\nWe meet at six.').write('Top\n\nWe meet at t.')
  writer.meet('New top\n\nWe meet at six.').write('New top\n\nWe meet at ten.', versionPauseMs)
  writer.meet('New top\n\nWe meet at nine.').settle()
  expect(writer.log.note.body).toBe('New top\n\nWe meet at nine.\nWe meet at ten.')
})

test('[D10] above `wholeMergesLengthMax`, each version still has its own words and the other side’s', () => {
  const filler = `${'A line that nobody changes.\n'.repeat(1_200)}\n`
  const count = Math.ceil(wholeMergesLengthMax / filler.length) + 1
  expect(mergeWorkOf(count, filler.length)).toBeGreaterThan(wholeMergesLengthMax)
  const base = `Top\n\n${filler}We meet at six.\n\nEnd\n`
  const theirs = `${base.replace('Top', 'Top of theirs').replace('six', 'nine')}\nTheir day.\n`
  const writer = Writer.on(base)
  const written = Array.from({ length: count }, (_, day) => {
    const text =
      day % 3 === 2
        ? writer.text.replace(/at \w+\./, `at ${day}.`)
        : `${writer.text}\nDay ${day}.\n`
    return writer.write(text, versionPauseMs).text
  })
  writer.meet(theirs)
  expect(writer.versions).toHaveLength(count)
  for (const [day, text] of writer.versions.entries()) {
    expect(sortedLines(text)).toEqual(sortedLines(merge(base, theirs, written[day], null).text))
  }
  writer.settle()
  expect(writer.log.note.body).toBe(merge(base, theirs, written.at(-1), null).text)
  expect(writer.log.note.conflicts).toHaveLength(1)
})

function writeDays(writer: Writer, count: number): Writer {
  for (let day = 0; day < count; day++)
    writer.write(`${writer.text}\nDay ${day}.\n`, versionPauseMs)
  return writer
}

test('many versions of a short note are merged in a thread', () => {
  const isLong = (count: number) => {
    const writer = writeDays(Writer.on('Top\n'), count)
    writer.commitRemote('New top\n')
    return needsLongMerge(writer.document, writer.log.note, [], Number.POSITIVE_INFINITY)
  }
  expect([isLong(5), isLong(50)]).toEqual([false, true])
})

test.each([
  ['on other lines is added to it', (text: string) => `${text}More`, true],
  ['on a line that it changed redoes it', (text: string) => text.replace('Top', 'Top!'), false],
])('typing during a merge in a thread %s', (_, type, isAdded) => {
  const writer = writeDays(Writer.on('Top\n'), 3)
  writer.commitRemote('New Top\n')
  const before = writer.document
  const merged = advance(before, writer.log.note, [], Number.POSITIVE_INFINITY)
  writer.document = { ...before, openVersion: null }
  const now = writer.write(type(writer.text)).document
  const result = withLaterTyping(before, merged, now)
  if (!isAdded) return expect(result).toBeNull()
  const steps = stepsSince(result, now.version)
  expect(steps.reduce((text, step) => splice(text, step.changes), now.text)).toBe(type(merged.text))
  writer.document = result
  expect(writer.settle().log.note.body).toBe(type(merged.text))
})

test('versions in a backup are not resent after a merge has dropped one of them', () => {
  const writer = Writer.on('Top\n').write('Top\n\nDay 1.\n', versionPauseMs)
  writer.write('New Top\n\nDay 1.\n', versionPauseMs)
  const backup = writeDays(writer, 2).pending
  writer.meet('New Top\n')
  const history = writer.pending.commands
  expect(history).toHaveLength(3)
  const { note } = writer.settle().log
  expect(inheritPending(backup, note, { before: one, now: '1003', history }).commands).toEqual([])
})
