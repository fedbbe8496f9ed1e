import {
  Book,
  GitMerge,
  Hash,
  type LucideIcon,
  NotebookText,
  Paperclip,
  Pin,
  Plus,
  Trash2,
} from 'lucide-react'
import { type DragEvent, memo, type ReactNode, useState } from 'react'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { classes, IconButton } from '../../ui/button.tsx'
import { inFigures, plainly } from '../../ui/number-format.ts'
import { useStore } from '../../ui/store.ts'
import { useNotes } from '../notes.ts'
import { type Filter, placesOf, sameFilter, shelvesOf } from './browse.ts'
import { draggedNotes, isNotes } from './drag-out.ts'
import './places-nav.css'

interface PlacesNavProps {
  /** The notes screen is not shown, so no entry is highlighted. */
  readonly isElsewhere: boolean
  readonly onChosen: () => void
}

/** The sidebar's filters: all notes, pinned, trash, notebooks and tags; and the list of files. Most are drop targets for notes. */
export function PlacesNav({ isElsewhere, onChosen }: PlacesNavProps) {
  const notes = useNotes()
  const { organise } = notes
  const { filter } = useStore(notes.browse)
  const { phase, byId } = useStore(notes.store)
  const places = placesOf(byId)
  const shelves = shelvesOf(places, useStore(organise.empty))
  const item = (to: Filter, more: Omit<PlaceProps, 'isCurrent' | 'onShow' | 'onMenu'>) => (
    <Place
      key={more.label}
      {...more}
      isCurrent={!isElsewhere && sameFilter(filter, to)}
      onShow={() => {
        notes.browse.show(to)
        onChosen()
      }}
      onMenu={(x, y) => {
        if (to.kind !== 'notebook' && to.kind !== 'tag') return
        notes.browse.show(to)
        notes.menu.set({ about: to.kind, x, y })
      }}
    />
  )
  return (
    <nav className="places" aria-label="Notes">
      <ul>
        {item({ kind: 'all' }, { label: 'All notes', icon: NotebookText, number: places.all })}
        {item({ kind: 'pinned' }, { label: 'Pinned', icon: Pin, number: places.pinned })}
        <li>
          <button
            type="button"
            className="place depth-0"
            aria-haspopup="dialog"
            onClick={() => {
              notes.asked.set('files')
              onChosen()
            }}
          >
            <PlaceLabel icon={Paperclip} label="Files" number={0} />
          </button>
        </li>
        {item(
          { kind: 'trash' },
          {
            label: 'Trash',
            icon: Trash2,
            number: places.trash,
            onNotes: (ids) => void notes.trashAll(ids),
          },
        )}
        {places.review === 0 && filter.kind !== 'review'
          ? null
          : item(
              { kind: 'review' },
              { label: 'Edited on both', icon: GitMerge, number: places.review },
            )}
      </ul>
      <Heading words="Notebooks">
        <IconButton label="Add a notebook" onClick={() => notes.asked.set('new-notebook')}>
          <Plus size={14} aria-hidden />
        </IconButton>
      </Heading>
      <ul>
        {shelves.map(({ notebook, name, depth, notes: number }) =>
          item(
            { kind: 'notebook', notebook },
            {
              label: plainly(notebook),
              name: plainly(name),
              depth,
              icon: Book,
              number,
              onNotes: (ids) => void organise.file(ids, notebook),
            },
          ),
        )}
      </ul>
      {shelves.length > 0 || phase === 'loading' ? null : <p className="places-none">None yet.</p>}
      {places.tags.length === 0 ? null : (
        <>
          <Heading words="Tags" />
          <ul>
            {places.tags.map(({ tag, notes: number }) =>
              item(
                { kind: 'tag', tag },
                {
                  label: plainly(tag),
                  icon: Hash,
                  number,
                  onNotes: (ids) => void organise.tag(ids, tag),
                },
              ),
            )}
          </ul>
        </>
      )}
    </nav>
  )
}

function Heading({ words, children }: { readonly words: string; readonly children?: ReactNode }) {
  return (
    <div className="places-heading">
      <h2 className="side-heading">{words}</h2>
      {children}
    </div>
  )
}

interface PlaceProps {
  readonly label: string
  /** Shown instead of the label: the last segment of a notebook's path. */
  readonly name?: string
  readonly depth?: number
  readonly icon: LucideIcon
  readonly number: number
  readonly isCurrent: boolean
  readonly onShow: () => void
  readonly onMenu: (x: number, y: number) => void
  /** Notes were dropped here. */
  readonly onNotes?: (ids: readonly NoteId[]) => void
}

function Place(props: PlaceProps) {
  const { label, name, depth = 0, icon, number, isCurrent, onShow, onMenu, onNotes } = props
  const [isOver, setOver] = useState(false)
  const over = (event: DragEvent): void => {
    if (onNotes === undefined || !isNotes(event.dataTransfer)) return
    event.preventDefault()
    event.dataTransfer.dropEffect = 'move'
    setOver(true)
  }
  const drop = (event: DragEvent): void => {
    setOver(false)
    const ids = draggedNotes(event.dataTransfer)
    if (ids.length === 0) return
    event.preventDefault()
    onNotes?.(ids)
  }
  return (
    <li>
      <button
        type="button"
        className={classes('place', `depth-${Math.min(depth, 5)}`, isOver && 'is-over')}
        title={label}
        aria-current={isCurrent ? 'page' : undefined}
        onClick={onShow}
        onContextMenu={(event) => {
          event.preventDefault()
          const { left, bottom } = event.currentTarget.getBoundingClientRect()
          // A menu opened by keyboard has no pointer position.
          event.clientX === 0 ? onMenu(left, bottom) : onMenu(event.clientX, event.clientY)
        }}
        onDragOver={over}
        onDragLeave={() => setOver(false)}
        onDrop={drop}
      >
        <PlaceLabel icon={icon} label={name ?? label} number={number} />
      </button>
    </li>
  )
}

interface PlaceLabelProps {
  readonly icon: LucideIcon
  readonly label: string
  readonly number: number
}

/** Memoised, because the notes change with every keystroke but the counts rarely do. */
const PlaceLabel = memo(function PlaceLabel({ icon: Icon, label, number }: PlaceLabelProps) {
  return (
    <>
      <Icon size={15} aria-hidden />
      <span className="place-name">{label}</span>
      <span className="place-count">{number === 0 ? '' : inFigures(number)}</span>
    </>
  )
})
