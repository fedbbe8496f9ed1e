/** What the toolbar, the menu and the keys do. */

import { useReactFlow } from '@xyflow/react'
import { createContext, type RefObject, use, useMemo } from 'react'
import { assert } from '../../../src-shared/basics/assert.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Canvas } from '../../../src-shared/canvas/canvas.ts'
import { isOpened, markdownOf, noteNameOf } from '../../../src-shared/canvas/cards.ts'
import { selectionOf } from '../../../src-shared/canvas/edits.ts'
import { around, boxOf, contains, type Point } from '../../../src-shared/canvas/geometry.ts'
import { mediaKindOf } from '../../../src-shared/files/media.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { originOfFile } from '../../../src-shared/ipc/link-origin.ts'
import { linksPerRequestMax } from '../../../src-shared/ipc/links.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { errorMessage, useBridge } from '../../bridge/bridge.ts'
import type { NamedBytes } from '../../bridge/upload.ts'
import type { Size } from '../../editor/media/picture-sizes.ts'
import { asNoteLink } from '../../editor/preview/link-targets.ts'
import { useNotices } from '../../ui/announce.ts'
import { useDialogs } from '../../ui/dialogs.tsx'
import { useLinkActions } from '../../workspace/link-actions.ts'
import { cardSizeMin, gridStep, type Part } from './board.ts'
import { useOpenCanvas } from './board-context.ts'
import { elementOf } from './parts.ts'
import { CardPicker, NotePicker } from './pickers.tsx'

export const wholeView = { maxZoom: 1, padding: { x: 24, top: 40, bottom: 76 } } as const

export type Actions = ReturnType<typeof useActions>

export const ActionsContext = createContext<Actions | null>(null)

/** The actions of the surface that a card lies on. */
export function useSurfaceActions(): Actions {
  const actions = use(ActionsContext)
  assert(actions !== null, 'a card is rendered outside its surface')
  return actions
}

export function useActions(surface: RefObject<HTMLElement | null>) {
  const { board, path, ports, canWrite } = useOpenCanvas()
  const flow = useReactFlow()
  const bridge = useBridge()
  const dialogs = useDialogs()
  const links = useLinkActions()
  const { notify } = useNotices()
  return useMemo(() => {
    const from = originOfFile(path)
    const focus = (): void => surface.current?.focus()
    const focusUnlessTyping = (): void => {
      if (board.state.get().edited === null) focus()
    }
    const center = (): Point => {
      const { x, y, width, height } = surface.current?.getBoundingClientRect() ?? new DOMRect()
      return flow.screenToFlowPosition({ x: x + width / 2, y: y + height / 2 })
    }
    /** Brings the selected cards into view, unless they are new and have found room at the point. */
    const reveal = (at?: Point): void => {
      const boxes = board.selected('nodes').map(boxOf)
      const view = surface.current?.getBoundingClientRect()
      if (view === undefined || boxes.length === 0) return
      const box = around(boxes, gridStep)
      if (at !== undefined && contains(box, { ...at, width: 0, height: 0 })) return
      const start = flow.flowToScreenPosition(box)
      const end = flow.flowToScreenPosition({ x: box.x + box.width, y: box.y + box.height })
      const bottom = view.bottom - wholeView.padding.bottom
      const { x, y, zoom } = flow.getViewport()
      void flow.setViewport({
        x: x + Math.max(view.left - start.x, Math.min(0, view.right - end.x)),
        y: y + Math.max(view.top - start.y, Math.min(0, bottom - end.y)),
        zoom,
      })
    }
    const addNotes = async (ids: readonly NoteId[], at: Point): Promise<void> => {
      if (ids.length > linksPerRequestMax) return notify(t('Add fewer notes at once.'))
      try {
        const paths = await bridge.call('links/card-paths', { from, ids: [...ids] })
        board.addFiles(
          at,
          paths.filter((each) => each !== null),
        )
        reveal(at)
        focusUnlessTyping()
      } catch (error) {
        notify(errorMessage(error))
      }
    }
    const attach = async (files: readonly NamedBytes[], at = center()): Promise<void> => {
      await ports.addEach(files, async (file) => {
        const added = await ports.addFile(from, file)
        if (!added.ok) return notify(added.error)
        const isPicture = mediaKindOf(added.value.type) === 'picture'
        board.addFiles(at, [added.value.path], isPicture ? await pictureCardSize(file) : undefined)
        reveal(at)
      })
      focusUnlessTyping()
    }
    /** Edits a text or a label, and opens what another card shows. */
    const enter = (
      part: Part,
      event: MouseEvent | KeyboardEvent = new MouseEvent('click'),
    ): void => {
      const node = board.canvas().nodes.find(({ id }) => part.of === 'nodes' && id === part.id)
      if (node === undefined || !isOpened(node))
        return void (canWrite && board.state.merge({ edited: part }))
      const [link] = noteNameOf(node) === null ? [] : linksOf(markdownOf(node))
      if (link !== undefined) return links.follow(from, asNoteLink(link), event)
      elementOf(surface.current, part)?.querySelector<HTMLElement>('[role=link], button')?.click()
    }
    /** The element that has the focus may go. */
    const keepingFocus = (run: () => void) => (): void => {
      focus()
      run()
    }
    return {
      center,
      addNotes,
      attach,
      enter,
      reveal,
      addCard: (at = center(), text = ''): void => {
        board.addText(at, text)
        reveal(at)
      },
      addCopies: (cards: Canvas): void => {
        board.addCopies(center(), cards)
        reveal(center())
      },
      addGroup: (at = center()): void => {
        board.addGroup(at)
        reveal(at)
      },
      pickNote: (at = center()): void =>
        dialogs.open((props) => <NotePicker {...props} onPick={(id) => void addNotes([id], at)} />),
      pickConnection: (): void => {
        if (board.selected('nodes').length > 0)
          dialogs.open((props) => <CardPicker {...props} board={board} />)
      },
      deselect: keepingFocus(() => board.select(selectionOf([]))),
      remove: keepingFocus(board.removeSelected),
      undo: keepingFocus(board.dataText.undo),
      redo: keepingFocus(board.dataText.redo),
      pan: (by: Point): void => {
        const { x, y, zoom } = flow.getViewport()
        void flow.setViewport({ x: x - 3 * by.x, y: y - 3 * by.y, zoom })
      },
      zoomIn: (): void => void flow.zoomIn(),
      zoomOut: (): void => void flow.zoomOut(),
      showAll: (): void => void flow.fitView(wholeView),
    }
  }, [board, path, ports, canWrite, flow, bridge, dialogs, links, notify, surface])
}

const pictureSideMax = 400

/** The size of a card with the picture's proportions. Undefined: it has no pixels to count, as an SVG or a damaged file. */
async function pictureCardSize(file: NamedBytes): Promise<Size | undefined> {
  try {
    const bitmap = await createImageBitmap(new Blob([await file.slice(0, file.size).arrayBuffer()]))
    const { width, height } = bitmap
    bitmap.close()
    const scale = Math.min(1, pictureSideMax / Math.max(width, height))
    const scaleSide = (side: number): number => Math.max(cardSizeMin, Math.round(side * scale))
    return { width: scaleSide(width), height: scaleSide(height) }
  } catch (error) {
    if (error instanceof DOMException) return undefined
    throw error
  }
}
