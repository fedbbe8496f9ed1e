/** How large a story is, and what it leaves out. */
import { Draw } from './draw.ts'

export const features = [
  'aliases',
  'canvases',
  'first-lines',
  'imports',
  'joins',
  'kills',
  'mirror',
  'moves',
  'partitions',
  'patches',
  'phone',
  'pictures',
  'renames',
  'trash',
] as const

export type Feature = (typeof features)[number]

export interface Plan {
  readonly devices: number
  readonly steps: number
  readonly without: readonly Feature[]
  /** The numbers of the steps that are not played. */
  readonly skip: readonly number[]
  /** A link that was dead while its target was in Trash may not come alive unsaid either. */
  readonly isStrict: boolean
}

export function drawPlan(seed: number, given: Partial<Plan> = {}): Plan {
  const devices = new Draw(seed, 'plan').pick([2, 2, 3])
  return { devices, steps: 20, without: [], skip: [], isStrict: false, ...given }
}
