/** Shows the linked note while the pointer rests on a link. */

import { syntaxTree } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { createRoot } from 'react-dom/client'
import { anchorOf, linkNameOf } from '../../../src-shared/links/note-links.ts'
import { linkInValue } from '../../../src-shared/markdown/front-matter-links.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { closestNode } from '../../../src-shared/markdown/syntax-nodes.ts'
import { unlessLost } from '../../bridge/bridge.ts'
import { linkOf } from '../../editor/preview/link-targets.ts'
import { element } from '../../editor/preview/widgets.ts'
import { scopedPlugin } from '../../editor/scoped-plugin.ts'
import { noteOf } from '../../session/note-of.ts'
import { type ContentPorts, linkedContent } from './linked-content.ts'

const restMs = 450
/** Time to move the pointer from the link into the preview. */
const leaveMs = 250

export function hoverPreview(ports: ContentPorts): Extension {
  return scopedPlugin((view, signal) => {
    let hovered: Element | null = null
    let timer: ReturnType<typeof setTimeout> | undefined
    let close: (() => void) | null = null
    const hide = (): void => {
      clearTimeout(timer)
      hovered = null
      close?.()
      close = null
    }
    const leave = (): void => {
      hovered = null
      clearTimeout(timer)
      timer = setTimeout(hide, leaveMs)
    }
    const show = async (anchor: Element): Promise<void> => {
      const link = anchor.isConnected ? linkBehind(view, anchor) : null
      const name = link === null ? null : linkNameOf(link)
      if (link === null || name === null) return
      const target = await ports.store.resolve(noteOf(view.state), name)
      const { Anchored } = await import('../../ui/popup.tsx')
      if (target === null || hovered !== anchor || !anchor.isConnected) return
      const content = linkedContent(ports, view, { target, anchor: anchorOf(link) }, [])
      const box = element('div', 'link-preview', [content.element])
      box.role = 'tooltip'
      box.addEventListener('mouseenter', () => clearTimeout(timer))
      box.addEventListener('mouseleave', leave)
      const onClick = ({ target }: Event) => (target as Element).closest('[role=link]') && leave()
      box.addEventListener('click', onClick, true)
      // The editor may redraw the link while the preview is open.
      const rect = anchor.getBoundingClientRect()
      const at = { getBoundingClientRect: () => rect }
      const host = document.body.appendChild(element('div', ''))
      const root = createRoot(host)
      root.render(<Anchored ref={(parent) => parent?.append(box)} anchor={at} roomMin="40vh" />)
      close = () => {
        content.destroy()
        queueMicrotask(() => root.unmount())
        host.remove()
      }
    }
    const onMove = ({ target, buttons }: MouseEvent): void => {
      const found =
        target instanceof Element && buttons === 0 ? target.closest('.md-link, [data-link]') : null
      const link = found?.closest('.note-embed, .is-source') === null ? found : null
      if (link === hovered) return
      if (link === null) return leave()
      hide()
      hovered = link
      timer = setTimeout(() => void show(link).catch(unlessLost), restMs)
    }
    // The editor's own handlers get no events from inside widgets, such as the properties.
    const options = { signal, capture: true }
    const text = view.contentDOM
    text.addEventListener('mousemove', onMove, options)
    text.addEventListener('mouseleave', ({ target }) => target === text && leave(), options)
    text.addEventListener('mousedown', hide, options)
    view.scrollDOM.addEventListener('wheel', hide, { ...options, passive: true })
    addEventListener('keydown', ({ key }) => /^(?:Control|Meta)$/.test(key) || hide(), options)
    signal.addEventListener('abort', hide)
    return { update: ({ docChanged }) => docChanged && hovered?.isConnected === false && hide() }
  })
}

/** A link in a widget carries its source in `data-link`. */
function linkBehind(view: EditorView, anchor: Element): MarkdownLink | null {
  const source = anchor.getAttribute('data-link')
  if (source !== null) return linkInValue(source)
  const inner = syntaxTree(view.state).resolveInner(view.posAtDOM(anchor), 1)
  const node = closestNode(inner, 'WikiLink', 'WikiEmbed', 'Link')
  return node && linkOf(view.state, node)
}
