/** KaTeX with its style sheet, as one chunk that loads with the first formula. */
import katex, { type KatexOptions } from 'katex'
import 'katex/dist/katex.min.css'

interface TreeNode {
  readonly attributes?: Record<string, string>
  readonly children?: readonly TreeNode[]
  toNode(): HTMLElement
}

const { __renderToDomTree: toTree } = katex as unknown as {
  __renderToDomTree(tex: string, options: KatexOptions): TreeNode
}

/** Throws for invalid TeX. Commands that link or load are refused, and macros and sizes are bounded. */
export function typeset(tex: string, displayMode: boolean): HTMLElement {
  const tree = toTree(tex, { displayMode, trust: false, strict: 'ignore', maxSize: 50 })
  renameStyles(tree)
  const formula = tree.toNode()
  for (const element of formula.querySelectorAll<HTMLElement>('[data-style]')) {
    element.style.cssText = element.dataset.style ?? ''
  }
  return formula
}

/** A few commands, such as `\vec`, set a `style` attribute, which the content security policy refuses. */
function renameStyles({ attributes, children = [] }: TreeNode): void {
  if (attributes?.style !== undefined) {
    attributes['data-style'] = attributes.style
    delete attributes.style
  }
  for (const child of children) renameStyles(child)
}
