/** Tells Quire's own backups from files to import, for the window, the command and the device. Goes by paths alone. */
import { backupManifestName, fileNameOf, folderOf } from '../basics/paths.ts'
import { message } from '../i18n/message.ts'
import { importable } from './importable.ts'

export const restoreInstead = message(
  'import.own-backup',
  'This is a Quire backup, which can’t be imported. To restore it, choose File → Restore a backup…, or run “quire restore”. If it’s zipped, extract it first.',
)

export interface BackupFiles {
  /** One for each backup. */
  readonly manifests: ReadonlySet<string>
  /** All files of the backups and of their sets. */
  readonly files: ReadonlySet<string>
  /** There are backups, and nothing to import beside them. */
  readonly areAlone: boolean
}

/** Each captures the folder, with its `/`. The names are those of the backup format. */
const inBackup =
  /^(.*\/)?(?:(?:manifest|index)\.(?:json|age)|identity\.age|recovery\.json|data)(?:\.tmp)?$|^(.*\/)?data\/\d+\.age$/s
const inSet =
  /^(.*\/)?(?:files\/[0-9a-f]{64}(?:\.age)?|identity\.age|recovery\.json)(?:\.tmp)?$|^(.*\/)?[\dT-]+Z\.partial\//s

/** `paths` are relative, with `/`. */
export function findBackupFiles(paths: readonly string[]): BackupFiles {
  const all = new Set(paths)
  const isManifest = (path: string): boolean =>
    fileNameOf(path) === backupManifestName &&
    ['data', 'manifest.age'].some((name) => all.has(path.replace(/[^/]*$/, name)))
  const manifests = new Set(paths.filter(isManifest))
  if (manifests.size === 0) return { manifests, files: new Set(), areAlone: false }
  const backups = new Set([...manifests].map(folderOf))
  const sets = new Set([...backups].map(folderOf))
  const files = new Set(
    paths.filter((path) => liesIn(backups, inBackup, path) || liesIn(sets, inSet, path)),
  )
  const isImportable = (path: string): boolean =>
    !files.has(path) && importable.some((ending) => path.toLowerCase().endsWith(ending))
  return { manifests, files, areAlone: !paths.some(isImportable) }
}

function liesIn(folders: ReadonlySet<string>, pattern: RegExp, path: string): boolean {
  const found = pattern.exec(path)
  return found !== null && folders.has(folderOf(found[1] ?? found[2] ?? ''))
}
