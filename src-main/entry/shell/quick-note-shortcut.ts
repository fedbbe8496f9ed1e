export interface QuickNoteShortcut {
  /** In Electron's syntax. */
  readonly accelerator: string
  /** With the platform's key names. */
  readonly label: string
}

/**
 * The global shortcut for a quick note. Win+Alt+N belongs to OneNote and ⌥⌘N to Finder. Ctrl+Alt is avoided on Windows, where it
 * acts as AltGr and types ń and €.
 */
export function quickNoteShortcut(platform: string): QuickNoteShortcut {
  if (platform === 'darwin') return { accelerator: 'Control+Alt+Command+N', label: '⌃⌥⌘N' }
  if (platform === 'win32') return { accelerator: 'Super+Alt+Q', label: 'Windows+Alt+Q' }
  return { accelerator: 'Super+Alt+N', label: 'Super+Alt+N' }
}
