/** Generated notes whose right merge is known: every line must end up in its own paragraph, list or table. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'
import { cases } from '../../support/volume.ts'

type Version = 'base' | 'committed' | 'ours'

/** A line's amount in each version; null: that version does not have the line. */
const fates = {
  kept: { base: 120, committed: 120, ours: 120 },
  clashing: { base: 120, committed: 135, ours: 142 },
  changedThere: { base: 120, committed: 135, ours: 120 },
  changedHere: { base: 120, committed: 120, ours: 142 },
  addedThere: { base: null, committed: 135, ours: null },
  addedHere: { base: null, committed: null, ours: 142 },
} as const
type Fate = keyof typeof fates

const forms = {
  paragraph: (name: string, amount: number) => `${name} ${amount}`,
  list: (name: string, amount: number) => `- ${name} ${amount}`,
  table: (name: string, amount: number) => `| ${name} | ${amount} |`,
  heading: (name: string, amount: number) => `# ${name} ${amount}`,
}

interface Part {
  readonly form: keyof typeof forms
  readonly lines: readonly Fate[]
}

const fate = fc.constantFrom(...(Object.keys(fates) as Fate[]))
const part = fc
  .record({
    form: fc.constantFrom(...(Object.keys(forms) as Part['form'][])),
    first: fate,
    more: fc.array(fate, { maxLength: 2 }),
  })
  .map(({ form, first, more }): Part => {
    const isNew = [first, ...more].every((fate) => fates[fate].base === null)
    // New first lines of prose may be parted from each other, or from a conflict, by a blank line.
    const leadsProse = form === 'paragraph' && fates[first].base === null && more[0] !== 'kept'
    const others = isNew || leadsProse ? more.map(() => first) : more
    return { form, lines: form === 'heading' ? [first] : [first, ...others] }
  })

/** Words that no other line has. */
function nameOf(part: number, line: number): string {
  const letters = 'bcdfghjk'.charAt(part).repeat(3) + 'aeiou'.charAt(line).repeat(3)
  return `Al${letters} um${letters} or${letters}`
}

function textOf(parts: readonly Part[], amountsOf: (fate: Fate) => readonly number[]): string {
  const texts = parts.flatMap(({ form, lines }, at) => {
    const all = lines.flatMap((fate, line) =>
      amountsOf(fate).map((amount) => forms[form](nameOf(at, line), amount)),
    )
    const head = form === 'table' ? [`| ${nameOf(at, 3)} | ${nameOf(at, 4)} |`, '|---|---|'] : []
    return all.length === 0 ? [] : [[...head, ...all].join('\n')]
  })
  return `Costs\n\n${texts.join('\n\n')}\n`
}

function versionOf(parts: readonly Part[], version: Version): string {
  return textOf(parts, (fate) => [fates[fate][version]].filter((amount) => amount !== null))
}

function mergedAmounts(fate: Fate): readonly number[] {
  const { base, committed, ours } = fates[fate]
  const changed = [committed, ours].filter((amount) => amount !== base)
  return (changed.length > 0 ? changed : [base]).filter((amount) => amount !== null)
}

/** The order of what both sides add at one point is not judged here. */
function paragraphsOf(text: string): readonly string[] {
  return text
    .trim()
    .split('\n\n')
    .map((paragraph) => paragraph.split('\n').sort().join('\n'))
    .sort()
}

/**
 * Leaves out what the rules join: conflicts in neighboring parts (rule 4), and two lists with nothing between them. Also leaves
 * out several new headings and new lines under a heading in two versions: it is open which heading a line belongs to.
 * Likewise first lines that both sides add behind new parts of their own: each stays with what may introduce it.
 */
function areSeparate(parts: readonly Part[]): boolean {
  const isNew = ({ lines }: Part) => lines.every((fate) => fates[fate].base === null)
  const oldIn = ({ lines }: Part) => lines.filter((fate) => fates[fate].base !== null)
  const newHeadings = parts.filter((part) => part.form === 'heading' && isNew(part))
  if (newHeadings.length > 1) return false
  return parts.every((part, at) => {
    const later = parts.slice(at + 1)
    const end = later.findIndex((each) => !isNew(each))
    const near = end < 0 ? later : later.slice(0, end + 1)
    if (part.form === 'list' && near.some(({ form }) => form === 'list')) return false
    const fresh = parts.slice(0, at).reverse()
    const leading = fresh.slice(
      0,
      [...fresh, part].findIndex((each) => !isNew(each)),
    )
    const isIntroduced = (fate: Fate) =>
      part.lines.includes(fate) && leading.some(({ lines }) => lines[0] === fate)
    if (!isNew(part) && isIntroduced('addedHere') && isIntroduced('addedThere')) return false
    const [next] = later
    const isFollowedByNew = next !== undefined && fates[next.lines[0] as Fate].base === null
    if (part.form === 'heading' && part.lines[0] === 'clashing' && isFollowedByNew) return false
    if (next === undefined || (part.form !== 'heading' && part.form !== next.form)) return true
    return oldIn(part).at(-1) !== 'clashing' || next.lines[0] !== 'clashing'
  })
}

test('every line, and both versions of a conflict, stay in their paragraph, list or table', async () => {
  await fc.assert(
    fc.property(fc.array(part, { minLength: 1, maxLength: 6 }).filter(areSeparate), (parts) => {
      const { text } = merge(
        versionOf(parts, 'base'),
        versionOf(parts, 'committed'),
        versionOf(parts, 'ours'),
      )
      expect(paragraphsOf(text), text).toEqual(paragraphsOf(textOf(parts, mergedAmounts)))
    }),
    cases(1000),
  )
})
