import type { Structure } from '../outline.ts'
import { baseLengthMax } from './merge-base.ts'
import { parseYaml } from './yaml-parts.ts'

/** Whether a `base` fence is short enough, and valid enough, to merge by key. */
export function mergesByKey({ from, to, lines }: Structure): boolean {
  return to - from <= baseLengthMax && parseYaml(lines.slice(1, -1)) !== null
}
