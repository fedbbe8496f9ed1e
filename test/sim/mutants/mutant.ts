import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { WorldName } from '../worlds.ts'

/** A text that occurs exactly once in the file, and its replacement. */
export interface Edit {
  readonly file: string
  readonly from: string
  readonly to: string
}

/** A bug as data: it is planted in a private copy of the source, never here. */
export interface Mutant extends Edit {
  /** What the bug does, in plain words. */
  readonly name: string
  /** More places that the bug takes. */
  readonly also?: readonly Edit[]
  /** Test files that must notice it; without them seeds must. */
  readonly tests?: readonly string[]
  /** Whose seeds; whole groups when not given. */
  readonly world?: WorldName
}

export function editsOf(mutant: Mutant): readonly Edit[] {
  return [mutant, ...(mutant.also ?? [])]
}

/** Applies the mutant below `root`, and returns a function that reverts it. Throws unless each text occurs exactly once. */
export function plant(root: string, mutant: Mutant): () => void {
  const before = new Map<string, string>()
  const after = new Map<string, string>()
  for (const edit of editsOf(mutant)) {
    const path = join(root, edit.file)
    const content = after.get(path) ?? readFileSync(path, 'utf8')
    if (!before.has(path)) before.set(path, content)
    after.set(path, mutated(content, edit, mutant.name))
  }
  for (const [path, content] of after) writeFileSync(path, content)
  return () => {
    for (const [path, content] of before) writeFileSync(path, content)
  }
}

export function mutated(content: string, { file, from, to }: Edit, name: string): string {
  const times = content.split(from).length - 1
  if (times !== 1)
    throw new Error(`mutant "${name}": ${file} has its text ${times} times:\n${from}`)
  return content.replace(from, () => to)
}
