import type { Structure } from '../outline.ts'
import { fenceLengthMax } from './merge-base.ts'
import { parseYaml } from './yaml-parts.ts'

/** Whether a `base` fence is short enough, and valid enough, to merge by key. */
export function mergesByKey({ from, to, lines }: Structure): boolean {
  return to - from <= fenceLengthMax && parseYaml(lines.slice(1, -1)) !== null
}
