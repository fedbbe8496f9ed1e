/**
 * The user's commands. Shortcuts, command palette and native menu share this table, so their labels agree. Accelerators use
 * Electron's syntax; `CmdOrCtrl` is Command on macOS and Control elsewhere.
 */
import { assert } from '../basics/assert.ts'
import { msg } from '../i18n/translate.ts'

export interface CommandEntry {
  readonly id: string
  /** In English: the reader translates it. */
  readonly label: string
  /** Its section in the list of shortcuts. */
  readonly group: 'file' | 'edit' | 'note' | 'format' | 'view' | 'devices'
  readonly accelerator: string | null
  /**
   * `editor`: the editor's keymap handles the keys. `if-possible`: while the command cannot run, they keep the system's meaning
   * (Ctrl-W closes the window). In these cases the native menu only displays them (`registerAccelerator: false`).
   */
  readonly keys: 'everywhere' | 'editor' | 'if-possible'
  /** What the command acts on: the open note, its text while that can be changed, or the notebook or tag that is chosen in the sidebar. */
  readonly needs: 'note' | 'text' | 'notebook' | 'tag' | null
  /** The shortcut to use in a browser, where `accelerator` is reserved. */
  readonly inBrowser: string | null
}

type More = Partial<Pick<CommandEntry, 'keys' | 'inBrowser' | 'needs'>>

function entry<const Id extends string>(
  group: CommandEntry['group'],
  id: Id,
  label: string,
  accelerator: string | null = null,
  { keys = 'everywhere', inBrowser = null, needs = null }: More = {},
): CommandEntry & { readonly id: Id } {
  return { id, label, group, accelerator, keys, inBrowser, needs }
}

function needing(needs: CommandEntry['needs']): typeof entry {
  return (group, id, label, accelerator, more) =>
    entry(group, id, label, accelerator, { ...more, needs })
}

/** A command that needs an open note. */
const ofNote = needing('note')
/** A command that changes the open note's text. */
const ofText = needing('text')

/** In the order of the palette. `menu-layout.ts` of the desktop shell places them in its menus. */
export const commands = [
  entry('file', 'note.new', msg('New note'), 'CmdOrCtrl+N', { inBrowser: 'Alt+N' }),
  entry('file', 'template.new', msg('New note from a template…')),
  entry('file', 'drawing.new', msg('New drawing')),
  entry('file', 'canvas.new', msg('New canvas…')),
  entry('file', 'task.add', msg('Add a task…'), 'CmdOrCtrl+J'),
  entry('file', 'go.today', msg('Today’s note'), 'CmdOrCtrl+Shift+D'),
  entry('file', 'go.week', msg('This week’s note')),
  entry('file', 'go.day-before', msg('Previous daily note')),
  entry('file', 'go.day-after', msg('Next daily note')),
  entry('file', 'tab.new', msg('New tab'), 'CmdOrCtrl+T', { inBrowser: 'Alt+T' }),
  entry('file', 'tab.close', msg('Close tab'), 'CmdOrCtrl+W', {
    inBrowser: 'Alt+W',
    keys: 'if-possible',
  }),
  entry('file', 'tab.close-others', msg('Close other tabs')),
  entry('file', 'tab.reopen', msg('Reopen closed tab'), 'CmdOrCtrl+Shift+T', {
    inBrowser: 'Alt+Shift+T',
  }),
  entry('file', 'note.switch', msg('Go to note…'), 'CmdOrCtrl+P'),
  entry('file', 'app.commands', msg('Command palette…'), 'CmdOrCtrl+K'),
  entry('file', 'files.import', msg('Import notes…')),
  entry('file', 'files.import-files', msg('Import files…')),
  entry('file', 'files.import-folder', msg('Import a folder…')),
  entry('file', 'files.open-folder', msg('Open a folder of Markdown…')),
  entry('file', 'files.undo-import', msg('Undo last import…')),
  entry('file', 'note.clip', msg('Clip a web page…')),
  ofNote('file', 'note.share', msg('Share…')),
  entry('file', 'list.share', msg('Share notes in this list…')),
  entry('file', 'files.export', msg('Export all notes…')),
  entry('file', 'list.export', msg('Export notes in this list…')),
  ofNote('file', 'note.export', msg('Export as Markdown…')),
  ofNote('file', 'note.pdf', msg('Export as PDF…')),
  ofNote('file', 'note.word', msg('Export as Word…')),
  ofNote('file', 'note.html', msg('Export as HTML…')),
  ofNote('file', 'note.print', msg('Print…'), 'CmdOrCtrl+Alt+P'),
  entry('file', 'collections.open', msg('Open a collection…')),
  entry('file', 'collections.new', msg('New collection…')),
  entry('file', 'collections.add', msg('Add an existing collection…')),
  entry('file', 'collections.rename', msg('Rename this collection…')),
  entry('file', 'collections.remove', msg('Remove this collection…')),
  entry('file', 'backups.open', msg('Backups…')),
  entry('file', 'files.limit', msg('Large attachments…')),
  entry('file', 'backups.restore', msg('Restore a backup…')),
  entry('file', 'mirror.open', msg('Mirror to a folder…')),
  entry('file', 'encryption.open', msg('Encryption…')),
  entry('file', 'assistants.open', msg('Assistants…')),
  entry('file', 'files.list', msg('Show attachments')),
  entry('file', 'app.lock', msg('Lock'), 'CmdOrCtrl+Shift+L'),
  entry('file', 'settings.open', msg('Settings…'), 'CmdOrCtrl+,'),

  ofNote('edit', 'edit.undo', msg('Undo'), 'CmdOrCtrl+Z', { keys: 'editor' }),
  ofNote('edit', 'edit.redo', msg('Redo'), 'CmdOrCtrl+Shift+Z', { keys: 'editor' }),
  ofNote('edit', 'find.here', msg('Find in this note'), 'CmdOrCtrl+F'),
  ofNote('edit', 'find.replace', msg('Replace in this note'), 'CmdOrCtrl+H', {
    keys: 'if-possible',
  }),
  entry('edit', 'find.all', msg('Search all notes'), 'CmdOrCtrl+Shift+F'),
  entry('edit', 'find.replace-all', msg('Replace in all notes…')),
  entry('edit', 'find.deleted', msg('Find deleted text…')),
  entry('edit', 'pictures.open', msg('Text in images…')),
  entry('edit', 'search.regex', msg('Toggle regular expressions in the search')),
  entry('edit', 'search.save', msg('Save this search…')),
  entry('edit', 'search.rename', msg('Rename this saved search…')),
  entry('edit', 'search.remove', msg('Remove this saved search')),

  ofNote('note', 'note.saved', msg('Show sync status'), 'CmdOrCtrl+S'),
  ofNote('note', 'note.history', msg('Version history…'), 'CmdOrCtrl+Shift+H'),
  ofNote('note', 'note.origin', msg('Where did this come from?'), 'CmdOrCtrl+Shift+Y'),
  ofNote('note', 'note.review', msg('Review conflicts…')),
  ofNote('note', 'note.title', msg('Rename this note'), 'F2', { keys: 'if-possible' }),
  ofText('note', 'heading.rename', msg('Rename this heading…')),
  ofNote('note', 'note.tags', msg('Edit tags')),
  ofNote('note', 'note.property', msg('Add property'), 'CmdOrCtrl+;'),
  ofNote('note', 'note.notebook', msg('Move to a notebook…')),
  entry('note', 'template.insert', msg('Insert a template…')),
  ofText('note', 'note.attach', msg('Attach files…')),
  ofNote('note', 'note.link', msg('Copy link to this note')),
  ofNote('note', 'tab.detach', msg('Open in a new tab')),
  ofNote('note', 'tab.detach-beside', msg('Open to the side')),
  ofNote('note', 'note.window', msg('Open in a new window')),
  entry('note', 'notebook.new', msg('New notebook…')),
  entry('note', 'notebook.new-inside', msg('New notebook in this one…'), null, {
    needs: 'notebook',
  }),
  entry('note', 'notebook.rename', msg('Rename this notebook…'), null, { needs: 'notebook' }),
  entry('note', 'notebook.remove', msg('Remove this notebook'), null, { needs: 'notebook' }),
  entry('note', 'tag.rename', msg('Rename this tag…'), null, { needs: 'tag' }),
  entry('note', 'tag.remove', msg('Remove this tag'), null, { needs: 'tag' }),
  ofNote('note', 'note.pin', msg('Pin or unpin'), 'CmdOrCtrl+D'),
  entry('note', 'notebook.pin', msg('Pin this notebook'), null, { needs: 'notebook' }),
  entry('note', 'tag.pin', msg('Pin this tag'), null, { needs: 'tag' }),
  ofNote('note', 'note.duplicate', msg('Duplicate')),
  ofText('note', 'note.extract', msg('Extract selection to a new note…')),
  ofNote('note', 'note.merge', msg('Merge into another note…')),
  ofNote('note', 'collections.move-notes', msg('Move to collection…')),
  ofNote('note', 'collections.copy-notes', msg('Copy to collection…')),
  ofNote('note', 'note.archive', msg('Archive or unarchive')),
  ofNote('note', 'note.trash', msg('Move to Trash')),
  ofNote('note', 'note.restore', msg('Restore from Trash')),
  ofNote('note', 'note.purge', msg('Delete permanently…')),
  entry('note', 'list.trash', msg('Move all notes in this list to Trash…')),
  entry('note', 'trash.empty', msg('Empty Trash…')),
  entry('note', 'deleted-data.open', msg('Erase deleted data…')),

  ofText('format', 'format.bold', msg('Bold'), 'CmdOrCtrl+B', { keys: 'editor' }),
  ofText('format', 'format.italic', msg('Italic'), 'CmdOrCtrl+I', { keys: 'editor' }),
  ofText('format', 'format.strikethrough', msg('Strikethrough'), 'CmdOrCtrl+Shift+X'),
  ofText('format', 'format.highlight', msg('Highlight')),
  ofText('format', 'format.code', msg('Code')),
  ofText('format', 'format.link', msg('Link'), 'CmdOrCtrl+Shift+K', { keys: 'editor' }),
  ofText('format', 'format.h1', msg('Heading 1')),
  ofText('format', 'format.h2', msg('Heading 2')),
  ofText('format', 'format.h3', msg('Heading 3')),
  ofText('format', 'format.bullets', msg('Bulleted list')),
  ofText('format', 'format.numbers', msg('Numbered list')),
  ofText('format', 'format.checklist', msg('Checklist')),
  ofText('format', 'format.quote', msg('Quote')),
  ofText('format', 'format.callout', msg('Callout')),
  ofText('format', 'format.code-block', msg('Code block')),
  ofText('format', 'format.table', msg('Insert table')),
  ofText('format', 'format.footnote', msg('Insert footnote'), 'CmdOrCtrl+Alt+F'),
  ofText('format', 'format.sort-ascending', msg('Sort table ascending')),
  ofText('format', 'format.sort-descending', msg('Sort table descending')),
  ofText('format', 'format.table-view', msg('Insert table view')),
  ofText('format', 'format.cards-view', msg('Insert card view')),
  ofText('format', 'format.board-view', msg('Insert board view')),
  ofText('format', 'format.calendar-view', msg('Insert calendar view')),
  ofText('format', 'format.divider', msg('Divider')),
  ofText('format', 'format.task', msg('Toggle checkbox'), 'CmdOrCtrl+Enter', { keys: 'editor' }),
  ofText('format', 'task.date', msg('Set due date or reminder…')),
  ofNote('format', 'link.follow', msg('Open the link at the cursor'), 'Alt+Enter', {
    keys: 'editor',
  }),
  ofText('format', 'line.up', msg('Move line up'), 'Alt+Up', { keys: 'editor' }),
  ofText('format', 'line.down', msg('Move line down'), 'Alt+Down', { keys: 'editor' }),

  ofNote('view', 'view.reading', msg('Toggle reading view'), 'CmdOrCtrl+E'),
  ofNote('view', 'view.source', msg('Toggle source mode'), 'CmdOrCtrl+Shift+E'),
  entry('view', 'view.sidebar', msg('Show or hide the sidebar'), 'CmdOrCtrl+1'),
  entry('view', 'view.list', msg('Show or hide the list'), 'CmdOrCtrl+2'),
  entry('view', 'view.editor', msg('Focus mode'), 'CmdOrCtrl+3'),
  entry('view', 'view.outline', msg('Show or hide the outline'), 'CmdOrCtrl+Shift+O'),
  ofNote('view', 'fold.toggle', msg('Fold or unfold section'), 'CmdOrCtrl+.'),
  ofNote('view', 'fold.all', msg('Fold all headings and lists')),
  ofNote('view', 'fold.none', msg('Unfold all headings and lists')),
  entry('view', 'pane.next', msg('Next pane'), 'F6'),
  entry('view', 'pane.previous', msg('Previous pane'), 'Shift+F6'),
  entry('view', 'go.back', msg('Go back'), 'CmdOrCtrl+Alt+Left'),
  entry('view', 'go.forward', msg('Go forward'), 'CmdOrCtrl+Alt+Right'),
  entry('view', 'go.past', msg('Go back in time…')),
  entry('view', 'tab.next', msg('Next tab'), 'CmdOrCtrl+PageDown', { inBrowser: 'Alt+PageDown' }),
  entry('view', 'tab.previous', msg('Previous tab'), 'CmdOrCtrl+PageUp', {
    inBrowser: 'Alt+PageUp',
  }),
  entry('view', 'tab.split', msg('Split the view'), 'CmdOrCtrl+\\'),
  entry('view', 'tab.move', msg('Move tab to the other pane')),
  ofNote('view', 'go.backlinks', msg('Show or hide backlinks'), 'CmdOrCtrl+Shift+B'),
  ofNote('view', 'go.neighbours', msg('Graph of this note')),
  entry('view', 'go.graph', msg('Graph of all notes')),
  entry('view', 'go.calendar', msg('Show calendar')),
  entry('view', 'go.tasks', msg('Show tasks')),
  entry('view', 'show.all', msg('Show all notes')),
  entry('view', 'show.pinned', msg('Show pinned notes')),
  entry('view', 'show.archive', msg('Show Archive')),
  entry('view', 'show.trash', msg('Show Trash')),
  entry('view', 'sort.edited', msg('Sort by date edited')),
  entry('view', 'sort.created', msg('Sort by date created')),
  entry('view', 'sort.title', msg('Sort by title')),
  entry('view', 'sort.relevance', msg('Sort by relevance')),
  entry('view', 'sort.reverse', msg('Reverse the sort order')),
  entry('view', 'view.compact', msg('Toggle compact rows')),
  entry('view', 'sidebar.collapse', msg('Collapse all notebooks and tags')),
  entry('view', 'sidebar.customize', msg('Customize the sidebar…')),
  entry('view', 'look.appearance', msg('Appearance…')),
  entry('view', 'settings.language', msg('Language…')),
  entry('view', 'settings.shortcuts', msg('Keyboard shortcuts…')),
  entry('view', 'help.manual', msg('Manual'), 'F1'),

  entry('devices', 'devices.open', msg('Devices')),
  entry('devices', 'devices.add', msg('Add a device…')),
  entry('devices', 'devices.add-phone', msg('Add a phone…')),
  entry('devices', 'go.activity', msg('Show activity')),
  entry('devices', 'status.details', msg('Sync details…')),
] as const satisfies readonly CommandEntry[]

export type CommandId = (typeof commands)[number]['id']

const byId: ReadonlyMap<string, CommandEntry> = new Map(commands.map((each) => [each.id, each]))

export function isCommandId(text: string): text is CommandId {
  return byId.has(text)
}

export function entryOf(command: CommandId): CommandEntry {
  const found = byId.get(command)
  assert(found !== undefined, 'every id has its row')
  return found
}

/** In English: the reader translates it. */
export function labelOf(command: CommandId): string {
  return byId.get(command)?.label ?? command
}

/** The command's default shortcut in the desktop app. */
export function shortcutOf(id: CommandId): {
  readonly id: CommandId
  readonly keys: string | null
} {
  return { id, keys: byId.get(id)?.accelerator ?? null }
}

export function needsOf(command: CommandId): CommandEntry['needs'] {
  return byId.get(command)?.needs ?? null
}
