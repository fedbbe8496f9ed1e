import { type RefObject, useEffect } from 'react'
import { readCanvas, writeCanvas } from '../../../src-shared/canvas/canvas.ts'
import { markdownOf } from '../../../src-shared/canvas/cards.ts'
import { excerptOf, removing, selectionOf } from '../../../src-shared/canvas/edits.ts'
import { joinPassages, withDefinitions } from '../../../src-shared/markdown/moved-definitions.ts'
import { definitionsType } from '../../editor/clipboard/definitions.ts'
import { nameByTime } from '../../editor/media/file-store.ts'
import { useOpenCanvas } from './board-context.ts'
import { isInControl } from './parts.ts'
import type { Actions } from './use-actions.tsx'

/** Copied cards, as a canvas. Everything else gets their Markdown. */
const cardsType = 'application/x-quire-canvas'

/** A browser sends these events to the body unless a field has the focus. */
export function useClipboard(surface: RefObject<HTMLElement | null>, actions: Actions): void {
  const { board, canWrite } = useOpenCanvas()
  useEffect(() => {
    const hasFocus = (): boolean => {
      const target = document.activeElement
      return surface.current?.contains(target) === true && !isInControl({ target })
    }
    const copy = (event: ClipboardEvent): void => {
      const { clipboardData } = event
      if (!hasFocus() || clipboardData === null) return
      const cards = excerptOf(board.canvas(), board.state.get().selection.nodes)
      if (cards.nodes.length === 0) return
      event.preventDefault()
      const texts = cards.nodes.map(markdownOf).filter((text) => text !== '')
      clipboardData.setData('text/plain', joinPassages(texts))
      clipboardData.setData(cardsType, writeCanvas(cards))
      if (event.type !== 'cut' || !canWrite) return
      surface.current?.focus()
      board.change(removing(selectionOf(cards.nodes.map(({ id }) => id))))
    }
    const paste = (event: ClipboardEvent): void => {
      if (!canWrite || !hasFocus()) return
      event.preventDefault()
      const cards = readCanvas(event.clipboardData?.getData(cardsType) ?? '')
      const files = [...(event.clipboardData?.files ?? [])]
      const text = event.clipboardData?.getData('text/plain') ?? ''
      const definitions = event.clipboardData?.getData(definitionsType) ?? ''
      // A key on the card that has the focus would select that one again.
      surface.current?.focus()
      if (cards !== null && cards.nodes.length > 0) actions.addCopies(cards)
      else if (files.length > 0) void actions.attach(files.map(nameByTime))
      else if (text !== '')
        actions.addCard(
          actions.center(),
          withDefinitions(text, definitions).replaceAll('\r\n', '\n'),
        )
    }
    const listening = new AbortController()
    document.addEventListener('copy', copy, listening)
    document.addEventListener('cut', copy, listening)
    document.addEventListener('paste', paste, listening)
    return () => listening.abort()
  }, [surface, actions, board, canWrite])
}
