/**
 * Carries the rename of a notebook, a tag or a note into the expressions of a view spec.
 *
 * [Y5] Only a link, or a string that an expression uses as such a name, is changed, and it then evaluates to the new name.
 */

import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { escapeInQuotes } from '../../../src-shared/markdown/quoting.ts'
import { rewrite } from '../../../src-shared/views/editing/rewrite.ts'
import { stringLiteral, withTexts } from '../../../src-shared/views/editing/view-spec-texts.ts'
import { type Expression, parseExpression } from './expression.ts'

export type Named = 'notebook' | 'tag' | 'note'

/** `isCompared`: the name stands beside `==` or `!=`, so it does not cover what is nested in it. */
type Renamer = (name: string, isCompared: boolean) => string

/** What stands before a name, and the name. */
const namePatterns: Readonly<Record<Named, RegExp>> = {
  notebook: /^(\/?)(.*[^/])/s,
  tag: /^(#?)(.+)/s,
  note: /^(\[\[)?([^#|[\]]+)/,
}

const wikiLink = /^\[\[.+\]\]$/

const argumentsOf: ReadonlyMap<string, Named> = new Map([
  ['inFolder', 'notebook'],
  ['hasTag', 'tag'],
  ['link', 'note'],
  ['file', 'note'],
  ['hasLink', 'note'],
  ['linksTo', 'note'],
])

/** The same text if it has no such name, or cannot be changed. */
export function renameInViewSpec(source: string, what: Named, renamed: Renamer): string {
  const follow = (text: string, isExpression: boolean): string => {
    if (isExpression) return applyEdits(text, editsIn(text, what, renamed))
    // A board's column may be a link.
    return what === 'note' && wikiLink.test(text) ? withName(text, what, renamed) : text
  }
  return rewrite(source, (spec) => withTexts(spec, follow)) ?? source
}

function withName(text: string, what: Named, renamed: Renamer, isCompared = false): string {
  return text.replace(
    namePatterns[what],
    (_all, lead: string | undefined, name: string) =>
      (lead ?? '') + (renamed(name, isCompared) || name),
  )
}

function editsIn(text: string, what: Named, renamed: Renamer): readonly Edit[] {
  const parsed = parseExpression(text)
  if (!parsed.ok) return []
  return [...stringsIn(parsed.value, null)].flatMap(({ at, value, named, isCompared }) => {
    const [written] = /^["']/.test(text.charAt(at))
      ? (text.slice(at).match(stringLiteral) ?? [])
      : []
    if (named !== what || written === undefined) return []
    const after = withName(value, what, renamed, isCompared)
    const insert = escapeInQuotes(written.charAt(0), after)
    return after === value ? [] : { from: at + 1, to: at + written.length - 1, insert }
  })
}

interface NamingString {
  readonly at: number
  readonly value: string
  readonly named: Named | null
  readonly isCompared: boolean
}

/** In the order of the text. `named`: what a string in this place would name. */
function* stringsIn(
  node: Expression,
  named: Named | null,
  isCompared = false,
): Generator<NamingString> {
  switch (node.kind) {
    case 'literal': {
      const { at, value } = node
      if (typeof value === 'string')
        yield { at, value, named: wikiLink.test(value) ? 'note' : named, isCompared }
      return
    }
    case 'list':
      for (const item of node.items) yield* stringsIn(item, named)
      return
    case 'call': {
      if (node.of !== null) yield* stringsIn(node.of, null)
      const isMembership = /^contains(?:All|Any)?$/.test(node.name) && holds(node.of) === 'tag'
      const taken = isMembership ? 'tag' : (argumentsOf.get(node.name) ?? null)
      // The second argument of a link is its label.
      for (const [at, each] of node.args.entries())
        yield* stringsIn(each, at === 0 || taken === 'tag' ? taken : null)
      return
    }
    case 'binary': {
      const isEquality = node.operator === '==' || node.operator === '!='
      yield* stringsIn(node.left, isEquality ? holds(node.right) : null, isEquality)
      yield* stringsIn(node.right, isEquality ? holds(node.left) : null, isEquality)
      return
    }
    case 'index':
      yield* stringsIn(node.of, null)
      yield* stringsIn(node.index, null)
      return
    case 'field':
    case 'unary':
      yield* stringsIn(node.of, null)
  }
}

/** What the value of an expression is, if it is a file's notebook or its tags. */
function holds(node: Expression | null | undefined): Named | null {
  if (node?.kind === 'call') return node.name === 'list' ? holds(node.args[0]) : null
  if (node?.kind !== 'name' && node?.kind !== 'field') return null
  if (node.name === 'tags') return 'tag'
  const isOfFile = node.kind === 'field' && 'name' in node.of && node.of.name === 'file'
  return isOfFile && node.name === 'folder' ? 'notebook' : null
}
