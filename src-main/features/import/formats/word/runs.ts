/** Runs in styles of our own, which carry numbers, formulas and tracked changes through the converter into its HTML. */
import type { EquationText } from '../../../../../src-shared/html/word-equations.ts'
import { levelsMax } from './numbering.ts'
import { childAt, childrenOf, element, isElement, isOnAt, valueAt, type XmlElement } from './xml.ts'

export type Change = EquationText['change']

const source = "annotation[encoding='application/x-tex']"
const hidden = "span[style='mso-hide:all']"

/** The HTML is what Word puts on the clipboard, so that one set of rules converts both. */
export const runStyleMap: readonly string[] = [
  ...Array.from({ length: levelsMax }, (_, depth) => {
    const label = `span[style='mso-list:Ignore'][data-level='${depth + 1}']`
    return [
      `r.quire-label-${depth} => ${label}`,
      `r.quire-label-${depth}-deleted => ${label} > del`,
    ]
  }).flat(),
  'r.quire-text-deleted => del',
  'r.quire-text-inserted => mark',
  `r.quire-hidden => ${hidden}`,
  `r.quire-hidden-deleted => ${hidden} > del`,
  `r.quire-hidden-inserted => ${hidden} > mark`,
  `r.quire-formula => math:fresh > ${source}`,
  `r.quire-formula-deleted => del > math:fresh > ${source}`,
  `r.quire-formula-inserted => mark > math:fresh > ${source}`,
  `r.quire-display => math[display='block']:fresh > ${source}`,
]

function styleElement(style: string, change: Change): XmlElement {
  return element('w:rStyle', [], { 'w:val': `quire-${style}${change ? `-${change}` : ''}` })
}

function styledRun(text: string, style: string, change: Change): XmlElement {
  return element('w:r', [element('w:rPr', [styleElement(style, change)]), element('w:t', [text])])
}

export function labelRun(text: string, depth: number, change: 'deleted' | null): XmlElement {
  return styledRun(text, `label-${depth}`, change)
}

export function equationRun(
  { text, isTex, change }: EquationText,
  isDisplayed: boolean,
): XmlElement {
  if (!isTex) return styledRun(text, 'text', change)
  return styledRun(text, isDisplayed && change === null ? 'display' : 'formula', change)
}

/** The ids of the styles that hide their text, by themselves or by a style that they are based on. */
export function hidingStyles(part: XmlElement | undefined): ReadonlySet<string | undefined> {
  const styles = new Map(
    childrenOf(part, 'w:style').map((style) => [style.attributes['w:styleId'], style]),
  )
  const hides = (id: string | undefined): boolean => {
    // The loop sees what it adds, and a circle adds nothing.
    const chain = new Set([id])
    for (const each of chain) {
      const style = styles.get(each)
      if (childAt(style, 'w:rPr', 'w:vanish')) return isOnAt(style, 'w:rPr', 'w:vanish')
      chain.add(valueAt(style, 'w:basedOn'))
    }
    return false
  }
  return new Set([...styles.keys()].filter(hides))
}

/** A run has one style. Of the others, only Strong means something to the converter. */
export function markRun(run: XmlElement, change: Change, isHidden: boolean): void {
  if (change === null && !isHidden) return
  const own = childAt(run, 'w:rPr')
  const bold = valueAt(own, 'w:rStyle') === 'Strong' ? [element('w:b')] : []
  const kept = own?.children.filter(isElement).filter(({ name }) => name !== 'w:rStyle') ?? []
  const properties = element('w:rPr', [
    styleElement(isHidden ? 'hidden' : 'text', change),
    ...kept,
    ...bold,
  ])
  run.children = [properties, ...run.children.filter((child) => child !== own)]
}
