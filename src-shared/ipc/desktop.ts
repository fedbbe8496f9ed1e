import type { NoteId } from '../basics/ids.ts'
import type { Outcome } from '../basics/outcome.ts'
import type { PaperSize } from '../files/paper-size.ts'
import type { CallError } from '../i18n/fields.ts'
import type { LanguageSetting } from '../i18n/languages.ts'
import type { ManualSection } from '../i18n/manual-sections.ts'
import type { Bridge } from './calls.ts'
import type { DesktopCollections } from './collections.ts'
import type { CommandId } from './commands.ts'
import type { ConversionProgress } from './encryption.ts'

export const documentEndings = ['html', 'docx', 'md', 'zip'] as const

export type DocumentEnding = (typeof documentEndings)[number]

export type SavedPlace = 'program' | 'folder'

/** An attached file to be saved or opened outside the app. */
export interface OutsideFile {
  /** SHA-256 of its bytes, hex. */
  readonly hash: string
  readonly name: string
}

/** How many notes have edits that closing the window would lose, and why. Null: none. */
export type Unconfirmed = { readonly notes: number; readonly why: string } | null

/** The settings that only the desktop app has. Null: not offered on this system. */
export interface DesktopOptions {
  readonly keepsRunning: boolean | null
  readonly asksBeforeQuitting: boolean
  readonly atLogin: boolean
  /** Null: another collection takes the quick notes. */
  readonly quickNoteKeys: boolean | null
  readonly reminders: boolean
  readonly spelling: boolean | null
  /** The quick note shortcut with this system's key names. */
  readonly quickNoteKeysLabel: string
}

export const desktopOptionNames = [
  'keepsRunning',
  'asksBeforeQuitting',
  'atLogin',
  'quickNoteKeys',
  'reminders',
  'spelling',
] as const
export type DesktopOptionName = (typeof desktopOptionNames)[number]

/** The shortcuts that the user changed, by command id, in Electron's syntax. Null: the command has none. */
export type ChangedShortcuts = Readonly<Record<string, string | null>>

/** What the Settings dialog reads from the shell and tells it. */
export interface DesktopPreferences {
  getOptions(): Promise<DesktopOptions>
  /** Returns the options afterwards. The user or the system may decline the change. */
  setOption(name: DesktopOptionName, on: boolean): Promise<DesktopOptions>
  /** Listens for changes made in a menu or in any window. Returns a function that unsubscribes. */
  onOptions(listener: (options: DesktopOptions) => void): () => void
  setLanguage(setting: LanguageSetting): Promise<void>
  setShortcuts(changed: ChangedShortcuts): Promise<void>
  /** While paused, the native menu leaves all keys to this window, so that it can record a shortcut. */
  pauseShortcuts(isPaused: boolean): Promise<void>
}

/** An item that the page adds to the native context menu. */
export interface ContextItem {
  /** English words, from which a Chinese label gets its key. */
  readonly id: string
  readonly label: string
  run(): unknown
}

/** What was right-clicked. */
export interface ContextOffer {
  readonly items: readonly ContextItem[]
  /** It lies in the text of the open note, which can be changed. */
  readonly isNoteText: boolean
}

/** What the native menus and message boxes exchange with the page. */
export interface DesktopMenus {
  setDisabled(commands: readonly CommandId[]): Promise<void>
  /** The one listener is called after each right-click for which the page has shown no menu of its own. */
  onContextMenu(listener: () => ContextOffer): void
  /** The listener is called when the user chooses “Learn more” in a message box. */
  onManual(listener: (section: ManualSection | null) => void): void
}

/** A reminder for which the system shows no notification. Its texts are translated. */
export interface ReminderNotice {
  readonly id: number
  readonly message: string
  readonly detail: string
  readonly buttons: readonly string[]
}

export interface DesktopReminders {
  /** The listener gets all that are to be shown. Returns a function that unsubscribes. */
  subscribe(listener: (notices: readonly ReminderNotice[]) => void): () => void
  /** `button` is an index; null dismisses the notice. */
  answer(id: number, button: number | null): Promise<void>
}

/** What the lock screen shows. */
export type LockView =
  | {
      readonly kind: 'asking'
      /** Null: there is only one. */
      readonly collection: string | null
      /** Of the notes. Null: not known. */
      readonly folder: string | null
      /** The device has its key, and syncs. */
      readonly isRunning: boolean
      readonly problem: string | null
    }
  | { readonly kind: 'opening' }
  | { readonly kind: 'converting'; readonly progress: ConversionProgress }

export interface DesktopLockWindow {
  /** The shell's language, because the page's own setting may still be encrypted. Null in other windows. */
  readonly locale: string | null
  get(): Promise<LockView>
  subscribe(listener: (view: LockView) => void): void
  /** The page takes keys now, so its window may be shown. */
  ready(): Promise<void>
  /** Returns why the secret was refused; null if it was taken. */
  unlock(secret: string): Promise<string | null>
}

export const pickPurposes = [
  'attach',
  'picture',
  'replacement',
  'import-files',
  'import-folder',
] as const

export interface PickRequest {
  readonly purpose: (typeof pickPurposes)[number]
  /** The kinds of file to show first, such as `.md`. */
  readonly endings: readonly string[]
}

export interface PickedFile {
  /** For `readPicked`. */
  readonly key: string
  /** Its name. In a picked folder, its path from that folder's name on. */
  readonly path: string
  readonly size: number
  /** In ms since 1970. */
  readonly lastModified: number
  /** Its full path, only for a note or what may be a backup's manifest: the device reads a mirror and a backup by itself. */
  readonly location?: string
}

/** The most that one call reads of a picked file. */
export const pickedBytesMax = 4 * 1024 * 1024

interface PickedPart {
  readonly key: string
  readonly from: number
  readonly length: number
}

export type StorageItems = readonly (readonly [key: string, value: string])[]

/** The local storage, as the device keeps it. */
export interface DesktopKeptStorage {
  /** Waits for the device. */
  items(): Promise<StorageItems>
  /** Null: the item was removed. */
  change(key: string, value: string | null): Promise<void>
}

/**
 * The preload's `window.quire`: the bridge plus the desktop-only actions. Each action is one function; no channel, event object
 * or other Electron object reaches the page.
 */
export interface DesktopBridge extends Bridge {
  readonly preferences: DesktopPreferences
  readonly menus: DesktopMenus
  readonly reminders: DesktopReminders
  readonly collections: DesktopCollections
  readonly lockWindow: DesktopLockWindow
  /** Null: Chromium keeps the local storage. */
  readonly keptStorage: DesktopKeptStorage | null
  /**
   * Shows a save dialog and writes these notes (null: all) as a zip of Markdown, which it names by `title`. Returns the file name,
   * or null if canceled.
   */
  export(ids: readonly NoteId[] | null, title?: string): Promise<Outcome<string | null, CallError>>
  /** URL prefix of attached files. Append the content hash. */
  readonly filesAt: string
  /** The system's locale for dates. `navigator.language` is only Electron's display language. */
  readonly region: string | null
  /** Shows a save dialog and writes the file. Returns the file name, or null if canceled. */
  saveFile(file: OutsideFile): Promise<Outcome<string | null, CallError>>
  /** The bytes of an attached file; null if this device does not have them. */
  readFile(hash: string): Promise<Uint8Array<ArrayBuffer> | null>
  /** Shows a save dialog and writes a file that the window has made. Returns the file name, or null if canceled. */
  saveDocument(
    title: string,
    ending: DocumentEnding,
    bytes: Uint8Array,
  ): Promise<Outcome<string | null, CallError>>
  /** The same with a PDF of what the window would print. */
  savePdf(title: string, paper: PaperSize): Promise<Outcome<string | null, CallError>>
  /** Opens the file that this window saved last by one of these two, or shows it in its folder. */
  showSaved(where: SavedPlace): Promise<Outcome<null, CallError>>
  /** Shows the mirror folder that `devices/erasing` has named in the system's file manager. */
  showLeftMirror(): Promise<void>
  /** Prints the window, by default on the region's paper. `title` names the PDF that is opened if no dialog can be. */
  print(title: string, paper?: PaperSize): Promise<Printed>
  /** Shows a folder dialog. Returns the path, or null if canceled. */
  chooseFolder(): Promise<string | null>
  /** Shows the system's dialog, which needs no click or key in the page. Null if canceled. */
  pickFiles(request: PickRequest): Promise<readonly PickedFile[] | null>
  /** The one listener gets the files that the user opens with Quire, and that are no notes yet. */
  onGivenFiles?(listener: (files: readonly PickedFile[]) => void): void
  /** The `location` of a dropped file, by the rule of `PickedFile`. */
  locateDropped(file: { readonly name: string }): string | undefined
  /** Null if the file cannot be read, or has changed since it was picked. */
  readPicked(part: PickedPart): Promise<Uint8Array<ArrayBuffer> | null>
  copyText(text: string): Promise<void>
  /** Opens a read-only copy in the system's default program. */
  openFile(file: OutsideFile): Promise<Outcome<null, CallError>>
  /** Opens an https, http or mailto address outside; the main process checks it again. */
  openLink?(address: string): Promise<void>
  /** Shows a note in a window of its own. */
  openNote?(note: NoteId): Promise<void>
  /** Sets the theme of native menus, dialogs and the window frame. */
  choose?(colors: 'system' | 'light' | 'dark'): Promise<void>
  /** Resolves when the main process replies, also while it has no device yet. */
  ping?(): Promise<void>
  /** The page takes keys now, so its window may be shown. */
  ready?(): Promise<void>
  /** Closes this window if it is the quick note. */
  dismiss?(): Promise<void>
  /**
   * The listener runs before a window closes or the app quits. It sends the page's remaining edits, and reports within a second
   * which are not yet durable. Returns a function that unsubscribes.
   */
  onLeaving?(listener: () => Promise<Unconfirmed>): () => void
  /** Listens for commands from the native menu. Returns a function that unsubscribes. */
  onCommand?(listener: (command: CommandId) => void): () => void
}

/** What the user got: the system's print dialog, or a PDF in its viewer. */
export type Printed = Outcome<'dialog' | 'viewer', CallError>
