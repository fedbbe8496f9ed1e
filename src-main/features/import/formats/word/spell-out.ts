/** Writes into a part of a Word file what Word shows and the converter would drop: numbers, equations and tracked changes. */
import { convertEquation } from '../../../../../src-shared/html/word-equations.ts'
import type { WordFindings } from '../../text/word-report.ts'
import { Labels } from './labels.ts'
import type { Numbering } from './numbering.ts'
import { type Change, equationRun, markRun } from './runs.ts'
import { childAt, childrenOf, element, isElement, isOnAt, valueAt, type XmlElement } from './xml.ts'

interface Context {
  readonly findings: WordFindings
  /** Null where Word does not count. */
  readonly labels: Labels | null
  /** Text boxes count by themselves. */
  readonly labelsInBoxes: Labels
  /** The codes of the open fields. */
  readonly fields: string[]
  /** The tracked change that this is inside. */
  readonly change: Change
  readonly hidingStyles: ReadonlySet<string | undefined>
  /** The style of the paragraph that this is inside. */
  readonly style?: string | undefined
}

type Rule = (node: XmlElement, context: Context, parent: XmlElement) => XmlElement[]

const changes = new Map<string, Change>([
  ['w:del', 'deleted'],
  ['w:moveFrom', 'deleted'],
  ['w:cellDel', 'deleted'],
  ['w:ins', 'inserted'],
  ['w:moveTo', 'inserted'],
  ['w:cellIns', 'inserted'],
])

/** What one author inserted and another deleted is deleted. */
function within(context: Context, change: Change | undefined): Context {
  if (!change) return context
  context.findings.hasTrackedChanges = true
  return context.change === 'deleted' ? context : { ...context, change }
}

/** Removes the marks of changes from the properties of a paragraph's end, a row or a cell. */
function takeChanges(properties: XmlElement | undefined, context: Context): Context {
  if (properties === undefined) return context
  const children = properties.children.filter(isElement)
  properties.children = children.filter(({ name }) => !changes.has(name))
  return children.reduce((inner, { name }) => within(inner, changes.get(name)), context)
}

function contentOf(node: XmlElement, context: Context): XmlElement[] {
  return node.children
    .filter(isElement)
    .flatMap((child) => (rules.get(child.name) ?? keep)(child, context, node))
}

function keep(node: XmlElement, context: Context): XmlElement[] {
  const hasContent = !node.name.endsWith('Pr') && node.children.some(isElement)
  if (hasContent) node.children = contentOf(node, context)
  return [node]
}

const paragraph: Rule = (node, context, parent) => {
  const label = context.labels?.next(node, parent, context.change)
  if (label?.isExact === false) context.findings.hasInexactNumbers = true
  if (label?.isReplaced) context.findings.hasTrackedChanges = true
  takeChanges(childAt(node, 'w:pPr', 'w:rPr'), context)
  const style = valueAt(node, 'w:pPr', 'w:pStyle')
  node.children = [...(label?.runs ?? []), ...contentOf(node, { ...context, style })]
  return [node]
}

const cell: Rule = (node, context) => {
  const merge = childAt(node, 'w:tcPr', 'w:vMerge')
  const isCovered = merge !== undefined && merge.attributes['w:val'] !== 'restart'
  const inner = takeChanges(childAt(node, 'w:tcPr'), context)
  return keep(node, isCovered ? { ...inner, labels: null } : inner)
}

/** What an equation may hold besides its signs. */
function guestsIn(node: XmlElement): XmlElement[] {
  if (/^w:(?:(?:footnote|endnote|comment)Reference|drawing|pict|object|sym)$/.test(node.name))
    return [element('w:r', [node])]
  return node.children.filter(isElement).flatMap(guestsIn)
}

/** An equation may stand between paragraphs. */
function inParagraph(runs: XmlElement[], parent: XmlElement): XmlElement[] {
  return /^w:(?:body|tc|footnote|endnote)$/.test(parent.name) ? [element('w:p', runs)] : runs
}

const equation: Rule = (node, context, parent) => {
  const runs = convertEquation(node).flatMap((version) => {
    const { change } = within(context, version.change)
    if (!version.isTex) context.findings.unconvertedEquations.push(version.text)
    return equationRun({ ...version, change }, parent.name === 'm:oMathPara')
  })
  return inParagraph([...runs, ...guestsIn(node)], parent)
}

/** Word stores no result for these fields. An equation of that kind keeps its code. */
function resultOf(code: string, { findings }: Context): XmlElement[] {
  if (/^\s*(?:AUTONUM|LISTNUM)/i.test(code)) findings.hasNumberFields = true
  const text = /^\s*EQ\s+(\S.*)/is.exec(code)?.[1]?.trim()
  if (text === undefined) return []
  findings.unconvertedEquations.push(text)
  return [element('w:t', [text])]
}

const fieldCode: Rule = (node, { fields }) => {
  if (fields.length > 0) fields[fields.length - 1] += node.children.join('')
  return [{ ...node, name: 'w:instrText' }]
}

const fieldEdge: Rule = (node, context) => {
  const type = node.attributes['w:fldCharType']
  if (type === 'begin') context.fields.push('')
  return type === 'end' ? [node, ...resultOf(context.fields.pop() ?? '', context)] : [node]
}

const simpleField: Rule = (node, context) => {
  const result = resultOf(node.attributes['w:instr'] ?? '', context)
  if (result.length > 0) node.children.push(element('w:r', result))
  return contentOf(node, context)
}

const run: Rule = (node, context) => {
  keep(node, context)
  const isHidden = childAt(node, 'w:rPr', 'w:vanish')
    ? isOnAt(node, 'w:rPr', 'w:vanish')
    : [valueAt(node, 'w:rPr', 'w:rStyle'), context.style].some((id) => context.hidingStyles.has(id))
  markRun(node, context.change, isHidden)
  return [node]
}

const tracked: Rule = (node, context) => contentOf(node, within(context, changes.get(node.name)))

const embedded: Rule = (node, context) => {
  if (/^Equation\./.test(node.attributes.ProgID ?? '')) context.findings.equationPictures++
  return [node]
}

const rules: ReadonlyMap<string, Rule> = new Map(
  Object.entries({
    'w:p': paragraph,
    'w:r': run,
    'w:tr': (node, context) => keep(node, takeChanges(childAt(node, 'w:trPr'), context)),
    'w:tc': cell,
    'w:txbxContent': (node, context) => keep(node, { ...context, labels: context.labelsInBoxes }),
    // Its choices repeat the fallback, which is all that the converter reads.
    'mc:AlternateContent': (node, context) =>
      childrenOf(node, 'mc:Fallback').flatMap((each) => contentOf(each, context)),
    'w:del': tracked,
    'w:ins': tracked,
    'w:moveFrom': tracked,
    'w:moveTo': tracked,
    'w:delText': (node) => [{ ...node, name: 'w:t' }],
    'w:instrText': fieldCode,
    'w:delInstrText': fieldCode,
    'w:fldChar': fieldEdge,
    'w:fldSimple': simpleField,
    'w:dir': contentOf,
    'w:bdo': contentOf,
    'm:oMath': equation,
    'm:oMathPara': (node, context, parent) => inParagraph(contentOf(node, context), parent),
    'o:OLEObject': embedded,
  } satisfies Record<string, Rule>),
)

/** Changes the part, and adds to `findings`. */
export function spellOut(
  part: XmlElement,
  numbering: Numbering,
  hidingStyles: Context['hidingStyles'],
  findings: WordFindings,
): void {
  const labels = new Labels(numbering)
  const labelsInBoxes = new Labels(numbering)
  keep(part, { findings, labels, labelsInBoxes, fields: [], change: null, hidingStyles })
}
