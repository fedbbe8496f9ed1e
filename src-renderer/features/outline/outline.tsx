import { ensureSyntaxTree, syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import type { Tree } from '@lezer/common'
import { X } from 'lucide-react'
import { useEffect, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { plainTextOfNode } from '../../../src-shared/markdown/plain-text.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { levelOf } from '../../editor/folding/fold-ranges.ts'
import { showsOutline } from '../../editor/view-settings.ts'
import { whenSettled } from '../../editor/view-updates.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { IconButton } from '../../ui/button.tsx'
import { pagePanels, useClosedByBack } from '../../ui/overlays.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { isTouch } from '../../ui/touch.ts'
import { useLayout } from '../../workspace/layout-store.ts'
import { usePane } from '../../workspace/workspace.ts'
import './outline.css'

interface Entry extends Span {
  /** How many headings stand above it in the hierarchy. */
  readonly depth: number
  readonly text: string
}

/** Further headings are not listed. */
const headingsMax = 2_000
const sliceMs = 10

function entriesOf(state: EditorState, tree: Tree): readonly Entry[] {
  const entries: Entry[] = []
  const read = (from: number, to: number) => state.sliceDoc(from, to)
  let above: number[] = []
  for (
    let node = tree.topNode.firstChild;
    node && entries.length < headingsMax;
    node = node.nextSibling
  ) {
    const level = levelOf(node)
    if (level === null) continue
    above = [...above.filter((each) => each < level), level]
    const text = plainTextOfNode(node, read).replace(/\s+/g, ' ').trim()
    const to = state.doc.lineAt(node.from).to
    entries.push({ depth: above.length - 1, text, from: node.from, to })
  }
  return entries
}

/** The headings, read again when typing pauses. Null until the note is parsed. */
function useEntries(view: EditorView): readonly Entry[] | null {
  const [read, setRead] = useState<{ view: EditorView; entries: readonly Entry[] }>()
  useEffect(() => {
    const run = (signal: AbortSignal): void => {
      if (signal.aborted) return
      const tree = ensureSyntaxTree(view.state, view.state.doc.length, sliceMs)
      if (tree === null) setTimeout(run, sliceMs, signal)
      else setRead({ view, entries: entriesOf(view.state, tree) })
    }
    return whenSettled(view, ({ docChanged }) => docChanged, run)
  }, [view])
  return read?.view === view ? read.entries : null
}

/** How far below the editor's top a heading begins to count as the one being read, in CSS pixels. */
const readingLine = 80

const close = (): void => showsOutline.set(false)

export function Outline() {
  // Null while a note opens. The outline keeps its room meanwhile.
  const view = useStore(usePane().editor)
  const isShown = useStore(showsOutline)
  // On a wide screen it is a part of the layout, as the sidebar is.
  const isWide = useSelected(useLayout(), ({ mode }) => mode === 'wide')
  useClosedByBack(close, isShown && !isWide, pagePanels)
  if (!isShown) return null
  return (
    <div className="outline">
      <div className="outline-bar">
        <span>{t('Outline')}</span>
        <IconButton label={t('Close outline')} onClick={close}>
          <X size={15} aria-hidden />
        </IconButton>
      </div>
      {view === null ? null : <Headings view={view} />}
    </div>
  )
}

function Headings({ view }: { readonly view: EditorView }) {
  const entries = useEntries(view)
  const [current, setCurrent] = useState(-1)
  useEffect(() => {
    const follow = (): void => {
      const top = view.scrollDOM.getBoundingClientRect().top + readingLine - view.documentTop
      const at = view.lineBlockAtHeight(top).from
      setCurrent(entries?.findLastIndex(({ from }) => from <= at) ?? -1)
    }
    follow()
    view.scrollDOM.addEventListener('scroll', follow, { passive: true })
    return () => view.scrollDOM.removeEventListener('scroll', follow)
  }, [view, entries])
  const jump = (index: number, button: HTMLElement): void => {
    // The text may have changed since the list was made.
    const { state } = view
    const tree = ensureSyntaxTree(state, state.doc.length) ?? syntaxTree(state)
    const entry = entriesOf(state, tree)[index]
    if (entry === undefined) return
    const effects = EditorView.scrollIntoView(entry.from, { y: 'start', yMargin: 24 })
    view.dispatch({ selection: { anchor: entry.to }, effects })
    if (!isTouch()) view.focus()
    const panel = button.closest('.outline')
    if (panel !== null && getComputedStyle(panel).position === 'absolute') close()
  }
  return (
    <>
      {entries?.length === 0 ? <p className="outline-empty">{t('Headings appear here.')}</p> : null}
      <ul aria-label={t('Outline')}>
        {entries?.map(({ depth, text }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: headings may be equal, and hold no state
          <li key={index}>
            <button
              type="button"
              dir="auto"
              style={{ paddingInlineStart: 10 + depth * 14 }}
              aria-current={index === current ? 'location' : undefined}
              onClick={({ currentTarget }) => jump(index, currentTarget)}
            >
              {escapeBidi(text) || t('Untitled')}
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}
