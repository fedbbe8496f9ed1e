/** The labels of footnotes and of reference links, which mean something only within their own note. Pure. */
import type { SyntaxNode, Tree } from '@lezer/common'
import { applyEdits, type Edit } from './edits.ts'
import { parseMarkdown } from './parse.ts'
import type { Span } from './span.ts'
import { labelKey } from './syntax/whole-text.ts'

/** A use or a whole definition. */
export interface Label extends Span {
  /** Between the brackets, so with a footnote's `^`. */
  readonly name: string
  readonly key: string
  readonly isDefinition: boolean
  /** The brackets that another label replaces. Empty behind `[words]`, which is its own label. */
  readonly brackets: Span
  /** Whether it stands directly in the note, and not in a quote, a list or a paragraph. */
  readonly isTopLevel: boolean
  /** The labels in a footnote's text. */
  readonly inner: readonly Label[]
}

export function labelsOf(text: string, tree: Tree = parseMarkdown(text)): readonly Label[] {
  const labels: Label[] = []
  let enclosing: (Span & { readonly inner: Label[] })[] = []
  const add = (node: SyntaxNode, brackets: Span, fallback = ''): void => {
    const name = text.slice(brackets.from, brackets.to).slice(1, -1) || fallback
    const inner: Label[] = []
    const label = {
      from: node.from,
      to: node.from + text.slice(node.from, node.to).trimEnd().length,
      name,
      key: labelKey(name),
      isDefinition: node.name === 'FootnoteDefinition' || node.name === 'LinkReference',
      brackets: { from: brackets.from, to: brackets.to },
      isTopLevel: node.parent?.type.isTop === true,
      inner,
    }
    labels.push(label)
    enclosing = enclosing.filter((each) => isWithin(label, each))
    for (const each of enclosing) each.inner.push(label)
    if (label.isDefinition) enclosing.push(label)
  }
  tree.iterate({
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

/** The first definition of each label, which is the one that counts. */
export function definitionsByKey(labels: readonly Label[]): ReadonlyMap<string, Label> {
  const definitions = labels.filter(({ isDefinition }) => isDefinition)
  return new Map(definitions.toReversed().map((each) => [each.key, each]))
}

/** The definitions that these uses need, and those that they need in turn, in the order of the text. */
export function definitionsFor(all: readonly Label[], uses: readonly Label[]): readonly Label[] {
  const byKey = definitionsByKey(all)
  const definitionOf = (use: Label) => (use.isDefinition ? [] : (byKey.get(use.key) ?? []))
  const needed = new Set(uses.flatMap(definitionOf))
  for (const { inner } of needed)
    for (const further of inner.flatMap(definitionOf)) needed.add(further)
  return all.filter((each) => needed.has(each))
}

/** A definition as it is written outside any quote or list, after some edits within it. */
export function definitionText(
  text: string,
  { from, to, isTopLevel }: Label,
  edits: readonly Edit[] = [],
): string {
  const shifted = edits.map((edit) => ({ ...edit, from: edit.from - from, to: edit.to - from }))
  const source = applyEdits(text.slice(from, to), shifted)
  const margin = from - (text.lastIndexOf('\n', from) + 1)
  if (isTopLevel || margin === 0) return source
  return source.replace(new RegExp(`\\n[ \\t>]{1,${margin}}`, 'g'), '\n').trimEnd()
}

/**
 * Names the labels of `text` for their arrival in `other`. One gets a number if `other` has it, even as plain brackets, which a
 * definition would turn into a link.
 */
export function labelNamer(text: string, other: string): (label: Label) => string {
  const inOther = bracketedLabelsIn(other)
  const taken = new Set([...inOther, ...bracketedLabelsIn(text)])
  return ({ name, key }) =>
    inOther.has(key)
      ? firstFree(
          (number) => `${name}-${number}`,
          (each) => taken.has(labelKey(each)),
        )
      : name
}

/** `names` has the new names by the old keys. The last bracket stays, so that a cursor behind it does too. */
export function renamingEdits(
  labels: readonly Label[],
  names: ReadonlyMap<string, string>,
): Edit[] {
  return labels.flatMap(({ key, brackets: { from, to } }) => {
    const name = names.get(key)
    if (name === undefined || labelKey(name) === key) return []
    return from === to
      ? { from: to - 1, to: to - 1, insert: `][${name}` }
      : { from: from + 1, to: to - 1, insert: name }
  })
}

/** Gives `text` new labels where `other` has the same. */
export function relabelingEdits(text: string, other: string): readonly Edit[] {
  const labels = labelsOf(text)
  const nameOf = labelNamer(text, other)
  const own = labels.filter(({ name, isDefinition }) => isDefinition || name.startsWith('^'))
  return renamingEdits(labels, new Map(own.toReversed().map((each) => [each.key, nameOf(each)])))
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
