/** Notes with repeating tasks, what devices do with them apart, and what must come of it [M6]. */
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { checkEdits } from '../../../../src-shared/tasks/checking.ts'
import { nextDay } from '../../../../src-shared/tasks/recurrence.ts'
import { postponeLine, rescheduleLine } from '../../../../src-shared/tasks/schedule.ts'
import { addDays } from '../../../../src-shared/time/local-time.ts'
import { Dice } from '../../../sim/editing/dice.ts'
import { lostFromTask } from './lost-from-task.ts'

export const march = (day: number): string => addDays('2027-02-28', day)
const openLine = /\[ \].*🔁.*/u
const doneLine = /\[x\].*🔁.*/u
const linesIn = (text: string, line: RegExp): string[] => text.match(new RegExp(line, 'gu')) ?? []
const dayIn = (line: string, sign: string): string => line.split(`${sign} `)[1]?.slice(0, 10) ?? ''

/** Checks the first open repeating task, or unchecks the first done one. */
export function check(text: string, day = 1, isDone = true): string {
  const from = text.search(isDone ? openLine : doneLine) + 1
  if (from === 0) return text
  const calendar = { today: march(day), nextDay }
  return applyEdits(text, checkEdits(text, { from, to: from + 1 }, isDone, calendar))
}

export function postpone(text: string, time: string): string {
  return text.replace(
    openLine,
    (line) => postponeLine(line, `${dayIn(line, '📅')}T${time}`) ?? line,
  )
}

export const kinds = ['check', 'check and postpone', 'do anything'] as const

export interface Routine {
  readonly kind: (typeof kinds)[number]
  readonly base: string
  /** For each device, its text after each of its edits. */
  readonly steps: readonly (readonly string[])[]
  readonly sides: readonly string[]
  /** Null if the text and the number of listed conflicts are right. `isByStep`: the edits may have been merged one by one. */
  faultIn(text: string, conflicts: number, isByStep?: boolean): string | null
}

/** A task's lines, and what stands around them. */
interface Part {
  readonly above: string
  readonly lines: string
  readonly below: string
}

function partsOf(dice: Dice): Part[] {
  const parts: Part[] = []
  for (const lead of ['## Anna\n', '\n## Ben\n\n', '\nAt work:\n'].slice(0, 1 + dice.below(3))) {
    const bullet = dice.pick(['- ', '- ', '* ', '1. ', '> - ', '  - '])
    const names = ['Pills ⏰ 09:00', 'Pills ⏰ 21:00', 'Water 2 plants', 'Water 3 plants']
    for (const [at, name] of names.slice(0, 1 + dice.below(4)).entries()) {
      const rule = dice.pick(['day', 'day', 'day', 'week', 'weekday', '2 days when done'])
      const due = ` 📅 ${march(dice.below(2))}`
      const dates = dice.pick([due, due, due, '', ` 🛫 ${march(-3)} ⏳ ${march(-1)}${due}`])
      let lines = `${bullet}[ ] ${name} 🔁 every ${rule}${dates}\n`
      if (dice.chance(40)) lines = check(lines, 0)
      const subtask = `${bullet.replace(/[^>]/g, ' ')}- [ ] Refill\n`
      parts.push({
        above: at > 0 ? '' : lead + (bullet === '  - ' ? '- Morning\n' : ''),
        lines,
        below: dice.pick(['', '', '', subtask, `${bullet}[ ] Call back\n`]),
      })
    }
  }
  return parts
}

/** `word` is new to the note. */
function otherEdit(dice: Dice, lines: string, word: string): string {
  const open = (change: (line: string) => string) => () => lines.replace(openLine, change)
  const retype = (sign: string) => (line: string) =>
    line.replace(new RegExp(`${sign} \\S+`, 'u'), `${sign} ${march(dice.below(9))}`)
  return dice.pick([
    ...['🛫', '⏳', '📅'].map((sign) => open(retype(sign))),
    () => lines.replace(doneLine, retype(dice.pick(['🛫', '📅', '✅']))),
    open((line) => line.replace(/Pills|plants/, `$& ${word}`)),
    open((line) => `${line} #${word}`),
    open((line) => line.replace(/\d plants/, `${4 + dice.below(5)} plants`)),
    open((line) => rescheduleLine(line, { day: march(1 + dice.below(9)) })),
    open((line) => rescheduleLine(line, { time: `1${dice.below(9)}:30` })),
    open((line) => rescheduleLine(line, { rule: 'every 3 days' })),
    () => lines.replace(doneLine, (line) => line.replace(/Pills|plants/, `$& ${word}`)),
    () => lines.replace(/^.*\[x\].*\n/gm, ''),
    () => check(lines, 1, false),
    () => '',
  ])()
}

/** One done line for each day, with the earliest done date, under the latest open line. Without a day, one for each done date. */
function expectedLines(versions: readonly string[]): string {
  const lines = versions.flatMap((each) => withoutSnoozes(each).match(/.*\n/g)).sort()
  const dayOf = (line = '') => dayIn(line, '📅') || dayIn(line, '✅')
  const done = lines.filter((line) => doneLine.test(line))
  const earliest = done.filter((line, at) => dayOf(line) !== dayOf(done[at - 1]))
  const latest = lines.findLast((line) => openLine.test(line))
  return [latest, ...earliest.reverse()].join('')
}

/** Whether two devices have postponed one occurrence to different times. */
function isPostponedTwice(versions: readonly string[]): boolean {
  const snoozes = new Set(linesIn(versions.join(''), /💤 \S+ \S+/u))
  return new Set([...snoozes].map((snooze) => dayIn(snooze, '💤'))).size < snoozes.size
}

const withoutSnoozes = (text: string): string => text.replace(/ 💤 \S+ \S+/gu, '')

/** The same for an occurrence's open, postponed and done line. */
const occurrenceOf = (line: string): string => withoutSnoozes(line).replace(/^.*?\] | ✅.*/gu, '')

/** The occurrences of a task that two devices had postponed to different times, in any of their versions. */
function disputedIn(histories: readonly (readonly string[])[]): string[] {
  const postponed = histories.map((history) => linesIn(history.join(''), /.*💤.*/u))
  return postponed.flatMap((own, device) => {
    const others = postponed.slice(device + 1).flat()
    const isDisputed = (line: string) => others.some((other) => isPostponedTwice([line, other]))
    return own.filter(isDisputed).map(occurrenceOf)
  })
}

/** Null if the text has all expected lines, and further ones only of the disputed occurrences. */
function faultBeside(disputed: readonly string[], text: string, expected: string): string | null {
  const surplus = withoutSnoozes(text).split(/\r?\n/)
  for (const line of expected.split(/\r?\n/)) {
    if (!surplus.includes(line)) return `${line} is lost`
    surplus.splice(surplus.indexOf(line), 1)
  }
  return surplus.every((line) => disputed.includes(occurrenceOf(line))) ? null : 'other lines'
}

/** `when done` gives two devices different days, whose done lines may stand in any order. */
function comparable(text: string): string {
  const sorted = (run: string) => run.split(/\r?\n/).sort().join('\n')
  return withoutSnoozes(text).replace(/^.*when done.*✅.*(?:\r?\n.*when done.*✅.*)*/gmu, sorted)
}

export function routineOf(seed: number, devices = 2): Routine {
  const dice = new Dice(seed)
  const kind = kinds[seed % kinds.length]
  const parts = partsOf(dice)
  const lineEnd = dice.pick(['\n', '\n', '\r\n'])
  const end = dice.pick(['', lineEnd])
  const write = (tasks: readonly string[]): string => {
    const text = parts.map(({ above, below }, at) => above + tasks[at] + below).join('')
    return text.trimEnd().replaceAll('\n', lineEnd) + end
  }
  const start = parts.map(({ lines }) => lines)
  const shared = dice.below(parts.length)
  const histories = Array.from({ length: devices }, (_, device) => {
    let tasks = start
    let day = 0
    return Array.from({ length: 1 + dice.below(4) }, (_, step) => {
      const at = step === 0 || dice.chance(50) ? shared : dice.below(parts.length)
      day += 1 + dice.below(2)
      const edits = [
        () => check(tasks[at], day),
        () => postpone(tasks[at], `22:${10 + dice.below(3)}`),
        () => otherEdit(dice, tasks[at], `typed${'abc'[device]}${'abcd'[step]}`),
      ]
      tasks = tasks.with(at, dice.pick(edits.slice(0, 1 + kinds.indexOf(kind)))())
      return tasks
    })
  })
  const versions = parts.map((_, at) => histories.map((history) => history.at(-1)[at]))
  const steps = histories.map((history) => history.map(write))
  const sides = steps.map((texts) => texts.at(-1))
  const faultIn = (text: string, conflicts: number, isByStep = true): string | null => {
    const seen = parts.map((_, at) =>
      histories.map((history) => history.slice(isByStep ? 0 : -1).map((tasks) => tasks[at])),
    )
    const isExact = kind !== 'do anything' && !(conflicts > 0 && versions.some(isPostponedTwice))
    if (conflicts === 0 || isExact) {
      const sections = text.split(/## Anna|## Ben|At work:/)
      let section = 0
      for (const [at, { above, lines }] of parts.entries()) {
        if (above !== '') section++
        const lost = lostFromTask(lines, seen[at], sections[section])
        if (lost !== undefined) return `${lost} is lost`
      }
    }
    if (isExact) {
      const expected = write(versions.map(expectedLines))
      if (conflicts === 0) return comparable(text) === comparable(expected) ? null : 'other lines'
      // The last versions agree, but a merge may have met a time that was changed afterwards.
      const disputed = seen.flatMap(disputedIn)
      return disputed.length > 0 ? faultBeside(disputed, text, expected) : 'a conflict'
    }
    const lost = linesIn(sides.join('\n'), /typed\w+/).find((word) => !text.includes(word))
    if (lost !== undefined) return `${lost} is lost`
    // A device may itself delete a task, or open a second line of it.
    const counts = versions.map((all) => all.map((lines) => linesIn(lines, openLine).length))
    const sum = (pick) => counts.reduce((total, each) => total + pick(...each), 0)
    const open = linesIn(text, openLine).length
    const isRight = open >= sum((...each) => Math.min(1, ...each)) && open <= sum(Math.max)
    return isRight || conflicts > 0 ? null : `${open} open lines`
  }
  return { kind, base: write(start), steps, sides, faultIn }
}
