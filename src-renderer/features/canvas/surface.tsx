import { Background, ConnectionMode, ReactFlow, useReactFlow, type Viewport } from '@xyflow/react'
import {
  type DragEvent,
  type FocusEvent,
  type KeyboardEvent,
  type MouseEvent,
  memo,
  type PointerEvent,
  useEffect,
  useRef,
  useState,
} from 'react'
import { wordsOf } from '../../../src-shared/canvas/cards.ts'
import { selectionOf } from '../../../src-shared/canvas/edits.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { highlightPatterns, readQuery } from '../../../src-shared/notes/query.ts'
import { draggedNotes, isNotes } from '../../notes/drag-out.ts'
import { showMenu } from '../../ui/show-menu.tsx'
import { useLinkActions } from '../../workspace/link-actions.ts'
import { gridStep, only, type Part } from './board.ts'
import { useOpenCanvas } from './board-context.ts'
import { Card } from './card.tsx'
import { Connection } from './connection.tsx'
import { actionFor } from './keys.ts'
import { menuItems } from './menu.ts'
import { isInControl, partAt } from './parts.ts'
import { Toolbar } from './toolbar.tsx'
import { ActionsContext, useActions, wholeView } from './use-actions.tsx'
import { useClipboard } from './use-clipboard.ts'
import { useGraph } from './use-graph.ts'

const nodeTypes = { card: Card }
const edgeTypes = { connection: Connection }
const snapGrid: [number, number] = [gridStep / 2, gridStep / 2]
const multiSelectionKeys = ['Control', 'Meta']
const cardHelp = t('Press Enter to edit or open, the arrow keys to move, and Delete to remove.')
const ariaLabels = {
  'node.a11yDescription.default': cardHelp,
  'node.a11yDescription.keyboardDisabled': cardHelp,
  'edge.a11yDescription.default': t('Press Enter to edit the label, and Delete to remove.'),
}

/** By path: where the user was when they left the tab. It is not saved in the file. */
const viewports = new Map<string, Viewport>()

/** The plane with the cards. `find`: the words that a search has found on it. */
export const Surface = memo(function Surface({ find }: { readonly find: string | undefined }) {
  const open = useOpenCanvas()
  const { board, path, canWrite } = open
  const flow = useReactFlow()
  const links = useLinkActions()
  const surface = useRef<HTMLDivElement>(null)
  /** A second tap on a card does what a double click does. */
  const tapped = useRef<Part | null>(null)
  const actions = useActions(surface)
  const graph = useGraph(board)
  const [start] = useState(() => {
    const defaultViewport = viewports.get(path)
    return defaultViewport ? { defaultViewport } : { fitView: graph.nodes.length > 0 }
  })
  useFound(find)
  useClipboard(surface, actions)
  const pointOf = ({ clientX: x, clientY: y }: MouseEvent) => flow.screenToFlowPosition({ x, y })

  const selectFocused = (target: Element): void => {
    const part = target.matches('[data-id]') ? partAt(target) : null
    if (part !== null && !board.state.get().selection[part.of].has(part.id))
      board.select(only(part))
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!event.ctrlKey && !event.metaKey) selectFocused(event.target as Element)
    const run = isInControl(event) ? undefined : actionFor(event.nativeEvent, open, actions)
    if (run === undefined) return
    event.preventDefault()
    event.stopPropagation()
    run()
  }
  const onFocus = ({ target }: FocusEvent): void => {
    // A click selects by itself, and may add to the selection.
    if (target.matches(':focus-visible')) selectFocused(target)
  }
  const onDoubleClick = (event: MouseEvent): void => {
    if (isInControl(event) || (event.target as Element).closest('a, .canvas-tools, button')) return
    const part = partAt(event.target)
    if (part !== null) actions.enter(part, event.nativeEvent)
    else if (canWrite) actions.addCard(pointOf(event))
  }
  const onContextMenu = (event: MouseEvent): void => {
    const target = event.target as Element
    if (!canWrite || isInControl(event) || target.closest('[role=link], .canvas-tools')) return
    event.preventDefault()
    const part = partAt(target)
    if (target.matches('.react-flow__pane')) board.select(selectionOf([]))
    else if (part && !board.state.get().selection[part.of].has(part.id)) board.select(only(part))
    const items = menuItems(board, actions, pointOf(event))
    showMenu(event.currentTarget, { x: event.clientX, y: event.clientY }, items)
  }
  const onPointerDown = ({ target, pointerType }: PointerEvent): void => {
    const part = pointerType === 'touch' ? partAt(target) : null
    tapped.current = part && board.state.get().selection[part.of].has(part.id) ? part : null
  }
  const onClick = (event: MouseEvent): void => {
    const isOnControl =
      isInControl(event) || (event.target as Element).closest('a, button, [role=link]')
    if (tapped.current !== null && !isOnControl) actions.enter(tapped.current, event.nativeEvent)
    // The library's credit is a link, which must not leave the app unasked.
    const credit = (event.target as Element).closest<HTMLAnchorElement>(
      '.react-flow__attribution a',
    )
    if (credit === null) return
    event.preventDefault()
    links.openAddress(credit.href)
  }
  const accepts = (event: DragEvent): boolean => {
    const isAccepted = canWrite && isNotes(event.dataTransfer)
    if (isAccepted) event.preventDefault()
    return isAccepted
  }
  // The import takes notes, folders and exports before they get here.
  const onDrop = (event: DragEvent): void => {
    const { dataTransfer, defaultPrevented } = event
    // The editor of a card has taken it.
    if (defaultPrevented) return
    if (accepts(event)) return void actions.addNotes(draggedNotes(dataTransfer), pointOf(event))
    if (!canWrite || dataTransfer.files.length === 0) return
    event.preventDefault()
    void actions.attach([...dataTransfer.files], pointOf(event))
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only listens for the application inside.
    // biome-ignore lint/a11y/useKeyWithClickEvents: a link takes Enter by itself.
    <div
      ref={surface}
      className="canvas-surface canvas-look"
      tabIndex={-1}
      data-page-focus
      data-undo
      data-takes-files={canWrite ? 'attachments' : undefined}
      onKeyDownCapture={onKeyDown}
      onFocus={onFocus}
      onPointerDownCapture={onPointerDown}
      onClick={onClick}
      onDoubleClick={onDoubleClick}
      onContextMenu={onContextMenu}
      onDragEnter={accepts}
      onDragOver={accepts}
      onDrop={onDrop}
    >
      <Toolbar actions={actions} />
      <ActionsContext value={actions}>
        <ReactFlow
          {...graph}
          {...start}
          aria-label={t('Canvas')}
          ariaLabelConfig={ariaLabels}
          nodeTypes={nodeTypes}
          edgeTypes={edgeTypes}
          fitViewOptions={wholeView}
          minZoom={0.02}
          onMoveEnd={(_, viewport) => viewports.set(path, viewport)}
          panOnScroll
          panOnScrollSpeed={1}
          zoomOnDoubleClick={false}
          nodesDraggable={canWrite}
          nodesConnectable={canWrite}
          connectionMode={ConnectionMode.Loose}
          connectOnClick={false}
          snapToGrid
          snapGrid={snapGrid}
          zIndexMode="manual"
          elevateNodesOnSelect={false}
          multiSelectionKeyCode={multiSelectionKeys}
          // The library would take these keys in the whole window.
          deleteKeyCode={null}
          panActivationKeyCode={null}
        >
          <Background gap={gridStep} />
        </ReactFlow>
      </ActionsContext>
      {graph.nodes.length > 0 ? null : (
        <p className="canvas-hint">
          {canWrite
            ? t('Double-click to add a card, or drag a note here.')
            : t('This canvas is empty.')}
        </p>
      )}
    </div>
  )
})

/** Selects the cards that have the words, and shows them. */
function useFound(find: string | undefined): void {
  const { board } = useOpenCanvas()
  const { fitView } = useReactFlow()
  useEffect(() => {
    const patterns = highlightPatterns(readQuery(find ?? ''))
    const nodes = board
      .canvas()
      .nodes.filter((node) => patterns.some((pattern) => wordsOf(node).search(pattern) >= 0))
    if (nodes.length === 0) return
    board.select(selectionOf(nodes.map(({ id }) => id)))
    void fitView({ ...wholeView, nodes })
  }, [find, board, fitView])
}
