/** Reads a vault's settings for daily and weekly notes and for attachments. The window offers them after the import. */

import { isFields, jsonIn } from '../../../src-shared/basics/json.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { VaultSetting } from '../../../src-shared/ipc/periodic.ts'
import { parseAttachmentFolder } from '../../../src-shared/notes/attachment-folder.ts'
import { vaultSettingsFiles } from '../../../src-shared/notes/file-names.ts'
import {
  formatNames,
  type ImportWarning,
  warning,
} from '../../core/note-files/reading/report-lines.ts'
import { readVaultSettings } from '../../logic/periodic/vault-settings.ts'
import type { InputEntry } from './importer.ts'
import { settingsBytesMax } from './limits.ts'
import { quietly, readText } from './text/reading.ts'
import { SourceDecoder } from './text/source-decoder.ts'

interface VaultSettings {
  readonly settings: readonly VaultSetting[]
  readonly attachmentFolder: string | null
  readonly warnings: readonly ImportWarning[]
}

/** Of several vaults, the outermost counts. */
export async function vaultSettingsIn(
  files: readonly InputEntry[],
  language: string,
): Promise<VaultSettings> {
  const rootOf = ({ path }: InputEntry): string => path.slice(0, path.lastIndexOf('.obsidian/'))
  const [root = ''] = files.map(rootOf).sort((a, b) => a.length - b.length)
  const decoder = new SourceDecoder()
  const json = new Map<string, unknown>()
  const warnings: ImportWarning[] = []
  for (const file of files.filter((each) => rootOf(each) === root)) {
    const text = file.size > settingsBytesMax ? null : await quietly(readText(file, { decoder }))
    const content = jsonIn(text ?? '')
    if (file.path.endsWith(vaultSettingsFiles.tasks)) warnings.push(...taskWarnings(content))
    else if (content === undefined && !file.path.endsWith(vaultSettingsFiles.app))
      warnings.push(warning(file.path, unreadable))
    else if (content === undefined && text?.includes('attachmentFolderPath'))
      warnings.push(warning(file.path, unreadableApp))
    json.set(file.path.slice(root.length), content)
  }
  const attachmentFolder = attachmentFolderIn(json.get(vaultSettingsFiles.app), root)
  return { settings: readVaultSettings(json, root, language), attachmentFolder, warnings }
}

/** `root`: the vault's folder in the import's paths. Null: the vault has set none that Quire can use. */
function attachmentFolderIn(app: unknown, root: string): string | null {
  const path = isFields(app) ? app.attachmentFolderPath : null
  if (typeof path !== 'string') return null
  return parseAttachmentFolder(/^\.(?:\/|$)/.test(path) ? path : `/${root}${path}`)
}

/** Names the settings of the plug-in Tasks that change what its queries find. */
function taskWarnings(settings: unknown): readonly ImportWarning[] {
  if (!isFields(settings)) return []
  const names = ['globalFilter', 'globalQuery', 'useFilenameAsScheduledDate'].filter(
    (name) => settings[name],
  )
  const custom = isFields(settings.statusSettings) ? settings.statusSettings.customStatuses : null
  const isOwn = (status: unknown): boolean =>
    isFields(status) &&
    !/^todo$/i.test(String(status.type)) &&
    !/^[x/-]?$/i.test(String(status.symbol))
  if (Array.isArray(custom) && custom.some(isOwn)) names.push('customStatuses')
  if (names.length === 0) return []
  const text = message(
    'import.tasks-settings',
    'Quire doesn’t apply these settings, so tasks blocks may show other tasks than in Obsidian: {names}.',
    { names: formatNames(names) },
  )
  return [warning('Tasks', text)]
}

const unreadableApp = message(
  'import.unreadable-app-settings',
  'These settings aren’t valid JSON. You can set the folder for new attachments in Settings.',
)

const unreadable = message(
  'import.unreadable-settings',
  'These settings aren’t valid JSON, or are too large. You can set up daily notes in Settings.',
)
