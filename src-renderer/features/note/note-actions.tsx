import { Ellipsis, FileCode, History, Paperclip, Pin, Trash2, Type } from 'lucide-react'
import type { MouseEvent } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../../src-shared/ipc/commands.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { useReadOnlyReason } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { useOrganize } from '../../notes/organize.ts'
import { IconButton } from '../../ui/button.tsx'
import { MenuButton } from '../../ui/menu-button.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { isTouch } from '../../ui/touch.ts'
import { isMarkdownOnly } from '../../workspace/command-needs.ts'
import { useDrawingMode } from '../../workspace/drawing-mode.ts'
import { isHandheld, useLayout } from '../../workspace/layout-store.ts'
import { usePane } from '../../workspace/workspace.ts'
import { ModeButton, useIsReading } from './mode-button.tsx'
import { SavedButton } from './saved-button.tsx'

type Groups = readonly (readonly CommandId[])[]

const formats: Groups = [
  [
    'format.bold',
    'format.italic',
    'format.strikethrough',
    'format.highlight',
    'format.code',
    'format.link',
  ],
  ['format.h1', 'format.h2', 'format.h3'],
  ['format.bullets', 'format.numbers', 'format.checklist'],
  ['format.quote', 'format.callout', 'format.code-block', 'format.table', 'format.divider'],
]

const ofNote: Groups = [
  ['note.title', 'note.pin', 'note.notebook', 'note.property', 'note.link', 'note.duplicate'],
  ['find.here', 'view.outline', 'view.source', 'note.history', 'note.origin'],
  ['tab.detach-beside', 'note.window'],
  ['note.share', 'note.export', 'note.pdf', 'note.html', 'note.print'],
  ['note.archive', 'note.trash'],
]

/** A touch screen has no key for the palette, and a narrow one has no room for the paper clip. */
const byTouch: Groups = [...ofNote, ['note.attach', 'app.commands']]

const ofTrashed: Groups = [
  ['find.here', 'note.history', 'note.origin'],
  ['note.share', 'note.export', 'note.print'],
  ['note.restore', 'note.purge'],
]

/** A click must not take the focus from the text. */
const leaveFocus = (event: MouseEvent): void => event.preventDefault()

/** The toolbar of a note. In a narrow pane the buttons with `is-spare` are hidden, and the menu offers their actions. */
export function NoteActions({ note }: { readonly note: NoteSummary }) {
  const { has, button, keysOf, menuItem } = useCommands()
  const blocked = useReadOnlyReason()
  const organize = useOrganize()
  // There the badge needs the room, and the bar above the keyboard has these.
  const isTight = useSelected(useLayout(), isHandheld)
  const cannotWrite = useIsReading() ? t('Leave the reading view to edit this note.') : blocked
  const mode = useDrawingMode(useStore(usePane().session))
  const isData = note.dataKind !== undefined
  const showsText = !isData && mode !== 'drawing'
  const itemsOf = (groups: Groups): readonly MenuItem[] =>
    groups.flatMap((group, at) =>
      group
        .filter((id) => has(id) && !(isData && isMarkdownOnly(id)))
        .map(menuItem)
        .map((item, row) => ({
          ...item,
          startsGroup: at > 0 && row === 0,
          // After the closing menu has returned the focus to its button, so that the command can take it.
          run: () => queueMicrotask(item.run),
        })),
    )
  return (
    <div className="note-actions">
      <SavedButton key={note.id} note={note} />
      {note.trashed || isTight || !showsText ? null : (
        <>
          <MenuButton label={t('Format')} blocked={cannotWrite} items={() => itemsOf(formats)}>
            <Type size={17} aria-hidden />
          </MenuButton>
          <IconButton
            label={t('Attach a file')}
            blocked={cannotWrite}
            onMouseDown={leaveFocus}
            {...button('note.attach')}
          >
            <Paperclip size={17} aria-hidden />
          </IconButton>
        </>
      )}
      {showsText ? <ModeButton keys={keysOf('view.reading')} /> : null}
      {mode === 'text' ? null : (
        <IconButton
          label={t('Show Markdown')}
          pressed={mode === 'markdown'}
          {...button('view.source')}
        >
          <FileCode size={17} aria-hidden />
        </IconButton>
      )}
      {has('note.history') ? (
        <IconButton className="is-spare" label={t('Version history')} {...button('note.history')}>
          <History size={17} aria-hidden />
        </IconButton>
      ) : null}
      {note.trashed ? null : (
        <>
          <IconButton
            className="is-spare"
            label={note.pinned ? t('Unpin') : t('Pin note')}
            keys={keysOf('note.pin')}
            pressed={note.pinned}
            blocked={blocked}
            onMouseDown={leaveFocus}
            onClick={() => void organize.pin([note.id])}
          >
            <Pin size={17} aria-hidden fill={note.pinned ? 'currentColor' : 'none'} />
          </IconButton>
          <IconButton
            className="is-spare"
            label={t('Move to Trash')}
            blocked={blocked}
            {...button('note.trash')}
          >
            <Trash2 size={17} aria-hidden />
          </IconButton>
        </>
      )}
      <MenuButton
        label={t('More actions')}
        items={() => itemsOf(note.trashed ? ofTrashed : isTouch() ? byTouch : ofNote)}
      >
        <Ellipsis size={17} aria-hidden />
      </MenuButton>
    </div>
  )
}
