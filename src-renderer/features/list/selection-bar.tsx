import { Archive, FolderInput, type LucideIcon, Pin, RotateCcw, Tag, Trash2, X } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../../src-shared/ipc/commands.ts'
import { useCommands } from '../../commands/commands.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useSelection } from '../../notes/selection.ts'
import { IconButton } from '../../ui/button.tsx'
import { formatShortcut } from '../../ui/keys.ts'
import { useSelected, useStore } from '../../ui/store.ts'

type Actions = readonly (readonly [CommandId, LucideIcon])[]

const usual: Actions = [
  ['note.pin', Pin],
  ['note.notebook', FolderInput],
  ['note.tags', Tag],
  ['note.archive', Archive],
  ['note.trash', Trash2],
]
const inTrash: Actions = [
  ['note.restore', RotateCcw],
  ['note.purge', Trash2],
]

/** Says how many notes are selected, and offers what can be done with them. It is below the list, so that no row moves. */
export function SelectionBar() {
  const { has, run, labelOf, keysOf, disabledReason } = useCommands()
  const { picked, isSelecting } = useSelection()
  const { filter, current } = useStore(useBrowse())
  const ids = useStore(picked)
  const count = ids.size
  // The labels depend on whether the notes are pinned or archived.
  useSelected(useNoteStore(), ({ byId }) => (count === 0 ? null : byId))
  if (!useStore(isSelecting) && [...ids].every((id) => id === current)) return null
  return (
    <div className="selection-bar">
      <span role="status">
        {t('{count, plural, one {# note} other {# notes}} selected', { count })}
      </span>
      <span className="selection-actions">
        {(filter.kind === 'trash' ? inTrash : usual)
          .filter(([id]) => has(id))
          .map(([id, Icon]) => (
            <IconButton
              key={id}
              label={labelOf(id)}
              keys={keysOf(id)}
              blocked={count === 0 ? t('Select a note first.') : disabledReason(id)}
              onClick={() => run(id)}
            >
              <Icon size={16} aria-hidden />
            </IconButton>
          ))}
        <IconButton
          label={t('Clear selection')}
          keys={formatShortcut('Escape')}
          onClick={() => picked.set(new Set())}
        >
          <X size={16} aria-hidden />
        </IconButton>
      </span>
    </div>
  )
}
