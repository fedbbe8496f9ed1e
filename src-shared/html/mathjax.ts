/** What MathJax leaves in a page that was saved or copied after it ran. */
import { classOf, type HtmlElement, isElement, remove, replace, selectAll } from './dom.ts'
import { textIn } from './lines.ts'
import type { Formula } from './tex-sources.ts'

/** Version 2 keeps the TeX in a script, after a preview and the drawn formula. Those two are removed. */
export function formulasInScripts(root: HtmlElement): Formula[] {
  for (const status of selectAll(root, '.MathJax_Preview')) {
    if (/\bMathJax(?!_Preview)/.test(classOf(status.nextElementSibling ?? status))) remove(status)
  }
  return selectAll(root, 'script').flatMap((script) => {
    const type = script.getAttribute('type') ?? ''
    const tex = textIn(script).replace(/^%\s*<!\[CDATA\[|%\s*\]\]>$/g, '')
    if (!type.startsWith('math/tex') || tex === '') return []
    for (let node = script.previousSibling, next = node; node; node = next) {
      next = node.previousSibling
      if (isElement(node) && /\b(?:MathJax|mjx-chtml)/.test(classOf(node))) remove(node)
      else if (isElement(node) || textIn(node) !== '') break
    }
    return { element: script, tex, isBlock: type.includes('display') }
  })
}

/** Where each of MathML's arguments stands among the drawn ones, which go from top to bottom. */
const drawnOrders: Readonly<Record<string, readonly number[]>> = {
  msubsup: [0, 2, 1],
  munderover: [1, 2, 0],
  mover: [1, 0],
  mroot: [1, 0],
}

function charactersOf(token: HtmlElement): string {
  // A style sheet supplies each character, by a class that has its code.
  const characters = selectAll(token, 'mjx-c,mjx-utext,mjx-stretchy-v,mjx-stretchy-h').map(
    (each) => {
      const code = /\bmjx-c([\dA-F]{2,5})\b/.exec(classOf(each))?.[1]
      return code ? String.fromCodePoint(Number.parseInt(code, 16)) : each.textContent
    },
  )
  return characters.join('') || textIn(token)
}

function mathmlOf(drawn: HtmlElement): HtmlElement[] {
  const name = drawn.nodeName.toLowerCase().replace('mjx-', '').replace('texatom', 'mrow')
  if (name === 'surd') return []
  const element = drawn.ownerDocument.createElement(name)
  if (/^m(?:[inos]|text)$/.test(name)) {
    element.textContent = charactersOf(drawn)
    return [element]
  }
  const parts = Array.from(drawn.children).flatMap(mathmlOf)
  const isBox = name === 'munder' && drawn.parentNode?.parentNode?.nodeName === 'MJX-MUNDEROVER'
  if (!name.startsWith('m') || isBox) return parts
  const hasScripts = drawn.getAttribute('limits') === 'false'
  const order = drawnOrders[hasScripts ? 'msubsup' : name]
  for (const part of order?.length === parts.length ? order.map((at) => parts[at]) : parts)
    if (part) element.appendChild(part)
  return [element]
}

/** Later versions draw with elements that are named after those of MathML, and may leave the MathML itself out. */
export function restoreMathml(root: HtmlElement): void {
  for (const drawn of selectAll(root, 'mjx-math')) {
    const [math] = drawn.parentNode?.querySelector('math') ? [] : mathmlOf(drawn)
    if (math === undefined) continue
    if (drawn.getAttribute('display') === 'true') math.setAttribute('display', 'block')
    replace(drawn, math)
  }
}
