import { type ReactNode, useDeferredValue, useEffect, useMemo, useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { linksGapMs } from '../../bridge/queries.ts'
import { useCall } from '../../bridge/use-call.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Segments } from '../../ui/segments.tsx'
import { useSelected, useStore } from '../../ui/store.ts'
import { createStoredChoice } from '../../ui/stored.ts'
import { pageTitle } from '../../workspace/tab-bar.tsx'
import { useWorkspace } from '../../workspace/workspace.ts'
import { GraphCanvas } from './graph-canvas.tsx'
import { GraphList } from './graph-list.tsx'
import { matchingNodes, modelOf } from './graph-model.ts'
import './graph.css'

const form = createStoredChoice('quire.graph-form', ['graph', 'list'])
const depth = createStoredChoice('quire.graph-depth', ['1', '2', '3'])
/** The graph of all notes is large, so it follows edits less often. In ms. */
const wholeGapMs = 3_000

interface GraphPageProps {
  /** Null: all notes. */
  readonly around: NoteId | null
  readonly before: ReactNode
}

export function GraphPage({ around, before }: GraphPageProps) {
  const store = useNoteStore()
  const workspace = useWorkspace()
  const title = useSelected(store, (state) => pageTitle({ kind: 'graph', around }, state))
  const viewKind = useStore(form)
  const steps = useStore(depth)
  const [typed, setTyped] = useState('')
  const filter = useDeferredValue(typed)
  const { data } = useCall(
    'links/graph',
    { id: around, depth: around === null ? 1 : Number(steps), dataNotes: true },
    { follows: { event: 'links', gapMs: around === null ? wholeGapMs : linksGapMs } },
  )
  const model = useMemo(() => modelOf(data ?? { nodes: [], edges: [] }, around), [data, around])
  const matches = useMemo(() => matchingNodes(model, filter), [model, filter])
  // The page's code is loaded on first use, so it may arrive after the workspace has tried to focus it.
  useEffect(() => workspace.focusIfRequested(), [workspace])
  const notes = model.nodes.length
  const summary =
    matches === null
      ? t(
          '{notes, plural, one {# note} other {# notes}}, {links, plural, one {# link} other {# links}}',
          { notes, links: model.edges.length / 2 },
        )
      : t('{matches, number} of {notes, plural, one {# note} other {# notes}}', {
          matches: matches.size,
          notes,
        })
  const View = viewKind === 'graph' ? GraphCanvas : GraphList
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        <div className="page-title">
          <h2 dir="auto">{escapeBidi(title)}</h2>
          <span role="status">{data === null ? t('Loading links…') : summary}</span>
        </div>
        <Segments
          label={t('Show as')}
          options={{ graph: t('Graph'), list: t('List') }}
          value={viewKind}
          onChange={form.set}
        />
      </header>
      <div className="graph-tools">
        <input
          type="search"
          placeholder={t('Filter')}
          aria-label={t('Filter the graph by title')}
          spellCheck={false}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
        {around === null ? null : (
          <>
            <span aria-hidden>{t('Depth')}</span>
            <Segments
              label={t('Depth')}
              options={{ 1: '1', 2: '2', 3: '3' }}
              value={steps}
              onChange={depth.set}
            />
          </>
        )}
      </div>
      <View model={model} matches={matches} />
    </>
  )
}
