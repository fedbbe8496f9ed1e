import { fenceLengthMax } from '../../../src-shared/merging/bases/merge-base.ts'
import { parseYaml } from '../../../src-shared/merging/bases/yaml-parts.ts'
import type { Structure } from '../../../src-shared/merging/outline.ts'

/** Whether a `base` fence is short enough, and valid enough, to merge by key. */
export function mergesByKey({ from, to, lines }: Structure): boolean {
  return to - from <= fenceLengthMax && parseYaml(lines.slice(1, -1)) !== null
}
