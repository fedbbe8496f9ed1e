/** The mirror and the backup that a release wrote, with the data directory of their device. make-folders.ts makes them. */
import { existsSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { readFixture, type StoredDevice, unpack } from './fixture.ts'

export interface StoredFolder {
  /** The content of each file in base64, by path. */
  readonly files: Readonly<Record<string, string>>
  readonly modifiedUs: Readonly<Record<string, number>>
}

interface StoredAttachment {
  readonly path: string
  readonly hash: string
  readonly trashed: boolean
}

export interface StoredFolders {
  readonly device: StoredDevice
  readonly attachments: readonly StoredAttachment[]
  readonly mirror: StoredFolder
  readonly disk: StoredFolder
  /** The backup's path on `disk`. It holds the same notes and attachments as `device`. */
  readonly backup: string
}

/** Stands for the folder in which the release ran, in the files that name the mirror and the backup disk. */
export const rootMark = '<root>'
export const filesWithPaths = ['mirror/settings.json', 'backups.json']

export function readFolder(dir: string): StoredFolder {
  const files: Record<string, string> = {}
  const modifiedUs: Record<string, number> = {}
  for (const name of readdirSync(dir, { recursive: true, encoding: 'utf8' }).sort()) {
    const found = statSync(join(dir, name), { bigint: true })
    if (!found.isFile()) continue
    const path = name.replaceAll(sep, '/')
    files[path] = readFileSync(join(dir, name), 'base64')
    modifiedUs[path] = Number(found.mtimeNs / 1000n)
  }
  return { files, modifiedUs }
}

export function unpackFolder(folder: StoredFolder, dir: string): string {
  unpack(folder, dir)
  for (const [path, us] of Object.entries(folder.modifiedUs)) {
    // Half a microsecond more, because the time is rounded down.
    const seconds = (us + 0.5) / 1e6
    utimesSync(join(dir, path), seconds, seconds)
  }
  return dir
}

/** Puts `root` in the place of its mark. */
export function relocate(dataDir: string, root: string): void {
  const located = (key: string, value: unknown) => {
    if (key === 'fileSystem') return statSync(root).dev
    const isPath = typeof value === 'string' && value.startsWith(rootMark)
    return isPath ? join(root, value.slice(rootMark.length)) : value
  }
  for (const name of filesWithPaths) {
    const file = join(dataDir, name)
    if (!existsSync(file)) continue
    writeFileSync(file, JSON.stringify(JSON.parse(readFileSync(file, 'utf8'), located)))
  }
}

/**
 * Writes `data`, `mirror` and `disk` into `root`, as the release left them. A device that starts on `dataDir` resumes the mirror.
 * `notes` and `attachments` are what the release showed, and what the backup holds.
 */
export function unpackFolders(release: string, root: string) {
  const { folders } = readFixture(release)
  if (folders === undefined) throw new Error(`release ${release} has no mirror and no backups`)
  const dataDir = unpack(folders.device, join(root, 'data'))
  const mirrorDir = unpackFolder(folders.mirror, join(root, 'mirror'))
  const backupDisk = unpackFolder(folders.disk, join(root, 'disk'))
  relocate(dataDir, root)
  const { device, attachments, backup } = folders
  const backupPath = join(backupDisk, backup)
  return { dataDir, mirrorDir, backupDisk, backupPath, notes: device.notes, attachments }
}
