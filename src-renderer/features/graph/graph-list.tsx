import { ChevronRight } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { ShowMore } from '../../ui/button.tsx'
import { displayTitle, OpenButton } from '../../workspace/open-button.tsx'
import type { GraphProps } from './graph-canvas.tsx'
import { degreeOf, type GraphModel, type GraphNode } from './graph-model.ts'

/** How many notes are listed at first, and added by "Show more". */
const pageSize = 100

/** The graph as text: the best linked notes first, each with the notes that it links to and from. */
export function GraphList({ model, matches }: GraphProps) {
  const { center, byDegree } = model
  const ordered = center < 0 ? byDegree : [center, ...byDegree.filter((at) => at !== center)]
  const visible = matches === null ? ordered : ordered.filter((at) => matches.has(at))
  return (
    <div className="page-scroll graph-list" tabIndex={-1} data-page-focus>
      <Nodes label={t('Notes in the graph')} model={model} nodes={visible}>
        {(node) => <Row model={model} node={node} isCenter={node === model.nodes[center]} />}
      </Nodes>
    </div>
  )
}

interface NodesProps {
  readonly label: string
  readonly model: GraphModel
  readonly nodes: readonly number[]
  readonly children: (node: GraphNode) => ReactNode
}

function Nodes({ label, model, nodes, children }: NodesProps) {
  const [limit, setLimit] = useState(pageSize)
  const listed = nodes.slice(0, limit).flatMap((at) => model.nodes[at] ?? [])
  return (
    <>
      <ul aria-label={label}>
        {listed.map((node) => (
          <li key={node.id}>{children(node)}</li>
        ))}
      </ul>
      <ShowMore count={nodes.length - limit} onClick={() => setLimit(limit + pageSize)} />
    </>
  )
}

interface RowProps {
  readonly model: GraphModel
  readonly node: GraphNode
  readonly isCenter: boolean
}

function Row({ model, node, isCenter }: RowProps) {
  const [isOpen, setOpen] = useState(isCenter)
  const title = displayTitle(node.title)
  const links = t('{count, plural, one {# link} other {# links}}', { count: degreeOf(node) })
  const neighbors = (heading: string, nodes: readonly number[]) =>
    nodes.length === 0 ? null : (
      <div className="graph-neighbours">
        <span>{heading}</span>
        <Nodes label={`${title}: ${heading}`} model={model} nodes={nodes}>
          {(other) => (
            <OpenButton id={other.id} className="graph-neighbour">
              {displayTitle(other.title)}
            </OpenButton>
          )}
        </Nodes>
      </div>
    )
  return (
    <>
      <div className="graph-row">
        <OpenButton id={node.id} className="graph-note">
          {title}
        </OpenButton>
        {degreeOf(node) === 0 ? (
          <span className="graph-links">{t('No links')}</span>
        ) : (
          <button
            type="button"
            className="open-button graph-links"
            aria-label={t('{count, plural, one {# link} other {# links}} for {title}', {
              count: degreeOf(node),
              title,
            })}
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            {links} <ChevronRight size={13} aria-hidden />
          </button>
        )}
      </div>
      {isOpen ? neighbors(t('Links to'), node.outgoing) : null}
      {isOpen ? neighbors(t('Linked from'), node.incoming) : null}
    </>
  )
}
