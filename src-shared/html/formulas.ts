/** Finds formulas. KaTeX, MathJax and Wikipedia write each twice, as MathML and as visual markup; only one copy is kept. */
import {
  closest,
  type HtmlElement,
  hasClass,
  remove,
  replace,
  replaceByMarkdown,
  selectAll,
} from './dom.ts'
import { textBeside } from './lines.ts'
import { formulasInScripts, restoreMathml } from './mathjax.ts'
import { texOf } from './mathml.ts'
import { separateScripts } from './tex-scripts.ts'
import { type Formula, formulasInText, texOfPicture } from './tex-sources.ts'

const wrappers = /\b(?:katex|mwe-math|MathJax|MJX_Assistive)|^MJX-/
const oneLineHolders = /^(?:T[DH]|DEL|MARK)$/

/** Replaces the formula together with its other forms. */
function write(formula: HtmlElement, source: string): void {
  let whole = formula
  let isBlock = formula.getAttribute('display') === 'block'
  for (let up = whole.parentNode; up?.nodeType === 1; up = up.parentNode) {
    if (!wrappers.test(`${up.nodeName} ${up.getAttribute('class')}`)) break
    if (up.querySelectorAll('math').length > 1) break
    whole = up
    isBlock ||= hasClass(up, 'katex-display')
  }
  // A copy of a formula alone may lack the element around its two forms.
  const rendered = whole.nextElementSibling
  if (rendered && hasClass(rendered, 'katex-html')) remove(rendered)
  place({ element: whole, tex: source, isBlock })
}

function place({ element: whole, tex: source, isBlock }: Formula): void {
  const tex = source.trim()
  if (tex === '') remove(whole)
  else if (isBlock && !closest(whole, oneLineHolders))
    replaceByMarkdown(whole, `$$\n${tex}\n$$`, 'block')
  else {
    const line = tex.replace(/(?<!\\)%.*\n/g, '\n').replace(/\s*\n\s*/g, ' ')
    // Before a digit or another formula, the dollar sign would not end this one.
    const isJoined =
      whole.nextSibling?.nodeName.toUpperCase() === 'MATH' ||
      /^[\d$]/.test(textBeside(whole, 'nextSibling'))
    // The line through struck text does not reach into a formula.
    const shown = closest(whole, /^DEL$/) ? `\\cancel{${line}}` : line
    replaceByMarkdown(whole, `$${shown}$${isJoined ? ' ' : ''}`)
  }
}

/** Without its MathML, KaTeX stacks scripts and fractions by position alone, the lowest first. */
function convertStacks(root: HtmlElement): void {
  for (const stack of selectAll(root, '.msupsub,.mfrac,.sqrt').reverse()) {
    const levels = Array.from(stack.querySelector('.vlist')?.children ?? [])
    const [low, high] = levels.filter((level) => /[^\s\u200b]/.test(level.textContent ?? ''))
    if (low === undefined) continue
    const container = stack.ownerDocument.createElement('span')
    const add = (level: HtmlElement, name: string, before = '', after = ''): void => {
      const part = stack.ownerDocument.createElement(name)
      for (const node of [before, level, after])
        part.appendChild(typeof node === 'string' ? stack.ownerDocument.createTextNode(node) : node)
      container.appendChild(part)
    }
    if (hasClass(stack, 'sqrt')) add(low, 'span', '√(', ')')
    else if (hasClass(stack, 'mfrac')) {
      if (high) add(high, 'span', '(', ')/')
      add(low, 'span', '(', ')')
    } else {
      add(low, high || hasClass(stack.children[0] ?? stack, 'vlist-t2') ? 'sub' : 'sup')
      if (high) add(high, 'sup')
    }
    replace(stack, container)
  }
  for (const part of selectAll(root, '.katex-html span')) {
    for (const name of ['style', 'data-style']) part.removeAttribute(name)
  }
}

export function convertFormulas(root: HtmlElement): void {
  formulasInScripts(root).forEach(place)
  restoreMathml(root)
  for (const math of selectAll(root, 'math')) {
    const own = selectAll(math, 'annotation').find(
      (each) => each.getAttribute('encoding') === 'application/x-tex',
    )
    write(math, own?.textContent?.trim() || separateScripts(texOf(math)))
  }
  for (const picture of selectAll(root, 'img')) {
    const tex = texOfPicture(picture)
    if (tex !== null) write(picture, tex)
  }
  for (const drawn of selectAll(root, '.katex-display,.katex')) {
    const element = drawn.parentNode
    const tex = ['data-math', 'data-latex', 'data-tex']
      .map((name) => element?.getAttribute(name))
      .find(Boolean)
    if (element && tex) place({ element, tex, isBlock: hasClass(drawn, 'katex-display') })
  }
  formulasInText(root).forEach(place)
  convertStacks(root)
}
