/** What a Word equation becomes: a formula, two if it has tracked changes, or its characters if TeX has no form for it. */
import { elementsIn, type OmmlElement, propertyOf, texOfOmml, textOf } from './omml.ts'

export interface EquationText {
  /** TeX, or else the equation's characters. Never empty. */
  readonly text: string
  readonly isTex: boolean
  readonly change: 'deleted' | 'inserted' | null
}

const deletion = /^(?:w:)?(?:del|movefrom)$/
const insertion = /^(?:w:)?(?:ins|moveto)$/

type Child = OmmlElement | string

/** An HTML parser does not keep the case of names. */
function inLowerCase(element: OmmlElement): OmmlElement {
  const children = element.children.map((each) =>
    typeof each === 'string' ? each : inLowerCase(each),
  )
  return { ...element, name: element.name.toLowerCase(), children }
}

/** Whether the fraction's bar, the root's sign or the like is part of such a change. */
function isControlIn(element: OmmlElement, change: RegExp): boolean {
  const holds = (each: Child): boolean =>
    typeof each !== 'string' && (change.test(each.name) || each.children.some(holds))
  return elementsIn(elementsIn(element, `${element.name}pr`)[0], 'm:ctrlpr').some(holds)
}

/** The equation without one kind of change, and without the codes of its fields. */
function versionOf(equation: OmmlElement, absent: RegExp): OmmlElement {
  let isInCode = false
  const keep = (node: Child): Child[] => {
    if (typeof node === 'string') return isInCode ? [] : [node]
    if (absent.test(node.name)) return []
    if (node.name === 'w:fldchar') isInCode = node.attributes['w:fldCharType'] === 'begin'
    const children = node.children.flatMap(keep)
    if (deletion.test(node.name) || insertion.test(node.name)) return children
    if (!isControlIn(node, absent)) return [{ ...node, children }]
    // What was inside stays, unless it is marked too.
    const inside = (part: Child): Child[] => {
      if (typeof part === 'string' || part.name.endsWith('pr')) return []
      return part.name === 'm:mr' ? part.children.flatMap(inside) : [...part.children]
    }
    return children.flatMap(inside)
  }
  return { ...equation, children: equation.children.flatMap(keep) }
}

const signsBefore = new Map([
  ['m:den', '/'],
  ['m:sub', '_'],
  ['m:sup', '^'],
])

const hasRuns = (element: OmmlElement): boolean => elementsIn(element, 'm:r').length > 0

/** The characters on one line. Each part of a structure is in parentheses, so that no two numbers run together. */
function linear(node: Child): string {
  if (typeof node === 'string' || /^[mw]:r$|pr$/.test(node.name)) return textOf(node)
  const content = node.children.map(linear).join('')
  if (content === '' || !node.name.startsWith('m:')) return content
  const isPart = /^m:(?:e|num|den|su[bp]|deg|lim|mr)$/.test(node.name) || hasRuns(node)
  if (isPart) return `${signsBefore.get(node.name) ?? ''}(${content})`
  const usual = { 'm:nary': '∫', 'm:rad': '√', 'm:acc': '^', 'm:bar': '‾' }[node.name] ?? ''
  const sign = propertyOf(node, 'chr') ?? propertyOf(node, 'begchr') ?? usual
  return sign + content + (propertyOf(node, 'endchr') ?? '')
}

function convert(version: OmmlElement, change: EquationText['change']): EquationText {
  const tex = texOfOmml(version)
  if (tex !== null) return { text: textOf(version).trim() && tex, isTex: true, change }
  return { text: version.children.map(linear).join('').trim() || '?', isTex: false, change }
}

/** `equation` is an `m:oMath`. */
export function convertEquation(equation: OmmlElement): EquationText[] {
  const whole = inLowerCase(equation)
  const before = convert(versionOf(whole, insertion), 'deleted')
  const after = convert(versionOf(whole, deletion), 'inserted')
  const texts = before.text === after.text ? [{ ...after, change: null }] : [before, after]
  return texts.filter(({ text }) => text !== '')
}
