import { type Extension, Prec, Transaction } from '@codemirror/state'
import { EditorView, keymap, tooltips } from '@codemirror/view'
import { useEffect, useRef } from 'react'
import { setting } from '../../../src-shared/canvas/edits.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { originOfFile } from '../../../src-shared/ipc/link-origin.ts'
import { textExtensions } from '../../editor/editor-setup.ts'
import { afterCompositionMs } from '../../editor/editor-view.ts'
import { element } from '../../markdown/element.ts'
import { difference, textOf } from '../../session/difference.ts'
import { sessionNote } from '../../session/note-of.ts'
import { focusedElement } from '../../ui/held-keys/holding-field.ts'
import { nonceOfPage } from '../../ui/nonce.ts'
import { gridStep, only } from './board.ts'
import { useOpenCanvas } from './board-context.ts'
import { focusPart } from './parts.ts'
import { useSurfaceActions } from './use-actions.tsx'
import { type TextInput, useTypedText } from './use-typed-text.ts'

/** A card grows with its text up to this height. */
const grownHeightMax = 600

/** Edits a card's Markdown as a note's editor does. */
export function CardEditor({ id }: { readonly id: string }) {
  const open = useOpenCanvas()
  const actions = useSurfaceActions()
  const { board, ports } = open
  const { readStored, connect } = useTypedText({ of: 'nodes', id }, 'text', t('Card text'))
  const host = useRef<HTMLDivElement>(null)
  // A rename of the canvas must not restart the editor.
  const latest = useRef({ open, actions })
  latest.current = { open, actions }
  useEffect(() => {
    const parent = host.current
    const surface = parent?.closest('.canvas-surface')
    const card = parent?.parentElement
    if (!parent || !surface || !card) return
    const popups = element('div', 'cm-editor')
    const layer = surface.appendChild(element('div', 'editor canvas-popups', popups))
    const doc = textOf(readStored())
    const view = new EditorView({
      parent,
      doc,
      selection: { anchor: doc.length },
      extensions: [
        sessionNote.of(() => originOfFile(latest.current.open.path)),
        EditorView.contentAttributes.of({ 'aria-label': t('Card text') }),
        leaveOnEscape(id),
        // Outside the card, menus keep their size at every zoom, and lie over other cards.
        tooltips({ parent: popups, tooltipSpace: () => surface.getBoundingClientRect() }),
        textExtensions(nonceOfPage()),
        ports.editor((files) => void latest.current.actions.attach(files)),
        EditorView.updateListener.of(({ docChanged }) => docChanged && typed.write()),
      ],
    })
    // A card that is too small for its text already was made so on purpose.
    const isGrowing = missingHeight(view) <= 0
    let isChanged = false
    const input: TextInput = {
      read: () => view.state.doc.toString(),
      show: (text) =>
        view.dispatch({
          changes: difference(view.state.doc, textOf(text)),
          annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
          filter: false,
        }),
      hasOpenComposition: () => view.compositionStarted,
      otherFields: () => {
        isChanged = true
        const growth = isGrowing ? growthOf(card, missingHeight(view)) : null
        // Once it has its new height, it may reach behind the toolbar.
        if (growth !== null) queueMicrotask(latest.current.actions.reveal)
        return growth
      },
    }
    const typed = connect(input)
    // The rendered text may be taller than it was in the editor.
    const fitRendered = (): void => {
      const content = card.querySelector('.canvas-content')
      const growth = content && growthOf(card, content.scrollHeight - content.clientHeight)
      if (growth) board.change(setting(only({ of: 'nodes', id }), growth), input)
    }
    view.focus()
    if (!isGrowing) view.dispatch({ scrollIntoView: true })
    const listening = new AbortController()
    const later = (run: () => void, ms = 0) => {
      setTimeout(() => listening.signal.aborted || run(), ms)
    }
    const endIfLeft = (): void => {
      const focused = focusedElement()
      // A dialog, such as that for a task's date, gives the focus back.
      if (parent.contains(focused) || layer.contains(focused) || focused?.closest('dialog')) return
      if (board.state.get().edited?.id === id) board.state.merge({ edited: null })
    }
    const onCompositionEnd = (): void => later(typed.follow, afterCompositionMs)
    view.contentDOM.addEventListener('compositionend', onCompositionEnd, listening)
    document.addEventListener('focusin', endIfLeft, listening)
    document.addEventListener('focusout', () => later(endIfLeft), listening)
    return () => {
      listening.abort()
      typed.stop()
      view.destroy()
      layer.remove()
      if (isGrowing && isChanged) queueMicrotask(fitRendered)
    }
  }, [board, ports, id, readStored, connect])
  return <div ref={host} className="editor canvas-editor nodrag nopan nowheel nokey" />
}

/** An open menu, and Vim, take the key first. */
function leaveOnEscape(id: string): Extension {
  const leave = (view: EditorView): boolean => {
    focusPart(view.dom, { of: 'nodes', id })
    return true
  }
  return Prec.high(keymap.of([{ key: 'Escape', run: leave, stopPropagation: true }]))
}

function missingHeight({ contentDOM, scrollDOM }: EditorView): number {
  return contentDOM.offsetHeight - scrollDOM.clientHeight
}

/** The height that the card needs, if that is more than it has. */
function growthOf(card: HTMLElement, missing: number): { readonly height: number } | null {
  const now = card.offsetHeight
  if (missing <= 0 || now >= grownHeightMax) return null
  return { height: Math.min(grownHeightMax, Math.ceil((now + missing) / gridStep) * gridStep) }
}
