/** Finds TeX that a page has outside MathML: in its text for a script to draw, or as the source of a picture. */
import { percentDecodedOrNull } from '../basics/utf8.ts'
import { classOf, type HtmlElement, type HtmlNode, isElement, remove, selectAll } from './dom.ts'

export interface Formula {
  /** What it replaces. */
  readonly element: HtmlElement
  readonly tex: string
  readonly isBlock: boolean
}

/** In UTF-16 units. It bounds the search for the end of a formula in text. */
export const texLengthMax = 4000

const delimited = new RegExp(
  [
    String.raw`\\[\\$]`,
    String.raw`\\\((?<inline>.{1,${texLengthMax}}?)\\\)`,
    String.raw`\\\[(?<brackets>.{1,${texLengthMax}}?)\\\]`,
    String.raw`\$\$(?<dollars>.{1,${texLengthMax}}?)\$\$`,
    String.raw`(?<environment>\\begin\{(?<name>\w+\*?)\}.{1,${texLengthMax}}?\\end\{\k<name>\})`,
    String.raw`\$(?!\s)(?<dollar>[^$]{1,${texLengthMax}})(?<![\s\\])\$(?!\d)`,
  ].join('|'),
  'gs',
)

/** Replaces each formula in a run of texts and line breaks by an element. */
function splitRun(run: readonly HtmlNode[], takesDollars: boolean): Formula[] {
  const [first] = run
  // No parsed text has a null character.
  const text = run.map((node) => (isElement(node) ? '\0' : node.textContent)).join('')
  if (first === undefined || !/[\\$]/.test(text)) return []
  const { ownerDocument: document, parentNode: parent } = first
  const writeText = (part: string): void => {
    for (const each of part.match(/\0|[^\0]+/g) ?? []) {
      const node = each === '\0' ? document.createElement('br') : document.createTextNode(each)
      parent?.insertBefore(node, first)
    }
  }
  const formulas: Formula[] = []
  let end = 0
  for (const { 0: whole, index, groups = {} } of text.matchAll(delimited)) {
    const { inline, brackets, dollars, environment, dollar } = groups
    const block = brackets ?? dollars ?? environment
    const tex = block ?? inline ?? (takesDollars ? dollar : undefined)
    if (tex === undefined) continue
    writeText(text.slice(end, index))
    const element = document.createElement('span')
    parent?.insertBefore(element, first)
    formulas.push({ element, tex: tex.replace(/\0\n?/g, '\n'), isBlock: block !== undefined })
    end = index + whole.length
  }
  writeText(text.slice(end))
  for (const node of run) remove(node)
  return formulas
}

function runsIn(element: HtmlElement): HtmlNode[][] {
  if (/^(?:HEAD|TITLE|PRE|CODE|KBD|SAMP|SCRIPT|STYLE|TEXTAREA)$/.test(element.nodeName)) return []
  // Sphinx excludes the whole page, and then names its formulas.
  if (/(?:tex2jax|mathjax)_ignore/.test(classOf(element))) return []
  let run: HtmlNode[] = []
  const runs = [[run]]
  for (let node = element.firstChild; node; node = node.nextSibling) {
    if (node.nodeType === 3 || node.nodeName === 'BR') run.push(node)
    else if (isElement(node)) {
      run = []
      runs.push(runsIn(node), [run])
    }
  }
  return runs.flat()
}

/** Delimiters count only on a page that loads MathJax or KaTeX, or in an element that is named a formula. */
export function formulasInText(root: HtmlElement): Formula[] {
  const scripts = selectAll(root, 'script')
    .filter((script) => !script.getAttribute('type')?.includes('json'))
    .map((each) => `${each.getAttribute('src')} ${each.getAttribute('id')} ${each.textContent}`)
    .filter((script) => /mathjax|katex|renderMathIn|tex-(?:mml|chtml|svg)/i.test(script))
  const split = (element: HtmlElement, takesDollars: boolean): Formula[] =>
    runsIn(element).flatMap((run) => splitRun(run, takesDollars))
  const named = selectAll(root, '.math,.arithmatex,.math-container').flatMap((each) =>
    split(each, true),
  )
  if (scripts.length === 0) return named
  // Single dollar signs are a setting, which may be in another file. Then a command between two of them tells.
  const takesDollars =
    /(?:\[|left:)\s*["']\$["']/.test(scripts.join()) ||
    runsIn(root)
      .flat()
      .some((node) =>
        /(?<!\$)\$(?!\s)[^$\\]*\\[a-z]{2}[^$]*(?<!\s)\$(?![\d$])/.test(node.textContent ?? ''),
      )
  return [...named, ...split(root, takesDollars)]
}

/** The TeX that a picture was drawn from, or null. A picture that is a file of the user's stays one. */
export function texOfPicture(picture: HtmlElement): string | null {
  const description = picture.getAttribute('alt') ?? ''
  const address = picture.getAttribute('src') ?? ''
  // Wikipedia hides its MathML, so a copy has only the picture.
  if (/\bmwe-math-fallback/.test(classOf(picture))) return description || null
  if (!/^(?:https?:)?\/\//.test(address)) return null
  const isNamed = /(?:^|\s)(?:la)?tex(?:\s|$)/.test(classOf(picture))
  if (description && (isNamed || /^\$*\\[a-z]{2,}\{/.test(description)))
    return description.replace(/^\$+|\$+$/g, '')
  const [, parameter] = /[?&](?:latex|tex|math|cht=tx&chl)=([^&]+)/.exec(address) ?? []
  const [, query = ''] = /latex[^?]*\?([^&]+)$/.exec(address) ?? []
  const tex = percentDecodedOrNull(parameter?.replaceAll('+', ' ') ?? query)
  return tex !== null && /[\\^]/.test(tex) ? tex : null
}
