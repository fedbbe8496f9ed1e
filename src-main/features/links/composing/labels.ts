/** The labels of footnotes and of reference links, which mean something only within their own note. Pure. */
import type { Edit } from '../../../../src-shared/markdown/edits.ts'
import { parseMarkdown } from '../../../../src-shared/markdown/parse.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { labelKey } from '../../../../src-shared/markdown/syntax/whole-text.ts'

/** A use or a whole definition. */
export interface Label extends Span {
  /** Between the brackets, so with a footnote's `^`. */
  readonly name: string
  readonly key: string
  readonly isDefinition: boolean
  /** The brackets that another label replaces. Empty behind `[words]`, which is its own label. */
  readonly brackets: Span
}

export function labelsOf(text: string): readonly Label[] {
  const labels: Label[] = []
  const add = (node: Span & { readonly name: string }, brackets: Span, fallback = ''): void => {
    const name = text.slice(brackets.from, brackets.to).slice(1, -1) || fallback
    labels.push({
      from: node.from,
      to: node.from + text.slice(node.from, node.to).trimEnd().length,
      name,
      key: labelKey(name),
      isDefinition: node.name === 'FootnoteDefinition' || node.name === 'LinkReference',
      brackets: { from: brackets.from, to: brackets.to },
    })
  }
  parseMarkdown(text).iterate({
    enter: ({ name, node }) => {
      if (name === 'FootnoteLabel' && node.parent !== null) {
        add(node.parent, { from: node.from - '[^'.length, to: node.to + ']'.length })
      } else if (name === 'LinkLabel' && node.parent?.name === 'LinkReference') {
        add(node.parent, node)
      } else if (name === 'Link' || name === 'Image') {
        const [opening, closing, parenthesis] = node.getChildren('LinkMark')
        if (opening && closing && !parenthesis)
          add(node, { from: closing.to, to: node.to }, text.slice(opening.to, closing.from))
      }
    },
  })
  return labels
}

export function isWithin(inner: Span, outer: Span): boolean {
  return outer.from <= inner.from && inner.to <= outer.to
}

/** The definitions that these uses need, and those that they need in turn, in the order of the text. */
export function definitionsFor(all: readonly Label[], uses: readonly Label[]): readonly Label[] {
  const definitions = all.filter(({ isDefinition }) => isDefinition)
  const firstByKey = new Map(definitions.toReversed().map((each) => [each.key, each]))
  const definitionOf = (use: Label) => (use.isDefinition ? [] : (firstByKey.get(use.key) ?? []))
  const needed = new Set(uses.flatMap(definitionOf))
  for (const definition of needed) {
    const inner = all.filter((each) => isWithin(each, definition))
    for (const further of inner.flatMap(definitionOf)) needed.add(further)
  }
  return definitions.filter((each) => needed.has(each))
}

/** Gives `text` new labels where `other` has the same, even as plain brackets, which a definition would turn into a link. */
export function relabelingEdits(text: string, other: string): readonly Edit[] {
  const labels = labelsOf(text)
  const inOther = bracketedLabelsIn(other)
  const taken = new Set([...inOther, ...bracketedLabelsIn(text)])
  const names = new Map<string, string>()
  for (const { name, key, isDefinition } of labels) {
    if (names.has(key) || !inOther.has(key) || !(isDefinition || name.startsWith('^'))) continue
    const free = firstFree(
      (number) => `${name}-${number}`,
      (each) => taken.has(labelKey(each)),
    )
    names.set(key, free)
  }
  return labels.flatMap(({ key, brackets }) =>
    names.has(key) ? { ...brackets, insert: `[${names.get(key)}]` } : [],
  )
}

function bracketedLabelsIn(text: string): ReadonlySet<string> {
  return new Set(Array.from(text.matchAll(/\[([^[\]]+)\]/g), ([, name = '']) => labelKey(name)))
}

/** Numbers begin at 2. */
export function firstFree(
  nameFor: (number: number) => string,
  isTaken: (name: string) => boolean,
): string {
  let number = 2
  while (isTaken(nameFor(number))) number++
  return nameFor(number)
}
