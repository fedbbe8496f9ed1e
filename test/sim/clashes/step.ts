/** What a step has to work with, and how the kinds of step are listed. */
import type { Computer } from './computer.ts'
import type { Draw } from './draw.ts'
import type { Ledger } from './ledger.ts'
import type { Feature } from './plan.ts'
import type { Screen, ShownNote } from './screen.ts'

export interface Step {
  /** The labels and words that the step writes have it in them. */
  readonly number: number
  readonly draw: Draw
  readonly computer: Computer
  /** What the computer showed before the step. */
  readonly screen: Screen
  readonly ledger: Ledger
  has(feature: Feature): boolean
  /** Call before acting. A step that says nothing found nothing to do. */
  say(words: string): void
}

export interface StepKind {
  readonly weight: number
  readonly needs: readonly Feature[]
  readonly needsComputer?: true
  play(step: Step): Promise<unknown>
}

/** The first way is the window's, and the only one on a phone. */
export function pickWay({ draw, computer }: Step, ...ways: readonly string[]): string {
  const way = draw.pick(ways)
  return computer.isPhone ? ways[0] : way
}

/** Outside Trash, unless `isWanted` says otherwise. Never a bystander. */
export function pickNote(
  { draw, screen, ledger }: Step,
  isWanted = (note: ShownNote) => !note.trashed,
): ShownNote | undefined {
  const notes = screen.notes.filter((note) => isWanted(note) && !ledger.bystanders.has(note.label))
  return draw.among(notes, ({ label }) => label)
}

export function nameOf({ ledger, screen }: Step, { label }: ShownNote): string {
  return ledger.describe(label, screen)
}
