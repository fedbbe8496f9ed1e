import { Plus } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { TaskFilter } from '../../../src-shared/ipc/daily.ts'
import { useCommands } from '../../commands/commands.ts'
import { notebookRows, sidebarCountsOf, tagRowsOf } from '../../notes/browse.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { IconButton } from '../../ui/button.tsx'
import { createStore, useSelected, useStore } from '../../ui/store.ts'

/** It outlasts a visit to a task's note, but not the window. */
export const taskFilter = createStore<TaskFilter>({ words: '', notebook: '', tag: '' })

export function FilterBar() {
  const { run } = useCommands()
  const filter = useStore(taskFilter)
  const counts = useSelected(useNoteStore(), ({ byId }) => sidebarCountsOf(byId))
  const choices = [
    {
      part: 'notebook',
      label: t('Notebook'),
      any: t('All notebooks'),
      rows: notebookRows(counts, []),
    },
    { part: 'tag', label: t('Tag'), any: t('All tags'), rows: tagRowsOf(counts) },
  ] as const
  return (
    <div className="task-filters">
      <IconButton label={t('Add a task…')} onClick={() => run('task.add')}>
        <Plus size={18} aria-hidden />
      </IconButton>
      <input
        type="search"
        aria-label={t('Filter tasks')}
        placeholder={t('Filter tasks')}
        value={filter.words}
        onChange={({ target }) => taskFilter.merge({ words: target.value })}
      />
      {choices.map(({ part, label, any, rows }) => (
        <select
          key={part}
          aria-label={label}
          value={filter[part]}
          onChange={({ target }) => taskFilter.merge({ [part]: target.value })}
        >
          {/* The chosen name stays listed when its last note goes. */}
          {[...new Set(['', ...rows.map(({ path }) => path), filter[part]])].map((name) => (
            <option key={name} value={name}>
              {escapeBidi(name) || any}
            </option>
          ))}
        </select>
      ))}
    </div>
  )
}
