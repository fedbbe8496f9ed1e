import { CalendarDays, Kanban, LayoutGrid, Table2 } from 'lucide-react'
import { lazy, Suspense } from 'react'
import { isViewSpec } from '../../../src-shared/files/media.ts'
import { msg } from '../../../src-shared/i18n/translate.ts'
import { slashEntries } from '../../editor/formatting/slash-menu.ts'
import type { PrintView } from '../../editor/preview/view-fence.ts'
import { Contained } from '../../ui/contained.tsx'
import { useStore } from '../../ui/store.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { FileViewer } from '../../workspace/file-viewer.ts'
import type { Services } from '../../workspace/services.ts'
import { chosenView, fenceKeys, fileKeys } from './hosts/chosen-views.ts'
import { fenceBlocks } from './hosts/fence-block.ts'
import { insertView } from './hosts/insert-view.ts'
import { mounts } from './hosts/view-element.ts'
import { inlineValues, ViewWidget, viewFences } from './hosts/view-widget.ts'
import { Overlays } from './overlays.tsx'

const Portals = lazy(async () => ({ default: (await import('./hosts/portals.tsx')).Portals }))
const loadPages = () => import('./hosts/view-spec-page.tsx')
const ViewSpecPage = lazy(async () => ({ default: (await loadPages()).ViewSpecPage }))
const ViewSpecNote = lazy(async () => ({ default: (await loadPages()).ViewSpecNote }))
const ViewSpecVersion = lazy(async () => ({ default: (await loadPages()).ViewSpecVersion }))
const loadPrinting = () => import('./printed-view.ts')

/** `.base` files, embedded and in a tab. */
export const viewSpecViewer = ({ bridge }: Services): FileViewer => ({
  shows: isViewSpec,
  waitsForBytes: true,
  embed: ({ file: { path, note: dataNote, isHere }, found, fragment, note }) =>
    new ViewWidget({
      origin: {
        kind: 'file',
        path,
        dataNote,
        isHere,
        view: fragment.trim(),
        hasLink: found.from < found.to,
      },
      note,
    }),
  locationOf: (fragment) => (fragment === '' ? {} : { view: fragment }),
  print: async ({ file: { path }, fragment, note, content }, picture) => {
    const file = content ?? (await bridge.call('files/text', { path }))
    if (file.kind !== 'text') return null
    const named = fragment.trim()
    const view = chosenView(fileKeys(note, path, named)) ?? (named || undefined)
    return (await loadPrinting()).printView(bridge, { source: file.text, view, note }, picture)
  },
  Page: ViewSpecPage,
})

export function viewPrinter({ bridge }: Services): PrintView {
  return async (source, note, picture, language) => {
    const view = language === 'base' ? chosenView(fenceKeys(note, source)) : undefined
    return (await loadPrinting()).printView(bridge, { source, language, view, note }, picture)
  }
}

export function viewsFeature({ workspace }: Services): Feature {
  const inserting = (layout: Parameters<typeof insertView>[0]) => (): void => {
    const view = workspace.editors.editor.get()
    view?.focus()
    if (view !== null) insertView(layout)(view)
  }
  const also = 'base database query notes'
  return {
    commands: {
      'format.table-view': inserting('table'),
      'format.cards-view': inserting('cards'),
      'format.board-view': inserting('board'),
      'format.calendar-view': inserting('calendar'),
    },
    editor: [
      viewFences,
      inlineValues,
      fenceBlocks,
      slashEntries.of([
        { label: msg('Table view'), icon: Table2, run: insertView('table'), also },
        {
          label: msg('Card view'),
          icon: LayoutGrid,
          run: insertView('cards'),
          also: `${also} cards gallery`,
        },
        {
          label: msg('Board view'),
          icon: Kanban,
          run: insertView('board'),
          also: `${also} kanban`,
        },
        {
          label: msg('Calendar view'),
          icon: CalendarDays,
          run: insertView('calendar'),
          also: `${also} month date`,
        },
      ]),
    ],
    slots: {
      window: InWindow,
      dataNote: (props) => props.kind === 'base' && <ViewSpecNote {...props} />,
      dataVersion: (props) => props.kind === 'base' && <ViewSpecVersion {...props} />,
    },
  }
}

function InWindow() {
  return (
    <>
      <ViewsInNotes />
      <Overlays />
    </>
  )
}

function ViewsInNotes() {
  const all = useStore(mounts)
  return all.length === 0 ? null : (
    <Contained fallback={null}>
      <Suspense>
        <Portals mounts={all} />
      </Suspense>
    </Contained>
  )
}
