import { Ellipsis, FileCode, Paperclip, Type } from 'lucide-react'
import { type MouseEvent, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../../src-shared/ipc/commands.ts'
import { useReadOnlyReason } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { IconButton } from '../../ui/button.tsx'
import { MenuButton } from '../../ui/menu-button.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { showMenu } from '../../ui/show-menu.tsx'
import { useSelected, useStore } from '../../ui/store.ts'
import { isTouch } from '../../ui/touch.ts'
import { isMarkdownOnly } from '../../workspace/command-needs.ts'
import { useDrawingMode } from '../../workspace/drawing-mode.ts'
import { isHandheld, useLayout } from '../../workspace/layout-store.ts'
import { usePane } from '../../workspace/workspace.ts'
import { ModeButton, useIsReading } from './mode-button.tsx'
import { SavedButton } from './saved-button.tsx'
import type { SteadyNote } from './use-note.ts'

/** `export` leads to a menu of the `fileFormats`. */
type Entry = CommandId | 'export'
type Groups = readonly (readonly Entry[])[]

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
  ['format.footnote'],
]

const fileFormats: Groups = [['note.export', 'note.pdf', 'note.word', 'note.html']]

const ofNote: Groups = [
  ['note.pin', 'note.title', 'note.notebook', 'note.property'],
  ['find.here', 'view.outline', 'note.history'],
  ['note.share', 'export', 'note.print'],
  ['note.archive', 'note.trash'],
]

/** Restore and Delete are in the strip above the note. */
const ofTrashed: Groups = [
  ['find.here', 'note.history'],
  ['note.share', 'export', 'note.print'],
]

/** A touch screen has no key for the palette, and a narrow one has no room for the paper clip. */
function menuOf({ trashed }: SteadyNote, isTight: boolean): Groups {
  if (trashed) return ofTrashed
  if (isTight) return [...ofNote, ['note.attach', 'app.commands']]
  return isTouch() ? [...ofNote, ['app.commands']] : ofNote
}

/** A click must not take the focus from the text. */
const leaveFocus = (event: MouseEvent): void => event.preventDefault()

/** Typing goes on when the menu has closed. On a touch screen, that would bring the keyboard back. */
function leaveFocusInText(event: MouseEvent): void {
  const pane = event.currentTarget.closest('.workspace-pane')
  if (!isTouch() && pane?.querySelector('.cm-content:focus')) leaveFocus(event)
}

/** The toolbar of a note: buttons for writing and reading, and a menu that repeats none of them. */
export function NoteActions({ note }: { readonly note: SteadyNote }) {
  const { has, button, keysOf, menuItem } = useCommands()
  const blocked = useReadOnlyReason()
  const bar = useRef<HTMLDivElement>(null)
  // There the badge needs the room, and the bar above the keyboard has these.
  const isTight = useSelected(useLayout(), isHandheld)
  const cannotWrite = useIsReading() ? t('Leave the reading view to edit this note.') : blocked
  const mode = useDrawingMode(useStore(usePane().session))
  const isData = note.dataKind !== undefined
  const showsText = !isData && mode !== 'drawing'
  const chooseFormat = (): void => {
    if (bar.current === null) return
    const { right, bottom } = bar.current.getBoundingClientRect()
    showMenu(bar.current, { x: right, y: bottom }, itemsOf(fileFormats))
  }
  const isOffered = (entry: Entry): boolean =>
    entry === 'export' ? has('note.export') : has(entry) && !(isData && isMarkdownOnly(entry))
  const itemsOf = (groups: Groups): readonly MenuItem[] =>
    groups.flatMap((group, at) =>
      group
        .filter(isOffered)
        .map((entry) =>
          entry === 'export' ? { label: t('Export…'), run: chooseFormat } : menuItem(entry),
        )
        .map((item, row) => ({
          ...item,
          startsGroup: at > 0 && row === 0,
          // After the closing menu has returned the focus to its button, so that the command can take it.
          run: () => queueMicrotask(item.run),
        })),
    )
  return (
    <div ref={bar} className="note-actions">
      <SavedButton key={note.id} id={note.id} />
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
      <MenuButton
        label={t('More actions')}
        items={() => itemsOf(menuOf(note, isTight))}
        onMouseDown={leaveFocusInText}
      >
        <Ellipsis size={17} aria-hidden />
      </MenuButton>
    </div>
  )
}
