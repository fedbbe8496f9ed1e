/** Lezer shows an inline parser only its paragraph, with a space for each CR. This lets it ask about the whole text as written. */
import type { PartialParse, Tree, TreeFragment } from '@lezer/common'
import type { Read } from '../span.ts'
import { WrappedParse } from './wrapped-parse.ts'

export interface WholeText {
  readonly read: Read
  /** Errs towards true: what looks like a definition counts, even in code. */
  isDefined(label: string): boolean
}

let current: WholeText | null = null

/** The text that is being parsed. Null unless the parse was started with `parseWhole`. */
export function wholeText(): WholeText | null {
  return current
}

/** A reference and its definition match whatever their case and spaces. */
export function labelKey(label: string): string {
  return label.trim().replace(/\s+/g, ' ').toLowerCase().toUpperCase()
}

const definition = /(?<!\\)\[((?:[^[\]\\]|\\.){1,999})\]:/gs

function labelsIn(text: string): ReadonlySet<string> {
  const found = text.includes(']:') ? [...text.matchAll(definition)] : []
  return new Set(found.map(([, label = '']) => labelKey(label)))
}

/** The labels that were defined, for the few trees whose shape depends on them. */
const labelsOfTree = new WeakMap<Tree, ReadonlySet<string>>()

/** Starts a parse, with those fragments of earlier trees that no changed definition has outdated. */
export function parseWhole(
  read: Read,
  length: number,
  fragments: readonly TreeFragment[],
  start: (fragments: readonly TreeFragment[]) => PartialParse,
): PartialParse {
  let labels: ReadonlySet<string> | undefined
  const isDefined = (key: string): boolean => {
    labels ??= labelsIn(read(0, length))
    return labels.has(key)
  }
  const isCurrent = ({ tree }: TreeFragment): boolean => {
    const before = labelsOfTree.get(tree)
    if (before === undefined) return true
    labels ??= labelsIn(read(0, length))
    return before.size === labels.size && [...before].every(isDefined)
  }
  const parse = start(fragments.filter(isCurrent))
  const text: WholeText = { read, isDefined: (label) => isDefined(labelKey(label)) }
  return new WrappedParse(parse, () => {
    const outer = current
    current = text
    try {
      const tree = parse.advance()
      if (tree !== null && labels !== undefined) labelsOfTree.set(tree, labels)
      return tree
    } finally {
      current = outer
    }
  })
}
