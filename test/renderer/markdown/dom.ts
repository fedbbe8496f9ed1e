/** A DOM without a browser: Domino, with the few newer methods that the renderer uses. */
import { createRequire } from 'node:module'
import { afterAll, beforeAll, vi } from 'vitest'

const domino = createRequire(import.meta.url)('@mixmark-io/domino') as {
  createDocument(): Document
  impl: Record<string, { prototype: object }>
}

function append(this: Node, ...children: (Node | string)[]): void {
  for (const child of children) {
    this.appendChild(typeof child === 'string' ? document.createTextNode(child) : child)
  }
}

function prepend(this: Node, ...children: Node[]): void {
  for (const child of children.toReversed()) this.insertBefore(child, this.firstChild)
}

export function provideDom(): void {
  beforeAll(() => {
    vi.stubGlobal('document', domino.createDocument())
    for (const name of ['Node', 'HTMLOListElement', 'HTMLParagraphElement'])
      vi.stubGlobal(name, domino.impl[name])
    for (const name of ['Element', 'DocumentFragment'])
      Object.assign(domino.impl[name]!.prototype, { append, prepend })
  })
  afterAll(() => void vi.unstubAllGlobals())
}
