import { useMemo, useRef } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { frontMatterOf } from '../../../../src-shared/markdown/front-matter.ts'
import { setProperty } from '../../../../src-shared/properties/set-property.ts'
import type { ViewSpecChange } from '../../../../src-shared/views/editing/rewrite.ts'
import {
  columnsIn,
  inView,
  moveItem,
  setColumnSize,
  setColumns,
  setGroup,
  setGroupOrder,
  setHandOrder,
  setSummary,
  sortBy,
  type ViewChange,
} from '../../../../src-shared/views/editing/view-changes.ts'
import { isSameData } from '../../../../src-shared/views/editing/yaml-data.ts'
import { shorten } from '../../../../src-shared/views/faults.ts'
import { errorMessage, errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { useNoteStore } from '../../../notes/notes-store.ts'
import { undoOfAdding } from '../../../notes/undo-edits.ts'
import { undoAction, useNotices } from '../../../ui/announce.ts'
import { keysWaitFor } from '../../../ui/held-keys/held-keys.ts'
import { useWorkspace } from '../../../workspace/workspace.ts'
import type { ViewActions } from '../layouts/view-actions.ts'
import type { View } from '../use-view.ts'
import type { ViewSpecWriter } from './view-spec-writer.ts'

export interface FrameActions extends ViewActions {
  /** False if it failed, which the user is told. */
  changeSpec(change: ViewSpecChange): boolean
  changeView(change: ViewChange): boolean
  changeColumns(change: (ids: readonly string[]) => readonly string[]): void
}

/** The same object on every render. `index`: the position of the view that is changed. */
export function useViewActions(
  view: View,
  index: number,
  writer: ViewSpecWriter | null,
): FrameActions {
  const bridge = useBridge()
  const notices = useNotices()
  const store = useNoteStore()
  const workspace = useWorkspace()
  const latest = useRef({ view, index, writer })
  latest.current = { view, index, writer }
  return useMemo(() => {
    /** For each change of the view spec, the latest step of the window's undo stack at that time. */
    const changes: number[] = []
    const changeSpec = (change: ViewSpecChange): boolean => {
      const { writer } = latest.current
      let isDifferent = false
      const watched: ViewSpecChange = (spec) => {
        const after = change(spec)
        isDifferent = !isSameData(spec, after)
        return after
      }
      const isDone = writer !== null && notices.report(writer.change(watched))
      if (isDone && isDifferent) changes.push(notices.nextUndo())
      return isDone
    }
    const changeView = (change: ViewChange) => changeSpec(inView(latest.current.index, change))
    const changeColumns: FrameActions['changeColumns'] = (change) => {
      const shown = latest.current.view.result?.columns.map(({ id }) => id) ?? []
      changeView((fields) => setColumns(change(columnsIn(fields, shown)))(fields))
    }
    let isCreating = false
    /** A note that the view shows in this group. `anchor`: where its title goes. */
    const prefillIn = async (...[group]: Parameters<ViewActions['newNote']>) => {
      const { request, result } = latest.current.view
      if (request === null) return null
      const asked = { ...request, group: group && JSON.stringify(group.value) }
      const { body: plain, notebook, isGroupGone } = await bridge.call('views/draft', asked)
      const property = result?.groupBy?.property ?? null
      const value = isGroupGone ? (group?.written ?? null) : null
      const set =
        property === null || value === null
          ? null
          : setProperty(plain, property, { kind: 'set', value })
      const body = set?.ok ? set.value.text : plain
      // The first line below the properties becomes the title.
      const start = frontMatterOf(body)?.end ?? 0
      const anchor = start + body.slice(start).search(/\n|$/)
      return { body, anchor, notebook }
    }
    const create = async (...[group]: Parameters<ViewActions['newNote']>): Promise<boolean> => {
      const prefill = await prefillIn(group)
      if (prefill === null) return false
      const { body, anchor, notebook } = prefill
      workspace.openTentative(notebook === null ? null : { notebook })
      if (body !== '') workspace.editors.session.get()?.prefill(body, anchor)
      return true
    }
    const describeCard: ViewActions['describeCard'] = async (group) => {
      const prefill = await prefillIn(group)
      if (prefill === null) throw new Error(t('This view can’t be changed here.'))
      const { body, anchor, notebook } = prefill
      // The cursor needs a line below the title when the note opens.
      const after = body.slice(anchor) || '\n'
      return { kind: 'card', before: body.slice(0, anchor), after, notebook }
    }
    const addCard: ViewActions['addCard'] = async (title, { before, after, notebook }, id) => {
      const body = before + title + after
      const error = await errorMessageOf(bridge.call('notes/create', { id, body, notebook }))
      if (!notices.report(error)) return error
      const undo = undoAction(await undoOfAdding(store, [id]))
      notices.notify(t('Added “{name}”.', { name: shorten(title) }), undo)
      return null
    }
    return {
      changeSpec,
      changeView,
      changeColumns,
      undo: () => {
        if ((changes.at(-1) ?? -1) < notices.nextUndo()) return false
        changes.pop()
        notices.notify(
          latest.current.writer?.undo()
            ? t('Undone: {action}', { action: t('Changed the view.') })
            : t('This can no longer be undone.'),
        )
        return true
      },
      sortBy: (id, direction) => changeView(sortBy(id, direction)),
      resizeColumn: (id, px) => changeView(setColumnSize(id, px)),
      moveColumn: (id, to) =>
        changeColumns((ids) => (ids.includes(id) ? moveItem(ids, ids.indexOf(id), to) : ids)),
      hideColumn: (id) => changeColumns((ids) => ids.filter((each) => each !== id)),
      groupBy: (id) => changeView(setGroup(id === null ? null : { id, direction: 'ASC' })),
      orderGroups: (values) => changeView(setGroupOrder(values)),
      orderByHand: (at, property) => changeSpec(inView(at, setHandOrder(property))),
      summarize: (id, name) => changeView(setSummary(id, name)),
      describeCard,
      addCard,
      newNote: (group) => {
        if (isCreating) return // a double click makes one note
        isCreating = true
        keysWaitFor(
          create(group)
            .catch((error: unknown) => notices.report(errorMessage(error)))
            .finally(() => {
              isCreating = false
            }),
        )
      },
    }
  }, [bridge, notices, store, workspace])
}
