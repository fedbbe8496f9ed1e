/** Word's equations (Office Math, ECMA-376 Part 1, §22.1) as TeX. Files and the clipboard have the same elements. */
import { isFunctionName, symbols, words } from './mathml.ts'
import { isScriptSign, separateScripts } from './tex-scripts.ts'

export interface OmmlElement {
  readonly name: string
  readonly attributes: Readonly<Record<string, string>>
  readonly children: readonly (OmmlElement | string)[]
}

class NotConvertible extends Error {}

const operators = new Map(
  Object.entries({
    '∑': 'sum',
    '∏': 'prod',
    '∐': 'coprod',
    '∫': 'int',
    '∬': 'iint',
    '∭': 'iiint',
    '∮': 'oint',
    '∯': 'oiint',
    '∰': 'oiiint',
    '⋃': 'bigcup',
    '⋂': 'bigcap',
    '⋁': 'bigvee',
    '⋀': 'bigwedge',
  }),
)

const accents = new Map(
  Object.entries({
    '\u0300': 'grave',
    '\u0301': 'acute',
    '\u0302': 'hat',
    '\u0303': 'tilde',
    '\u0304': 'bar',
    '\u0305': 'overline',
    '\u0306': 'breve',
    '\u0307': 'dot',
    '\u0308': 'ddot',
    '\u030a': 'mathring',
    '\u030c': 'check',
    '\u20d0': 'overleftharpoon',
    '\u20d1': 'overrightharpoon',
    '\u20d6': 'overleftarrow',
    '\u20d7': 'vec',
    '\u20db': 'dddot',
    '\u20e1': 'overleftrightarrow',
    '^': 'hat',
    '~': 'tilde',
    '¯': 'overline',
    '‾': 'overline',
    '⏞': 'overbrace',
    '⏟': 'underbrace',
  }),
)

/** Those that can grow with their content. */
const brackets = new Map([
  ...Array.from('()[]⌊⌋⌈⌉⟨⟩/', (sign) => [sign, sign] as const),
  ...Object.entries({
    '': '.',
    '{': '\\{',
    '}': '\\}',
    '|': '\\vert ',
    '‖': '\\Vert ',
    '\u2329': '⟨',
    '\u232a': '⟩',
    '\u3008': '⟨',
    '\u3009': '⟩',
  }),
])

const fonts = new Map(
  Object.entries({
    'double-struck': 'mathbb',
    script: 'mathcal',
    fraktur: 'mathfrak',
    'sans-serif': 'mathsf',
    monospace: 'mathtt',
    b: 'mathbf',
    bi: 'boldsymbol',
  }),
)

export function elementsIn(element: OmmlElement | undefined, name: string): OmmlElement[] {
  return (element?.children ?? []).filter(
    (child): child is OmmlElement => typeof child !== 'string' && child.name === name,
  )
}

/** Undefined if the element does not set it. */
export function propertyOf(element: OmmlElement, name: string): string | undefined {
  const [property] = elementsIn(elementsIn(element, `${element.name}pr`)[0], `m:${name}`)
  return property && (property.attributes['m:val'] ?? '')
}

function isOn(element: OmmlElement, name: string, usual = false): boolean {
  const value = propertyOf(element, name)
  return value === undefined ? usual : !/^(?:0|off|false)$/.test(value)
}

export function textOf(node: OmmlElement | string): string {
  if (typeof node === 'string') return node
  if (/^(?:w:br|w:tab|br)$/.test(node.name)) return ' '
  return node.name.endsWith('pr') ? '' : node.children.map(textOf).join('')
}

function signsOf(text: string): string {
  // TeX has no place for a loose accent, or for a sign of a symbol font.
  if (/[\p{M}\p{Co}`]/u.test(text)) throw new NotConvertible()
  return text.replace(/\s+|[′^]|[^\s′^]+/g, (part) => {
    if (part === '′') return "'"
    if (part === '^') return words(part)
    return part.trim() === '' ? '\\,' : symbols(part)
  })
}

/** In a row of equations, `&` aligns and `#` sets the equation's number apart. */
function run(element: OmmlElement, isInRow: boolean): string {
  const text = textOf(element)
    .normalize('NFC')
    .replace(/[\u200b\u2061-\u2064]|\p{Variation_Selector}/gu, '')
  const signs = signsOf(text)
  if (text === '') return ''
  if (element.name === 'w:r' || isOn(element, 'nor')) return words(text)
  if (isInRow && /[&#]/.test(text))
    return signs.replaceAll('\\&', '&').replaceAll('\\#', '\\qquad ')
  const style = propertyOf(element, 'sty') ?? ''
  const font = fonts.get(propertyOf(element, 'scr') ?? '') ?? fonts.get(style)
  if (font !== undefined && /[\p{L}\d]/u.test(text)) return `\\${font}{${signs}}`
  if (style === 'p' && isFunctionName(text)) return `\\${text} `
  return style === 'p' && /[a-z]/i.test(text) ? `\\mathrm{${signs}}` : signs
}

function row(element: OmmlElement | undefined, isInRow = false): string {
  let tex = ''
  for (const child of element?.children ?? []) {
    if (typeof child === 'string') {
      if (child.trim() !== '') throw new NotConvertible()
      continue
    }
    tex += /^[mw]:r$/.test(child.name) ? run(child, isInRow) : structure(child)
  }
  return tex
}

const base = (tex: string): string =>
  /^(?:[\p{L}\d]|[\d.]+|\\\w+ )$/u.test(tex) && !isScriptSign(tex) ? tex : `{${tex}}`

function scripts(sub: string, sup: string): string {
  const raised = /^'+$/.test(sup) ? '\\prime '.repeat(sup.length) : sup
  return (sub && `_{${sub}}`) + (sup && `^{${raised}}`)
}

function delimited(element: OmmlElement): string {
  const open = propertyOf(element, 'begchr') ?? '('
  const close = propertyOf(element, 'endchr') ?? ')'
  const content = elementsIn(element, 'm:e')
    .map((each) => row(each))
    .join(signsOf(propertyOf(element, 'sepchr') ?? '|') || '\\,')
  return brackets.has(open) && brackets.has(close)
    ? `\\left${brackets.get(open)}${content}\\right${brackets.get(close)}`
    : signsOf(open) + content + signsOf(close)
}

/** `side` is where a sign goes that is no accent of TeX. */
function accented(sign: string, tex: string, side: 'over' | 'under'): string {
  const accent = accents.get(sign)
  return accent ? `\\${accent}{${tex}}` : `\\${side}set{${signsOf(sign)}}{${tex}}`
}

function limited(tex: string, limit: string, side: 'over' | 'under'): string {
  const takesLimits = /^\\(?:lim|min|max|sup|inf) $/.test(tex)
  if (!takesLimits) return `\\${side}set{${limit}}{${tex}}`
  return tex + (side === 'under' ? scripts(limit, '') : scripts('', limit))
}

function environment(name: string, rows: readonly string[]): string {
  return `\\begin{${name}}${rows.join(' \\\\ ')}\\end{${name}}`
}

function structure(element: OmmlElement): string {
  const part = (name: string): string =>
    isOn(element, `${name}hide`) ? '' : row(elementsIn(element, `m:${name}`)[0])
  const isAtTop = propertyOf(element, 'pos') === 'top'
  switch (element.name) {
    case 'm:f':
      // Also where Word draws a slash: after a digit, 1/4 would read as 11/4.
      return propertyOf(element, 'type') === 'noBar'
        ? `{${part('num')}\\atop ${part('den')}}`
        : `\\frac{${part('num')}}{${part('den')}}`
    case 'm:ssub':
    case 'm:ssup':
    case 'm:ssubsup':
      return base(part('e')) + scripts(part('sub'), part('sup'))
    case 'm:spre':
      return `{}${scripts(part('sub'), part('sup'))}${base(part('e'))}`
    case 'm:rad': {
      const degree = part('deg')
      return `\\sqrt${degree && `[${base(degree)}]`}{${part('e')}}`
    }
    case 'm:nary': {
      const sign = propertyOf(element, 'chr') || '∫'
      const operator = operators.get(sign) ?? `mathop{${signsOf(sign)}}`
      return `\\${operator}${scripts(part('sub'), part('sup'))} ${part('e')}`
    }
    case 'm:d':
      return delimited(element)
    case 'm:func': {
      const name = part('fname')
      if (isFunctionName(name)) return `\\${name} ${part('e')}`
      return `${name}${/^\\\w+ /.test(name) ? '' : '\\,'}${part('e')}`
    }
    case 'm:acc':
      return accented(propertyOf(element, 'chr') || '\u0302', part('e'), 'over')
    case 'm:groupchr':
      return accented(propertyOf(element, 'chr') || '⏟', part('e'), isAtTop ? 'over' : 'under')
    case 'm:bar':
      return `\\${isAtTop ? 'over' : 'under'}line{${part('e')}}`
    case 'm:limlow':
      return limited(part('e'), part('lim'), 'under')
    case 'm:limupp':
      return limited(part('e'), part('lim'), 'over')
    case 'm:box':
      return part('e')
    case 'm:borderbox': {
      const isStruck = ['h', 'v', 'bltr', 'tlbr'].some((way) => isOn(element, `strike${way}`))
      return `\\${isStruck ? 'cancel' : 'boxed'}{${part('e')}}`
    }
    case 'm:phant':
      return isOn(element, 'show', true) ? part('e') : `\\phantom{${part('e')}}`
    case 'm:m': {
      const cellsOf = (line: OmmlElement) => elementsIn(line, 'm:e').map((cell) => row(cell))
      const rows = elementsIn(element, 'm:mr').map((line) => cellsOf(line).join(' & '))
      return environment('matrix', rows)
    }
    case 'm:eqarr': {
      const rows = elementsIn(element, 'm:e').map((line) => row(line, true))
      return environment(rows.some((each) => /(?<!\\)&/.test(each)) ? 'aligned' : 'gathered', rows)
    }
    default:
      if (element.name.endsWith('pr')) return ''
      if (/^(?:m:|w:(?:sym|drawing|pict|object)$)/.test(element.name)) throw new NotConvertible()
      // Bookmarks, links and the like.
      return row(element)
  }
}

/** Null if TeX has no form for a part of it. The names of the elements are in lower case. */
export function texOfOmml(equation: OmmlElement): string | null {
  try {
    return (
      separateScripts(row(equation))
        .replace(/(?<=\d),(?=\d)/g, '{,}')
        // Markdown would see a link.
        .replace(/\](?=\()|\[(?=\[)/g, '$& ')
        .trim()
    )
  } catch (cause) {
    if (cause instanceof NotConvertible) return null
    throw cause
  }
}
