import type { NoteId } from '../../src-shared/base/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { type CommandId, labelOf, neededBy } from '../../src-shared/ipc/commands.ts'
import { bulkConfirmMin } from '../../src-shared/ipc/contract.ts'
import { noteLink } from '../../src-shared/ipc/note-link.ts'
import type { WindowBridge } from '../bridge/bridge.ts'
import { exportNotes } from '../features/export/export-notes.ts'
import type { FilePickers } from '../features/import/import-drop.tsx'
import type { SettingsPage } from '../features/settings/pages.ts'
import { sidebarCountsOf } from '../notes/browse.ts'
import type { NoteDialog, Notes } from '../notes/notes.ts'
import type { Store } from '../ui/store.ts'
import type { Layout, Pane } from '../workspace/layout-store.ts'
import { visiblePanes } from '../workspace/layout-store.ts'
import { expectExtraWindow } from '../workspace/stored-tabs.ts'
import { navigationActions, navigationDisabledReason } from './navigation-actions.ts'
import { isInField, writingActions } from './writing-actions.ts'

/** The overlay that is open above the panes. */
export type Overlay =
  | 'switcher'
  | 'palette'
  | 'details'
  | 'import'
  | { readonly settings: SettingsPage }
  | null

export interface WindowParts {
  readonly bridge: WindowBridge
  readonly notes: Notes
  readonly layout: Layout
  readonly overlay: Store<Overlay>
  readonly filePickers: { current: FilePickers | null }
  readonly searchField: { current: HTMLInputElement | null }
}

type Actions = Readonly<Record<CommandId, () => void>>

/** What each command does: one table, for the keys, the palette, the buttons and the native menu. */
export function createActions(parts: WindowParts): Actions {
  const { bridge, notes, layout, overlay, filePickers, searchField } = parts
  const note = (action: (id: string) => void) => () => {
    const id = notes.session.get()?.id ?? null
    if (id !== null) action(id)
  }
  const show = (kind: 'all' | 'pinned' | 'trash') => () => {
    notes.browse.show({ kind })
    layout.showNotes('list')
  }
  const openDialog = (what: Exclude<NoteDialog, 'empty-trash' | 'trash-shown' | null>) =>
    note(() => {
      layout.showNotes('main')
      notes.openDialog.set(what)
    })
  const actions: Actions = {
    ...writingActions(bridge, notes),
    ...navigationActions(notes, layout),
    'note.new': () => {
      layout.showNotes('main')
      notes.newNote()
    },
    'note.switch': () => overlay.set('switcher'),
    'app.commands': () => overlay.set('palette'),
    'files.import': () => overlay.set('import'),
    'files.import-files': () => filePickers.current?.files(),
    'files.import-folder': () => filePickers.current?.folder(),
    'files.undo-import': () => notes.imports.confirmUndo(),
    'files.export': () => void exportNotes(parts, null),
    'list.export': () => void exportList(parts),
    'note.export': () => void exportNotes(parts, notes.organise.chosen()),
    'files.list': () => notes.openDialog.set('files'),
    'find.all': () => {
      show('all')()
      // At once, or the next letters would go into the note. A field that was hidden until now takes the focus a frame later.
      searchField.current?.select()
      requestAnimationFrame(() => {
        if (document.activeElement !== searchField.current) searchField.current?.select()
      })
    },
    'note.saved': openDialog('saved'),
    'note.history': openDialog('history'),
    'note.review': openDialog('review'),
    'note.title': openDialog('title'),
    'note.tags': openDialog('tags'),
    'notebook.new': () => notes.openDialog.set('new-notebook'),
    'notebook.rename': () => notes.openDialog.set('rename-notebook'),
    'notebook.remove': () => {
      const { filter } = notes.browse.get()
      if (filter.kind === 'notebook') void notes.organise.removeNotebook(filter.notebook)
    },
    'tag.rename': () => notes.openDialog.set('rename-tag'),
    'tag.remove': () => {
      const { filter } = notes.browse.get()
      if (filter.kind === 'tag') void notes.organise.removeTag(filter.tag)
    },
    'note.notebook': openDialog('notebook'),
    'note.attach': () => filePickers.current?.attach(),
    'note.link': note((id) => void copyLink(id, notes)),
    'note.window': note((id) => {
      expectExtraWindow(id)
      bridge.openNote(id)
    }),
    'note.pin': () => void notes.organise.pin(notes.organise.chosen()),
    'note.trash': () => {
      const [id, ...others] = notes.organise.chosen()
      if (others.length > 0) actions['list.trash']()
      else if (id !== undefined) void notes.trash(id)
    },
    'note.restore': () => void notes.restore(notes.organise.chosen()),
    'note.purge': openDialog('purge'),
    'list.trash': () => void trashList(notes),
    'trash.empty': () => {
      show('trash')()
      notes.openDialog.set('empty-trash')
    },
    'view.sidebar': () => layout.toggleSidebar(),
    'view.list': () => layout.toggleList(),
    'view.editor': () => {
      layout.justMain()
      focusPane('main', notes)
    },
    'pane.next': () => cyclePane(parts, 1),
    'pane.previous': () => cyclePane(parts, -1),
    'show.all': show('all'),
    'show.pinned': show('pinned'),
    'show.trash': show('trash'),
    'backups.open': () => overlay.set({ settings: 'backups' }),
    'mirror.open': () => overlay.set({ settings: 'mirror' }),
    'look.appearance': () => overlay.set({ settings: 'appearance' }),
    'settings.open': () => overlay.set({ settings: 'appearance' }),
    'settings.language': () => overlay.set({ settings: 'language' }),
    'settings.shortcuts': () => overlay.set({ settings: 'shortcuts' }),
    'devices.open': () => layout.showDevices(),
    'devices.add': () => {
      layout.showDevices()
      requestAnimationFrame(() => document.querySelector<HTMLElement>('.by-address input')?.focus())
    },
    'status.details': () => overlay.set('details'),
  }
  return actions
}

export function currentLabel(command: CommandId, { notes }: WindowParts): string {
  if (command !== 'note.pin') return t(labelOf(command))
  const ids = notes.organise.chosen()
  const count = Math.max(1, ids.length)
  return ids.length > 0 && ids.every((id) => notes.store.get().byId.get(id)?.pinned)
    ? t('{count, plural, one {Unpin note} other {Unpin notes}}', { count })
    : t('{count, plural, one {Pin note} other {Pin notes}}', { count })
}

/** Why the command cannot run now; null if it can. */
export function disabledReason(command: CommandId, { notes, layout }: WindowParts): string | null {
  // On macOS a text field gets these keys only through the menu, also where no note is open.
  if ((command === 'edit.undo' || command === 'edit.redo') && isInField()) return null
  const { byId, phase } = notes.store.get()
  const note = byId.get(notes.session.get()?.id ?? '')
  const needs = neededBy(command)
  if (needs === 'note') {
    if (layout.get().screen !== 'notes') return t('Open a note first.')
    if (phase === 'loading') return t('Your notes are still loading.')
    if (note === undefined) return t('Open a note first.')
  }
  if (command === 'note.review' && note?.reviews === 0) return t('This note has no conflicts.')
  const { filter } = notes.browse.get()
  if ((needs === 'notebook' || needs === 'tag') && filter.kind !== needs) {
    return needs === 'tag'
      ? t('Select a tag in the sidebar first.')
      : t('Select a notebook in the sidebar first.')
  }
  if (command === 'list.trash') {
    if (layout.get().screen !== 'notes') return t('Open a list of notes first.')
    if (notes.visibleIds().length === 0) return t('There are no notes to move.')
  }
  if (command === 'list.export' && notes.listed().length === 0) return t('This list is empty.')
  if (command === 'trash.empty' && sidebarCountsOf(byId).trash === 0) return t('Trash is empty.')
  if (command === 'note.attach' && note?.trashed === true) return t('This note is in Trash.')
  const needsTrashed = command === 'note.restore' || command === 'note.purge'
  if (needsTrashed && note?.trashed === false) return t('This note isn’t in Trash.')
  if (command === 'note.trash' && note?.trashed === true) return t('This note is already in Trash.')
  return navigationDisabledReason(command, notes, layout)
}

/** Picked notes are among the hits that are loaded. */
async function isListedKnown(notes: Notes): Promise<boolean> {
  return notes.organise.picked.get().size > 0 || notes.ensureWholeList()
}

async function exportList(parts: WindowParts): Promise<void> {
  const { notes } = parts
  if (await isListedKnown(notes)) await exportNotes(parts, notes.listed())
}

async function trashList(notes: Notes): Promise<void> {
  if (!(await isListedKnown(notes))) return
  const ids = notes.visibleIds()
  if (ids.length > bulkConfirmMin) notes.openDialog.set('trash-shown')
  else await notes.trashAll(ids)
}

async function copyLink(id: NoteId, { notices }: Notes): Promise<void> {
  await navigator.clipboard.writeText(noteLink(id))
  notices.notify(t('Link copied. It opens this note on any of your devices with the Quire app.'))
}

function cyclePane({ layout, notes }: WindowParts, step: number): void {
  const panes = visiblePanes(layout.get())
  const focusedPane = document.activeElement?.closest<HTMLElement>('[data-pane]')?.dataset.pane
  const at = panes.indexOf(focusedPane as Pane)
  const { workspace } = notes
  const halves = layout.get().screen === 'notes' ? workspace.get().panes : []
  const half = halves[halves.findIndex(({ key }) => key === workspace.get().active) + step]
  if (focusedPane === 'main' && half !== undefined) {
    workspace.select(half.active)
    return workspace.focus()
  }
  const next = panes[(at + step + panes.length) % panes.length]
  if (next === undefined) return
  const entered = halves.at(step > 0 ? 0 : -1)
  if (next === 'main' && entered !== undefined) workspace.select(entered.active)
  layout.reveal(next)
  // Panes under the sidebar overlay can take the focus only after it has closed.
  requestAnimationFrame(() => focusPane(next, notes))
}

function focusPane(pane: Pane, notes: Notes): void {
  const view = notes.editor.get()
  if (pane === 'main' && view !== null) return view.focus()
  const target = {
    sidebar: ['[aria-current="page"]', '.member', 'button'],
    list: ['[role="listbox"]', 'input'],
    main: ['.is-active [data-page-focus]', '[tabindex="0"]', 'button'],
  }[pane]
  const box = document.querySelector(`[data-pane="${pane}"]`)
  const found = target.flatMap((each) => box?.querySelector<HTMLElement>(each) ?? [])
  found[0]?.focus()
}
