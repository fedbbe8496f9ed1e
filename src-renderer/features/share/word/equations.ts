/** Rewrites an equation's TeX so that it means the same, and LibreOffice too can read what the library makes of it. */

export function wordTex(tex: string): string {
  return pairBrackets(withOperands(loneOperatorsAsText(alignedAsArray(tex))))
}

/** An operand that takes no room. */
const nothing = '\\text{\u200b}'

/**
 * LibreOffice reads the `&` of Word's aligned equations as “and”. Both align an array, whose cells must not be empty or begin with an
 * operator. Only aligned equations can have numbers.
 */
function alignedAsArray(tex: string): string {
  const aligned = /\\(begin|end)\{(?:aligned|align\*?|split)\}/g
  if (tex.search(aligned) < 0 || tex.includes('\\tag')) return tex
  return tex
    .replace(aligned, (_, edge) => (edge === 'end' ? '\\end{array}' : '\\begin{array}{rlrlrl}'))
    .replace(/(?<!\\)&/g, `${nothing}&${nothing}`)
}

const braced = String.raw`\s*\{(?:\\.|[^\\{}]|\{[^{}]*\})*\}`
const option = String.raw`\s*\[[^\]]*\]`
const command = String.raw`\\(?:[a-zA-Z]+|.)`
/** A token includes the brackets that are not drawn as they stand: those of options, of text and of `\left`. */
const tokenPattern = new RegExp(
  [
    '%.*',
    String.raw`\\begin\s*\{(?:sub)?array\}(?:${option})?${braced}`,
    String.raw`\\begin${braced}(?:(?<=\*\})${option})?`,
    String.raw`\\(?:end|text[a-z]*|[mhf]box|tag|label|operatorname|color)\*?${braced}`,
    String.raw`\\(?:\\|sqrt|smash|cfrac|x[a-zA-Z]+)${option}`,
    String.raw`\\(?:left|right|middle|not|[Bb]igg?[lrm]?)(?![a-zA-Z])\s*(?:${command}|.)`,
    command,
    '[^]',
  ].join('|'),
  'gu',
)
const sizePattern = /^\\[Bb]igg?[lrm]?(?![a-zA-Z])\s*/

/** How each bracket is written if it has no partner. */
const opening: ReadonlyMap<string, string> = new Map([
  ['(', '('],
  ['[', '['],
  ['\\{', '\\{'],
  ['\\langle', '⟨'],
  ['\\lfloor', '⌊'],
  ['\\lceil', '⌈'],
  ['\\lvert', '|'],
  ['\\lVert', '‖'],
])
const closing: ReadonlyMap<string, string> = new Map([
  [')', ')'],
  [']', ']'],
  ['\\}', '\\}'],
  ['\\rangle', '⟩'],
  ['\\rfloor', '⌋'],
  ['\\rceil', '⌉'],
  ['\\rvert', '|'],
  ['\\rVert', '‖'],
])
/** Nothing says whether a bar opens, closes or divides. */
const bars: ReadonlyMap<string, string> = new Map([
  ['|', '|'],
  ['\\vert', '|'],
  ['\\|', '‖'],
  ['\\Vert', '‖'],
])

const operators: ReadonlyMap<string, string> = new Map([
  ['*', '∗'],
  ['\\ast', '∗'],
  ['+', '+'],
  ['-', '−'],
  ['\\cdot', '⋅'],
])

/** LibreOffice reads a plain brace well, and would show a backslash before one that is text. */
function asText(symbol: string): string {
  return symbol.startsWith('\\') ? symbol : `{\\text{${symbol}}}`
}

/** LibreOffice fails on an operator without operands, as in `x^*` and `f(\cdot)`. */
function loneOperatorsAsText(tex: string): string {
  const tokens = tex.match(tokenPattern) ?? []
  const shown = [...tokens.entries()].filter(([, token]) => token.trim() !== '')
  for (const [index, [at, token]] of shown.entries()) {
    const symbol = operators.get(token)
    const around = `${shown[index - 1]?.[1]} ${shown[index + 1]?.[1]}`
    if (symbol !== undefined && /^[_^] |^[{([,] [})\],]$/.test(around)) tokens[at] = asText(symbol)
  }
  return tokens.join('')
}

const relation = /^(?:[=<>]|\\(?:approx|[gl]eq?|neq?|equiv|sim|in|to|Rightarrow|implies|iff))$/
const partStart = /^(?:$|\{|&|\\\\|\\begin)/
const partEnd = /^(?:$|\}|&|\\\\|\\end)/

/** LibreOffice also fails on a relation with one side, as in a line that goes on with `= b`. */
function withOperands(tex: string): string {
  const tokens = tex.match(tokenPattern) ?? []
  const shown = [...tokens.entries()].filter(([, token]) => token.trim() !== '')
  for (const [index, [at, token]] of shown.entries()) {
    if (!relation.test(token)) continue
    const before = partStart.test(shown[index - 1]?.[1] ?? '') ? nothing : ''
    const after = partEnd.test(shown[index + 1]?.[1] ?? '') ? nothing : ''
    tokens[at] = before + token + after
  }
  return tokens.join('')
}

const groupStart = /^(?:\{|\\(?:begin|left)(?![a-zA-Z]))/
const groupEnd = /^(?:\}|\\(?:end|right)(?![a-zA-Z]))/
/** A pair cannot span cells or rows, and would end the reach of the other commands. */
const divider =
  /^(?:&|\\\\|\\(?:middle|cr|over|atop|choose|brace|brack|rm|bf|it|sf|tt|cal)(?![a-zA-Z]))/

/**
 * LibreOffice reads a plain bracket as its own syntax, and `|` as “or”. So it fails on `(a+b)^2`, whose base is a lone `)`. Brackets
 * that have a partner in their group get `\left` and `\right`, and the others become text. No symbol is added, dropped or moved.
 */
function pairBrackets(tex: string): string {
  const written: string[] = []
  /** For each open group, its brackets that have no partner yet. */
  const groups: { at: number; bracket: string }[][] = [[]]
  let previous = ''
  for (const [token] of tex.matchAll(tokenPattern)) {
    const bracket = token.replace(sizePattern, '')
    const text = opening.get(bracket) ?? closing.get(bracket) ?? bars.get(bracket)
    const at = written.push(text === undefined ? token : asText(text)) - 1
    const open = groups.at(-1) ?? []
    const isScript = previous === '^' || previous === '_'
    if (token.trim() !== '') previous = token
    if (groupStart.test(token)) groups.push([])
    else if (groupEnd.test(token)) groups.pop()
    else if (divider.test(token)) open.length = 0
    else if (opening.has(bracket) && !isScript) open.push({ at, bracket })
    else if (closing.has(bracket) && !isScript) {
      const partner = open.pop()
      if (partner === undefined) continue
      written[partner.at] = `\\left${partner.bracket} `
      written[at] = `\\right${bracket} `
    }
  }
  return written.join('')
}
