/** What one person does over some days, drawn from a seed. A story names notes and files by numbers, so any device can play it. */
import { Dice } from '../editing/dice.ts'

const subjects = ['The ferry', 'Our guide', 'My sister']
const verbs = ['leaves', 'waits', 'returns']
const places = ['at the harbor', 'near the market', 'behind the station']
const days = ['Monday', 'Friday', 'Sunday']
export const repeatedLines = ['- [ ] water the plants', '- socks', 'Nothing new.']
const titles = ['Trip', 'Garden', 'Diary']
const addedNames = ['map.png', 'ticket.png']
/** None of `addedNames`: without a majority those get another suffix, so they would be free on one device and taken on the other. */
const newPaths = ['plan.png', 'receipt.png', 'papers/plan.png']
const vaultNotes = ['Trip.md', 'Soup.md', 'Work/Diary.md']
const vaultFiles = ['chart.png', 'Work/scan.png']

export const searches = ['ferry', 'sister Monday', '"near the market"', 'socks', 'trip']
export const sentencePattern = new RegExp(
  `(?:${subjects.join('|')}) \\w+ (?:${places.join('|')}) on \\w+\\.`,
  'g',
)

const minuteMs = 60_000
const dayMs = 24 * 60 * minuteMs

/** `note`, `file` and `at` are taken modulo the number of notes, files and places that there are by then. */
export type Action =
  | { kind: 'create'; title: string; line: string }
  | { kind: 'type' | 'put' | 'replace-all'; note: number; at: number; line: string }
  | { kind: 'reword'; note: number; at: number; day: string }
  | { kind: 'delete-paragraph'; note: number; at: number }
  | { kind: 'rename-note'; note: number; title: string }
  | { kind: 'trash-note' | 'restore-note'; note: number }
  | { kind: 'create-canvas'; title: string; line: string }
  | { kind: 'add-card'; note: number; line: string }
  | { kind: 'reword-card'; note: number; at: number; day: string }
  | { kind: 'delete-card'; note: number; at: number }
  | { kind: 'attach'; note: number; name: string }
  | { kind: 'link-file'; note: number; file: number }
  | { kind: 'rename-file'; file: number; to: string }
  | { kind: 'trash-file' | 'restore-file'; file: number }
  | { kind: 'import'; path: string; line: string; attachment: string }
  | { kind: 'pause' | 'sleep'; ms: number }
  | { kind: 'restart' | 'kill' | 'power-cut' }

/** How the time alone ends: the other device returns, is given up, or both are left for another group. */
export type Ending = 'reunion' | 'recover' | 'join'

export interface Story {
  /** While both devices are on. */
  readonly together: readonly Action[]
  readonly alone: readonly Action[]
  readonly ending: Ending
}

export function drawStory(seed: number): Story {
  const dice = new Dice(seed)
  const together: Action[] = [
    { kind: 'create', title: 'Trip', line: drawSentence(dice) },
    { kind: 'attach', note: 0, name: 'map.png' },
  ]
  for (let count = dice.below(5); count > 0; count--) together.push(...drawActions(dice))
  const alone: Action[] = []
  while (alone.length < 30) alone.push(...drawActions(dice))
  return { together, alone, ending: dice.pick(['reunion', 'reunion', 'recover', 'join'] as const) }
}

export function drawSentence(dice: Dice): string {
  return `${dice.pick(subjects)} ${dice.pick(verbs)} ${dice.pick(places)} on ${dice.pick(days)}.`
}

function drawLine(dice: Dice): string {
  if (dice.chance(70)) return drawSentence(dice)
  return dice.chance(70) ? dice.pick(repeatedLines) : `See [[${dice.pick(titles)}]].`
}

function drawBreak(dice: Dice): Action {
  return dice.pick<Action>([
    { kind: 'pause', ms: minuteMs + 1_000 },
    { kind: 'sleep', ms: minuteMs + 1_000 },
    { kind: 'sleep', ms: 20 * minuteMs },
    { kind: 'sleep', ms: dayMs },
    { kind: 'sleep', ms: 3 * dayMs },
    { kind: 'restart' },
    { kind: 'kill' },
    { kind: 'power-cut' },
  ])
}

/** One action, or a few that belong together. */
function drawActions(dice: Dice): Action[] {
  const note = dice.below(100)
  const file = dice.below(100)
  const at = dice.below(100)
  const line = drawLine(dice)
  const title = dice.pick(titles)
  const day = dice.pick(days)
  const to = dice.pick(newPaths)
  const pause = drawBreak(dice)
  const type: Action = { kind: 'type', note, at, line }
  const attach: Action = { kind: 'attach', note, name: dice.pick(addedNames) }
  const newest = -1
  return dice.pick<Action[]>([
    [type],
    [type],
    [type, pause],
    [type, pause, { kind: 'reword', note, at, day }],
    [pause],
    [{ kind: 'create', title, line }],
    [{ kind: 'put', note, at, line }],
    [{ kind: 'reword', note, at, day }],
    [{ kind: 'replace-all', note, at, line }],
    [type, { kind: 'delete-paragraph', note, at }],
    [{ kind: 'rename-note', note, title }],
    [{ kind: dice.pick(['trash-note', 'restore-note'] as const), note }],
    [{ kind: 'create-canvas', title, line: drawSentence(dice) }],
    [{ kind: 'add-card', note, line }, pause, { kind: 'reword-card', note, at, day }],
    [{ kind: 'delete-card', note, at }],
    [attach],
    [attach, { kind: 'rename-file', file: newest, to }],
    [attach, { kind: 'trash-file', file: newest }],
    [{ kind: 'link-file', note, file }],
    [{ kind: 'rename-file', file, to }],
    [{ kind: 'trash-file', file }],
    [{ kind: 'restore-file', file }],
    [{ kind: 'import', path: dice.pick(vaultNotes), line, attachment: dice.pick(vaultFiles) }],
  ])
}
