/** MathML as TeX. A browser leaves a formula's own TeX off the clipboard, and many pages have none. */
import type { HtmlElement } from './dom.ts'
import { isScriptSign } from './tex-scripts.ts'

const functions =
  /^(?:(?:arc)?(?:sin|cos|tan)|sinh|cosh|tanh|cot|sec|csc|log|ln|lg|exp|lim|min|max|sup|inf|det|gcd)$/

const signs: Readonly<Record<string, string>> = {
  '−': '-',
  '′': '\\prime ',
  '∑': '\\sum ',
  '∏': '\\prod ',
  '∫': '\\int ',
  '∞': '\\infty ',
  '±': '\\pm ',
  '×': '\\times ',
  '⋅': '\\cdot ',
  '|': '\\vert ',
  '∣': '\\vert ',
  '\\': '\\backslash ',
  '^': '\\wedge ',
  '~': '\\sim ',
}

const accents: Readonly<Record<string, string>> = {
  '^': 'hat',
  ˆ: 'hat',
  '~': 'tilde',
  '˜': 'tilde',
  '¯': 'overline',
  '‾': 'overline',
  ˉ: 'bar',
  '˙': 'dot',
  '¨': 'ddot',
  '→': 'vec',
  '\u20d7': 'vec',
  '⏞': 'overbrace',
}

const variants: Readonly<Record<string, string>> = {
  bold: 'mathbf',
  'bold-italic': 'boldsymbol',
  'double-struck': 'mathbb',
  script: 'mathcal',
  fraktur: 'mathfrak',
}

const nameOf = (element: HtmlElement): string => element.nodeName.toLowerCase().replace(/.*:/, '')

export const isFunctionName = (text: string): boolean => functions.test(text)

export function symbols(text: string): string {
  return text
    .replace(/[\u2061-\u2064]/g, '')
    .replace(/[\u{1d434}-\u{1d467}]/gu, (italic) => italic.normalize('NFKC'))
    .trim()
    .replace(/\s+|./gu, (sign) => {
      if (/\s/.test(sign)) return '\\,'
      return signs[sign] ?? ('{}$%&#_'.includes(sign) ? `\\${sign}` : sign)
    })
}

function token(element: HtmlElement): string {
  const text = symbols(element.textContent ?? '')
  const variant = variants[element.getAttribute('mathvariant') ?? '']
  if (variant !== undefined) return `\\${variant}{${text}}`
  if (functions.test(text)) return `\\${text} `
  if (nameOf(element) === 'mn') return text.replace(/(?<!\\),/g, '{,}')
  return /^[a-z]{2,}$/i.test(text) ? `\\mathrm{${text}}` : text
}

export function words(text: string): string {
  const escaped = text
    .replace(/\s+/g, ' ')
    .replace(/[\\^~]/g, (sign) => (sign === '\\' ? '∖' : `\\${sign}`))
    .replace(/[{}$%&#_]|(?<=\\[~^])/g, (sign) => (sign === '' ? '{}' : `\\${sign}`))
  return escaped.trim() === '' ? '\\,' : `\\text{${escaped}}`
}

/** Two numbers in a row must not become one. */
function row(parts: readonly string[]): string {
  return parts.reduce(
    (tex, part) => tex + (/\d/.test(tex.slice(-1)) && /^\d/.test(part) ? '\\,' : '') + part,
    '',
  )
}

const group = (tex: string): string => (/^[a-z\d]$/i.test(tex) ? tex : `{${tex}}`)
const base = (tex: string): string =>
  /^(?:.|[\d.]+|\\\w+ )$/u.test(tex) && !isScriptSign(tex) ? tex : `{${tex}}`

function scripts([sub = '', sup = '']: readonly string[]): string {
  return (sub && `_${group(sub)}`) + (sup && `^${group(sup)}`)
}

function multiscripts(children: readonly HtmlElement[], parts: readonly string[]): string {
  const found = children.findIndex((child) => nameOf(child) === 'mprescripts')
  const split = found < 0 ? parts.length : found
  const pairs = (all: readonly string[]): string[] =>
    all.flatMap((_, at) => (at % 2 === 0 ? [scripts(all.slice(at, at + 2))] : []))
  const before = pairs(parts.slice(split + 1)).map((pair) => `{}${pair}`)
  return before.join('') + base(parts[0] ?? '') + pairs(parts.slice(1, split)).join('{}')
}

export function texOf(element: HtmlElement): string {
  const name = nameOf(element)
  if (/^m[ino]$/.test(name)) return token(element)
  if (name === 'mtext' || name === 'ms') return words(element.textContent ?? '')
  const children = Array.from(element.children)
  const parts = children.map(texOf)
  const [first = '', second = '', third = ''] = parts
  const mark = children[1]?.textContent?.trim() ?? ''
  const takesLimits = /^\\(?:sum|prod|int|lim|min|max|sup|inf) $/.test(first)
  switch (name) {
    case 'annotation':
    case 'annotation-xml':
      return ''
    case 'semantics':
    case 'maction':
      return first
    case 'mspace':
      return '\\,'
    case 'mphantom':
      return `\\phantom{${row(parts)}}`
    case 'msup':
      return base(first) + scripts(['', second])
    case 'msub':
    case 'msubsup':
      return base(first) + scripts([second, third])
    case 'mmultiscripts':
      return multiscripts(children, parts)
    case 'mfrac':
      return /^0[a-z]*$/.test(element.getAttribute('linethickness') ?? '')
        ? `{${first}\\atop ${second}}`
        : `\\frac{${first}}{${second}}`
    case 'msqrt':
      return `\\sqrt{${row(parts)}}`
    case 'mroot':
      return `\\sqrt[${second}]{${first}}`
    case 'mover':
      return accents[mark] ? `\\${accents[mark]}{${first}}` : `\\overset{${second}}{${first}}`
    case 'munder':
      if (/^[_‾]$/.test(mark)) return `\\underline{${first}}`
      return takesLimits ? first + scripts([second]) : `\\underset{${second}}{${first}}`
    case 'munderover':
      if (takesLimits) return first + scripts([second, third])
      return `\\overset{${third}}{\\underset{${second}}{${first}}}`
    case 'menclose':
      return `\\${/strike/.test(element.getAttribute('notation') ?? '') ? 'cancel' : 'boxed'}{${row(parts)}}`
    case 'mfenced': {
      const sign = (key: string, usual: string) => symbols(element.getAttribute(key) ?? usual)
      return sign('open', '(') + parts.join(sign('separators', ',') || '\\,') + sign('close', ')')
    }
    case 'mtable':
      return `\\begin{matrix}${parts.join(' \\\\ ')}\\end{matrix}`
    case 'mtr':
    case 'mlabeledtr':
      return parts.join(' & ')
    default:
      return children.length === 0 ? symbols(element.textContent ?? '') : row(parts)
  }
}
