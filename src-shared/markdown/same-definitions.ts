/** Finds the definition in one text that says the same as one in another, whatever their labels. Pure. */
import { definitionsByKey, definitionText, type Label, renamingEdits } from './labels.ts'

export interface Definition {
  readonly label: Label
  /** The whole text that it stands in. */
  readonly text: string
}

/** By key. */
export type Definitions = ReadonlyMap<string, Definition>

export function definitionsIn(text: string, labels: readonly Label[]): Definitions {
  return new Map([...definitionsByKey(labels)].map(([key, label]) => [key, { label, text }]))
}

/** The text without its labels, and without the white space that means nothing. */
function wordingOf({ label, text }: Definition): string {
  const labels = [label, ...label.inner]
  const blanks = new Map(labels.map(({ key }) => [key, key.startsWith('^') ? '^' : '']))
  const wording = definitionText(text, label, renamingEdits(labels, blanks))
    .replace(/:[ \t]*/, ':')
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n')
  // Two footnotes that are still to be written are not the same.
  return wording === '[^]:' ? label.key : wording
}

/** Returns a search among `there` for one of `here`. It prefers the same label, and compares what the two cite too. */
export function sameDefinitionFinder(
  here: Definitions,
  there: Definitions,
): (definition: Definition) => Definition | undefined {
  const inOrder = [...there.values()].sort((a, b) => a.label.from - b.label.from)
  const byWording = Map.groupBy(inOrder, (each) => wordingOf(each))

  const isSame = (definition: Definition, candidate: Definition): boolean => {
    // Footnotes may cite each other in a circle, so each pair is compared once.
    const pairs = new Map([['', { ours: definition, theirs: candidate }]])
    for (const { ours, theirs } of pairs.values()) {
      if (wordingOf(ours) !== wordingOf(theirs)) return false
      for (const [at, { key }] of ours.label.inner.entries()) {
        const otherKey = theirs.label.inner[at]?.key ?? ''
        const cited = here.get(key)
        const otherCited = there.get(otherKey)
        if (cited !== undefined && otherCited !== undefined)
          pairs.set(`${key}\n${otherKey}`, { ours: cited, theirs: otherCited })
        else if (key.startsWith('^') ? cited !== otherCited : cited || key !== otherKey)
          return false
      }
    }
    return true
  }

  return (definition) => {
    const namesake = there.get(definition.label.key)
    if (namesake !== undefined && isSame(definition, namesake)) return namesake
    return byWording.get(wordingOf(definition))?.find((each) => isSame(definition, each))
  }
}
