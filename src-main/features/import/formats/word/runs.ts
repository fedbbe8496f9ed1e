/** Runs in styles of our own, which carry numbers, formulas and tracked changes through the converter into its HTML. */
import type { EquationText } from '../../../../../src-shared/html/word-equations.ts'
import { levelsMax } from './numbering.ts'
import { childAt, element, isElement, valueAt, type XmlElement } from './xml.ts'

export type Change = EquationText['change']

const source = "annotation[encoding='application/x-tex']"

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

/** A run has one style. Of the others, only Strong means something to the converter. */
export function markRun(run: XmlElement, change: Change): void {
  if (change === null) return
  const own = childAt(run, 'w:rPr')
  const bold = valueAt(own, 'w:rStyle') === 'Strong' ? [element('w:b')] : []
  const kept = own?.children.filter(isElement).filter(({ name }) => name !== 'w:rStyle') ?? []
  const properties = element('w:rPr', [styleElement('text', change), ...kept, ...bold])
  run.children = [properties, ...run.children.filter((child) => child !== own)]
}
