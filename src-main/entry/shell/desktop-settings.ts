import { z } from 'zod'
import { isLanguage, type LanguageSetting } from '../../../src-shared/i18n/languages.ts'
import { isCommandId } from '../../../src-shared/ipc/commands.ts'
import type { ChangedShortcuts } from '../../../src-shared/ipc/desktop.ts'
import type { JsonFile } from '../../storage/disk/json-file.ts'
import { ProfileFile } from './profile-file.ts'
import { type Placement, parsePlacement } from './window-options.ts'

export const colorsSchema = z.enum(['system', 'light', 'dark'])
/** What a file dialog is for. `save`: a copy of an attachment. `choose`: a folder for backups or the mirror. */
const folderUseSchema = z.enum(['attach', 'import', 'export', 'save', 'choose'])
const off = z.boolean().catch(false)

/** Stored in Chromium's profile folder. Losing these settings does not affect any note. An invalid field gets its default. */
const schema = z.object({
  /** Whether Quire keeps running after the last window closes. `ask`: the user has not been asked yet. */
  keepsRunning: z.enum(['ask', 'yes', 'no']).catch('ask'),
  /** Quitting asks about edits that no other device has. Text that is not on disk is always asked about. */
  asksBeforeQuitting: z.boolean().catch(true),
  /** The user allows Chromium to download dictionaries from Google. macOS has its own. */
  spelling: off,
  /** A key combination opens a quick note from anywhere. */
  quickNoteKeys: off,
  /** Tasks that have a time show a notification. */
  reminders: z.boolean().catch(true),
  colours: colorsSchema.catch('system'),
  /** Copies of the window's settings, for menus and dialogs that appear before any window. */
  language: z.unknown().transform(parseLanguage).catch('system'),
  shortcuts: z.unknown().transform(parseShortcuts).catch({}),
  /** The user agreed to store the device key in a plain file if the system has no key ring. */
  isOpenKeyAgreed: off,
  /** Where each kind of file dialog was last used. */
  folders: z.partialRecord(folderUseSchema, z.string()).catch({}),
  /** The windows that were last open. The last entry is restored in front. */
  windows: z
    .array(z.unknown())
    .transform((all): readonly Placement[] => all.flatMap((each) => parsePlacement(each) ?? []))
    .catch([]),
})

export type DesktopSettings = Readonly<z.infer<typeof schema>>
export type FolderUse = z.infer<typeof folderUseSchema>
export type Colors = z.infer<typeof colorsSchema>

export function parseLanguage(value: unknown): LanguageSetting {
  return isLanguage(value) ? value : 'system'
}

/** The accelerators that Electron can parse: modifiers, then one ASCII character or the name of a key. */
const accelerator =
  /^(?:(?:CmdOrCtrl|CommandOrControl|Command|Cmd|Control|Ctrl|Alt|Option|Shift|Super|Meta)\+)*(?:[!-*,-~]|F(?:[1-9]|1\d|2[0-4])|Plus|Space|Tab|Backspace|Delete|Insert|Return|Enter|Up|Down|Left|Right|Home|End|PageUp|PageDown|Escape|Esc)$/

/** Drops unknown commands. A shortcut that a menu cannot show, such as Ctrl+Ö, becomes none: the page handles it by itself. */
export function parseShortcuts(value: unknown): ChangedShortcuts {
  return Object.fromEntries(
    Object.entries(Object(value))
      .filter(([id]) => isCommandId(id))
      .map(([id, keys]) => [id, typeof keys === 'string' && accelerator.test(keys) ? keys : null]),
  )
}

export const defaultSettings: DesktopSettings = schema.parse({})

const file: JsonFile<DesktopSettings> = {
  path: 'desktop.json',
  version: 3,
  isFirstVersionImplied: true,
  schema,
  // Version 2 lacks `asksBeforeQuitting`, and version 1 also `reminders` and `folders`.
  migrations: { 1: schema, 2: schema },
}

export class SettingsFile extends ProfileFile<DesktopSettings> {
  /** Chromium's profile. */
  readonly folder: string

  constructor(folder: string) {
    super(folder, file, defaultSettings)
    this.folder = folder
  }
}
