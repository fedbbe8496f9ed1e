import { Code, ListFilter, ListTree } from 'lucide-react'
import { useRef, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import {
  emptyCondition,
  readCondition,
  wholeFile,
} from '../../../../src-shared/views/editing/conditions.ts'
import {
  type Conjunction,
  countFilters,
  type FilterGroup,
  type FilterNode,
  newGroup,
  newNodeId,
  readFilters,
  writeFilters,
} from '../../../../src-shared/views/editing/filter-tree.ts'
import {
  joinFilters,
  type SharedFilters,
  splitFilters,
} from '../../../../src-shared/views/editing/notes-only.ts'
import { setFilters, viewsIn } from '../../../../src-shared/views/editing/view-changes.ts'
import { isSameData } from '../../../../src-shared/views/editing/yaml-data.ts'
import { IconButton } from '../../../ui/button.tsx'
import { Checkbox } from '../../../ui/form.tsx'
import { Segments } from '../../../ui/segments.tsx'
import { ConditionFields } from './condition-row.tsx'
import { Action, Field, Remove, Select } from './controls.tsx'
import { ExpressionCheck } from './expression-check.tsx'
import type { PanelProps } from './panel-props.ts'
import { type Choices, useChoices } from './property-choices.tsx'

/** Deeper groups are shown, but not offered. */
const depthMax = 3

const conjunctions: Readonly<Record<Conjunction, string>> = {
  and: t('All of these are true'),
  or: t('Any of these is true'),
  not: t('None of these is true'),
}

function newRow(): FilterNode {
  return { kind: 'condition', id: newNodeId(), condition: emptyCondition(wholeFile, 'file') }
}

/** Those of the view, and those that all views share. */
export function countAllFilters({ spec, view }: Pick<PanelProps, 'spec' | 'view'>): number {
  return countFilters(view.filters) + countFilters(splitFilters(spec.filters).others)
}

/** `isSetUp`: the view spec is new, and its filter is to hold for the views that are added later. */
export function FilterPanel({ isSetUp, ...props }: PanelProps & { readonly isSetUp: boolean }) {
  const { spec, view, actions } = props
  const choices = useChoices(props)
  const shared = splitFilters(spec.filters)
  // With several views, a new filter is most likely meant for this one.
  const hasOnlyShared =
    viewsIn(spec).length === 1 && countFilters(view.filters) === 0 && countAllFilters(props) > 0
  const [scope, setScope] = useState<'view' | 'spec'>(isSetUp || hasOnlyShared ? 'spec' : 'view')
  const options = {
    view: t('This view ({count, number})', { count: countFilters(view.filters) }),
    spec: t('All views ({count, number})', { count: countFilters(shared.others) }),
  }
  const changeShared = (change: Partial<SharedFilters>): boolean =>
    actions.changeSpec((now) =>
      setFilters(joinFilters({ ...splitFilters(now.filters), ...change }))(now),
    )
  return (
    <>
      <Segments label={t('Filters for')} options={options} value={scope} onChange={setScope} />
      {scope === 'spec' ? (
        <div className="base-item">
          <Checkbox
            checked={shared.isNotesOnly}
            onChange={(isChecked) => changeShared({ isNotesOnly: isChecked })}
          >
            <span>{t('Leave out attachments')}</span>
          </Checkbox>
        </div>
      ) : null}
      <Filters
        key={scope}
        {...props}
        choices={choices}
        filters={scope === 'view' ? (view.filters ?? undefined) : shared.others}
        onChange={(filters) =>
          scope === 'view'
            ? actions.changeView(setFilters(filters))
            : changeShared({ others: filters })
        }
      />
    </>
  )
}

interface Shared extends Pick<PanelProps, 'spec' | 'subject'> {
  readonly choices: Choices
}

interface FiltersProps extends Shared {
  readonly filters: unknown
  /** False if the view spec could not be changed. */
  readonly onChange: (filters: unknown) => boolean
}

/** Holds the rows that are not complete yet. The view spec gets only the others. */
function Filters({ filters, onChange, ...shared }: FiltersProps) {
  const read = () => (filters === undefined ? newGroup('and', [newRow()]) : readFilters(filters))
  const [tree, setTree] = useState(read)
  const [known, setKnown] = useState(filters)
  // Another device or Undo has changed them.
  if (!isSameData(known, filters)) {
    setKnown(filters)
    if (!isSameData(writeFilters(tree), filters)) setTree(read)
  }
  const latest = useRef(tree)
  latest.current = tree
  const update: Update<FilterGroup> = (change) => {
    const next = change(latest.current)
    const written = writeFilters(next)
    if (!isSameData(written, writeFilters(latest.current)) && !onChange(written)) return
    latest.current = next
    setTree(next)
  }
  return <Group {...shared} group={tree} depth={1} update={update} />
}

/** By a function, because a field may hand in its text after its row has moved or gone. */
type Update<Node> = (change: (node: Node) => Node) => void

interface GroupProps extends Shared {
  readonly group: FilterGroup
  readonly depth: number
  readonly update: Update<FilterGroup>
  readonly onRemove?: () => void
}

function Group({ group, depth, update, onRemove, ...shared }: GroupProps) {
  const setItems: Update<readonly FilterNode[]> = (change) =>
    update((now) => ({ ...now, written: undefined, items: change(now.items) }))
  const add = (node: FilterNode) => setItems((items) => [...items, node])
  return (
    <fieldset className="base-filters" aria-label={conjunctions[group.conjunction]}>
      <div className="base-row">
        <Select
          label={t('How filters combine')}
          options={conjunctions}
          value={group.conjunction}
          onChange={(conjunction) => update((now) => ({ ...now, written: undefined, conjunction }))}
        />
        {onRemove === undefined ? null : <Remove label={t('Remove group')} onClick={onRemove} />}
      </div>
      {group.items.map((node) => {
        const replace: Update<FilterNode> = (change) =>
          setItems((items) => items.map((item) => (item.id === node.id ? change(item) : item)))
        const remove = () => setItems((items) => items.filter(({ id }) => id !== node.id))
        return node.kind === 'group' ? (
          <Group
            key={node.id}
            {...shared}
            group={node}
            depth={depth + 1}
            update={(change) => replace((now) => (now.kind === 'group' ? change(now) : now))}
            onRemove={remove}
          />
        ) : (
          <Row key={node.id} {...shared} node={node} update={replace} onRemove={remove} />
        )
      })}
      <div className="base-actions">
        <Action label={t('Add filter')} onClick={() => add(newRow())} />
        {depth < depthMax ? (
          <Action
            label={t('Add filter group')}
            icon={ListTree}
            onClick={() => add(newGroup(group.conjunction === 'or' ? 'and' : 'or', [newRow()]))}
          />
        ) : null}
      </div>
    </fieldset>
  )
}

interface RowProps extends Shared {
  readonly node: Exclude<FilterNode, FilterGroup>
  readonly update: Update<FilterNode>
  readonly onRemove: () => void
}

function Row({ node, choices, update, onRemove, ...check }: RowProps) {
  const { id } = node
  const [typed, setTyped] = useState<string | null>(null)
  const text = node.kind === 'expression' ? node.text : String(writeFilters(node) ?? '')
  const asRow = text === '' ? emptyCondition(wholeFile, 'file') : readCondition(text)
  const toggle = (): void => {
    setTyped(null)
    const { written } = node
    if (node.kind === 'condition') update(() => ({ kind: 'expression', id, text, written }))
    else if (asRow !== null) update(() => ({ kind: 'condition', id, condition: asRow, written }))
  }
  return (
    <div>
      <div className="base-row">
        <div className="base-condition">
          {node.kind === 'condition' ? (
            <ConditionFields
              condition={node.condition}
              choices={choices}
              isFocused={node.written === undefined}
              onChange={(condition) =>
                update((now) =>
                  now.kind === 'condition' ? { kind: 'condition', id, condition } : now,
                )
              }
            />
          ) : (
            <Field
              className="base-field is-code"
              label={t('Expression')}
              placeholder={t('Expression')}
              value={text}
              isDeliberate
              onInput={({ currentTarget }) => setTyped(currentTarget.value)}
              onCommit={(text) => update(() => ({ kind: 'expression', id, text }))}
            />
          )}
        </div>
        <IconButton
          label={node.kind === 'condition' ? t('Edit as an expression') : t('Edit as a row')}
          blocked={
            node.kind === 'expression' && asRow === null
              ? t('A row can’t express this filter.')
              : null
          }
          onClick={toggle}
        >
          {node.kind === 'condition' ? (
            <Code size={14} aria-hidden />
          ) : (
            <ListFilter size={14} aria-hidden />
          )}
        </IconButton>
        <Remove label={t('Remove filter')} onClick={onRemove} />
      </div>
      {typed === null ? null : <ExpressionCheck {...check} text={typed} />}
    </div>
  )
}
