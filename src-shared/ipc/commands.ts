/**
 * The user's commands. Shortcuts, command palette and native menu share this table, so their labels agree. Accelerators use
 * Electron's syntax; `CmdOrCtrl` is Command on macOS and Control elsewhere.
 */
export interface CommandEntry {
  readonly id: string
  readonly label: string
  readonly menu: 'file' | 'edit' | 'note' | 'format' | 'view' | 'devices'
  readonly accelerator: string | null
  /**
   * `not-typing`: the keys have another meaning in a text field (Ctrl-Backspace deletes a word). `editor`: the editor's keymap
   * handles them. `if-possible`: while the command cannot run, the keys keep the system's meaning (Ctrl-W closes the window). In
   * these cases the native menu only displays them (`registerAccelerator: false`).
   */
  readonly keys: 'everywhere' | 'not-typing' | 'editor' | 'if-possible'
  /** What the command acts on: the open note, or the notebook or tag that is chosen in the sidebar. */
  readonly needs: 'note' | 'notebook' | 'tag' | null
  /** The shortcut to use in a browser, where `accelerator` is reserved. */
  readonly inBrowser: string | null
}

type More = Partial<Pick<CommandEntry, 'keys' | 'inBrowser' | 'needs'>>

function entry<const Id extends string>(
  menu: CommandEntry['menu'],
  id: Id,
  label: string,
  accelerator: string | null = null,
  { keys = 'everywhere', inBrowser = null, needs = null }: More = {},
): CommandEntry & { readonly id: Id } {
  return { id, label, menu, accelerator, keys, inBrowser, needs }
}

/** A command that needs an open note. */
function ofNote<const Id extends string>(
  menu: CommandEntry['menu'],
  id: Id,
  label: string,
  accelerator: string | null = null,
  more: More = {},
): CommandEntry & { readonly id: Id } {
  return entry(menu, id, label, accelerator, { ...more, needs: 'note' })
}

/** In the order of the menus. */
export const commands = [
  entry('file', 'note.new', 'New note', 'CmdOrCtrl+N', { inBrowser: 'Alt+N' }),
  entry('file', 'template.new', 'New note from a template…'),
  entry('file', 'go.today', 'Today’s note', 'CmdOrCtrl+Shift+D'),
  entry('file', 'tab.new', 'New tab', 'CmdOrCtrl+T', { inBrowser: 'Alt+T' }),
  entry('file', 'tab.close', 'Close tab', 'CmdOrCtrl+W', {
    inBrowser: 'Alt+W',
    keys: 'if-possible',
  }),
  entry('file', 'tab.close-others', 'Close other tabs'),
  entry('file', 'tab.reopen', 'Reopen closed tab', 'CmdOrCtrl+Shift+T', {
    inBrowser: 'Alt+Shift+T',
  }),
  entry('file', 'note.switch', 'Go to note…', 'CmdOrCtrl+P'),
  entry('file', 'app.commands', 'Commands…', 'CmdOrCtrl+K'),
  entry('file', 'files.import-files', 'Import files…'),
  entry('file', 'files.import-folder', 'Import a folder…'),
  entry('file', 'files.undo-import', 'Undo last import…'),
  entry('file', 'files.export', 'Export all notes…'),
  entry('file', 'list.export', 'Export the notes of this list…'),
  ofNote('file', 'note.export', 'Export only this…'),
  ofNote('file', 'note.pdf', 'Save as PDF…'),
  ofNote('file', 'note.html', 'Save as HTML…'),
  ofNote('file', 'note.print', 'Print…', 'CmdOrCtrl+Alt+P'),
  entry('file', 'backups.open', 'Backups…'),
  entry('file', 'mirror.open', 'Mirror to a folder…'),
  entry('file', 'files.list', 'Pictures and files…'),

  ofNote('edit', 'edit.undo', 'Undo', 'CmdOrCtrl+Z', { keys: 'editor' }),
  ofNote('edit', 'edit.redo', 'Redo', 'CmdOrCtrl+Shift+Z', { keys: 'editor' }),
  ofNote('edit', 'find.here', 'Find in this note', 'CmdOrCtrl+F'),
  entry('edit', 'find.all', 'Search all notes', 'CmdOrCtrl+Shift+F'),
  entry('edit', 'search.save', 'Save this search…'),
  entry('edit', 'search.rename', 'Rename this saved search…'),
  entry('edit', 'search.remove', 'Remove this saved search'),

  ofNote('note', 'note.saved', 'Where is this note saved?', 'CmdOrCtrl+S'),
  ofNote('note', 'note.history', 'History…', 'CmdOrCtrl+Shift+H'),
  ofNote('note', 'note.review', 'Review what was edited on both…'),
  ofNote('note', 'note.title', 'Rename this note'),
  ofNote('note', 'note.tags', 'Edit tags'),
  ofNote('note', 'note.property', 'Add property', 'CmdOrCtrl+;'),
  ofNote('note', 'note.notebook', 'Move to a notebook…'),
  entry('note', 'template.insert', 'Insert a template…'),
  ofNote('note', 'note.attach', 'Add files to this note…'),
  ofNote('note', 'note.link', 'Copy link to this note'),
  ofNote('note', 'tab.detach', 'Open in a new tab'),
  ofNote('note', 'tab.detach-beside', 'Open to the side'),
  ofNote('note', 'note.window', 'Open in a window of its own'),
  entry('note', 'notebook.new', 'New notebook…'),
  entry('note', 'notebook.rename', 'Rename this notebook…', null, { needs: 'notebook' }),
  entry('note', 'notebook.remove', 'Remove this notebook', null, { needs: 'notebook' }),
  entry('note', 'tag.rename', 'Rename this tag…', null, { needs: 'tag' }),
  entry('note', 'tag.remove', 'Take this tag off all notes', null, { needs: 'tag' }),
  ofNote('note', 'note.pin', 'Pin or unpin', 'CmdOrCtrl+D'),
  ofNote('note', 'note.trash', 'Move to trash', 'CmdOrCtrl+Backspace', { keys: 'not-typing' }),
  ofNote('note', 'note.restore', 'Restore from trash'),
  ofNote('note', 'note.purge', 'Delete for ever…'),
  entry('note', 'list.trash', 'Move all notes of this list to the trash…'),
  entry('note', 'trash.empty', 'Empty the trash…'),

  ofNote('format', 'format.bold', 'Bold', 'CmdOrCtrl+B', { keys: 'editor' }),
  ofNote('format', 'format.italic', 'Italic', 'CmdOrCtrl+I', { keys: 'editor' }),
  ofNote('format', 'format.strikethrough', 'Strikethrough', 'CmdOrCtrl+Shift+X'),
  ofNote('format', 'format.highlight', 'Highlight'),
  ofNote('format', 'format.code', 'Code'),
  ofNote('format', 'format.link', 'Link', 'CmdOrCtrl+Shift+K', { keys: 'editor' }),
  ofNote('format', 'format.h1', 'Heading 1'),
  ofNote('format', 'format.h2', 'Heading 2'),
  ofNote('format', 'format.h3', 'Heading 3'),
  ofNote('format', 'format.bullets', 'Bulleted list'),
  ofNote('format', 'format.numbers', 'Numbered list'),
  ofNote('format', 'format.checklist', 'Checklist'),
  ofNote('format', 'format.quote', 'Quote'),
  ofNote('format', 'format.table', 'Insert table'),
  ofNote('format', 'format.task', 'Tick or untick', 'CmdOrCtrl+Enter', { keys: 'editor' }),
  ofNote('format', 'link.follow', 'Open the link at the cursor', 'Alt+Enter', { keys: 'editor' }),
  ofNote('format', 'line.up', 'Move line up', 'Alt+Up', { keys: 'editor' }),
  ofNote('format', 'line.down', 'Move line down', 'Alt+Down', { keys: 'editor' }),

  ofNote('view', 'view.reading', 'Toggle reading view', 'CmdOrCtrl+E'),
  ofNote('view', 'view.source', 'Toggle source mode', 'CmdOrCtrl+Shift+E'),
  entry('view', 'view.sidebar', 'Show or hide the sidebar', 'CmdOrCtrl+1'),
  entry('view', 'view.list', 'Show or hide the list', 'CmdOrCtrl+2'),
  entry('view', 'view.editor', 'Just the note', 'CmdOrCtrl+3'),
  entry('view', 'view.outline', 'Show or hide the outline', 'CmdOrCtrl+Shift+O'),
  ofNote('view', 'fold.toggle', 'Fold or unfold here', 'CmdOrCtrl+.'),
  ofNote('view', 'fold.all', 'Fold all headings and lists'),
  ofNote('view', 'fold.none', 'Unfold all headings and lists'),
  entry('view', 'pane.next', 'Next pane', 'F6'),
  entry('view', 'pane.previous', 'Previous pane', 'Shift+F6'),
  entry('view', 'go.back', 'Go back', 'CmdOrCtrl+Alt+Left'),
  entry('view', 'go.forward', 'Go forward', 'CmdOrCtrl+Alt+Right'),
  entry('view', 'tab.next', 'Next tab', 'CmdOrCtrl+PageDown', { inBrowser: 'Alt+PageDown' }),
  entry('view', 'tab.previous', 'Previous tab', 'CmdOrCtrl+PageUp', { inBrowser: 'Alt+PageUp' }),
  entry('view', 'tab.split', 'Split the view', 'CmdOrCtrl+\\'),
  entry('view', 'tab.move', 'Move tab to the other pane'),
  ofNote('view', 'go.backlinks', 'Show or hide backlinks', 'CmdOrCtrl+Shift+B'),
  ofNote('view', 'go.neighbours', 'Graph of this note'),
  entry('view', 'go.graph', 'Graph of all notes'),
  entry('view', 'go.tasks', 'Show tasks'),
  entry('view', 'show.all', 'Show all notes'),
  entry('view', 'show.pinned', 'Show pinned notes'),
  entry('view', 'show.trash', 'Show the trash'),
  entry('view', 'sort.edited', 'Sort by date edited'),
  entry('view', 'sort.created', 'Sort by date created'),
  entry('view', 'sort.title', 'Sort by title'),
  entry('view', 'look.appearance', 'Appearance…'),

  entry('devices', 'devices.open', 'Devices'),
  entry('devices', 'devices.add', 'Add a device…'),
  entry('devices', 'status.details', 'Details…'),
] as const satisfies readonly CommandEntry[]

export type CommandId = (typeof commands)[number]['id']

const byId: ReadonlyMap<string, CommandEntry> = new Map(commands.map((each) => [each.id, each]))

export function isCommandId(text: string): text is CommandId {
  return byId.has(text)
}

export function neededBy(command: CommandId): CommandEntry['needs'] {
  return byId.get(command)?.needs ?? null
}
