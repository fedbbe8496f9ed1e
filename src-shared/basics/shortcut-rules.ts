/**
 * No key that edits text deletes a note: whoever believes that the cursor is in a text would lose the note. The window and the
 * desktop's menus apply this rule to the user's shortcuts, and a test applies it to the defaults.
 */

export type System = 'macos' | 'windows' | 'linux'

const deletingCommands: readonly string[] = [
  'note.trash',
  'note.purge',
  'list.trash',
  'trash.empty',
  'files.undo-import',
]

const editingEverywhere = [
  /(?:^|\+)(?:Backspace|Delete|Insert|Enter|Tab|Space)$/,
  /^(?:Shift\+)?(?:.|Plus)$/,
  // The clipboard, undo and redo.
  /^CmdOrCtrl\+(?:Shift\+)?[XVZY]$/,
  // The editor's block comment.
  /^Alt\+Shift\+A$/,
]

const editingOn: Readonly<Record<System, RegExp>> = {
  // Option types a character, and Control has the keys of Emacs.
  macos: /^(?:Ctrl\+)?(?:Alt\+)?(?:Shift\+)?(?:.|Plus)$/,
  // Ctrl with Alt is AltGr.
  windows: /^CmdOrCtrl\+Alt\+(?:Shift\+)?(?:.|Plus)$/,
  // Deletes the line, or starts a character by its number.
  linux: /^CmdOrCtrl\+(?:Shift\+)?U$/,
}

/** False if the command deletes notes and the keys edit text. `keys` is an accelerator; null: none. */
export function isSafeShortcut(id: string, keys: string | null, system: System): boolean {
  if (keys === null || !deletingCommands.includes(id)) return true
  return ![...editingEverywhere, editingOn[system]].some((pattern) => pattern.test(keys))
}
