/** [DD1] Finds and deletes the copies that Quire has put aside. Nothing reads them again, except what `former-groups.ts` needs. */

import { createHash } from 'node:crypto'
import { folderOf } from '../../../src-shared/basics/paths.ts'
import type { CopyKind } from '../../../src-shared/ipc/deleted-data.ts'
import { identityFile } from '../../network/identity/identity.ts'
import { damagedDir } from '../../storage/contents/content-file.ts'
import type { Disk, DiskEntry } from '../../storage/disk/disk.ts'
import { removeIfThere, syncFound } from '../../storage/disk/durable.ts'
import { damagedDirIn } from '../../storage/history-files/history-file.ts'
import { quarantineDir as notesQuarantine } from '../../storage/store/note-file.ts'
import { quarantineDir as logQuarantine } from '../../storage/wal/repair.ts'
import { draftsDir, inboxDir, intentFile, joiningDir, membershipDirs, oldDir } from './layout.ts'
import { parentFile } from './parent-file.ts'

const idLength = 12

export interface Copy {
  /** A hash of the files' names and sizes. It is never used as a path. */
  readonly id: string
  readonly kind: CopyKind
  /** A folder, a file, or a pattern with `*`. */
  readonly path: string
  /** With their whole paths. Never empty. */
  readonly files: readonly DiskEntry[]
}

/** The files of each row are one copy. The names are narrow, because some of the folders have live files too. */
const looseFiles: readonly (readonly [CopyKind, path: string, name: RegExp])[] = [
  ['before-repair', `${oldDir}/differing-at-*.zip`, /^differing-at-\d+\.zip$/],
  ['damaged-log', `${logQuarantine}/*`, /[^/]$/],
  ['damaged-notes', `notes/${notesQuarantine}/*.json`, /-\d+\.json$/],
  ['damaged-history', `${damagedDirIn('history')}/*`, /^[0-9a-f]{32}-.*[^/]$/],
  ['damaged-attachments', `${damagedDir}/*`, /^[0-9a-f]{64}$/],
  ['damaged-edits', 'outbox/*.log.damaged', /^\d+\.log\.damaged$/],
  ['interrupted-edits', 'outbox/*.log.torn', /^\d+\.log\.torn$/],
  ['unsaved-texts', `${inboxDir}/unsaved-*.md`, /^unsaved-.+\.md$/],
]

/** Each draft is a copy of its own, because the user may still need another. */
const draftName = /^[0-9a-f]{32}\.json$/

/** Their folders' names begin with their kind. */
const namedArchives = ['before-recovery', 'before-restore', 'before-upgrade'] as const

/** They say which groups this device's notes come from, and hold no word of a note. */
const keptInArchive: readonly string[] = [identityFile, parentFile.path]

export async function findCopies(disk: Disk): Promise<readonly Copy[]> {
  const copies = await findArchives(disk)
  for (const [kind, path, pattern] of looseFiles) {
    const files = await entriesIn(disk, folderOf(path), (name) => pattern.test(name))
    copies.push(copyOf(kind, path, files))
  }
  for (const file of await entriesIn(disk, draftsDir, (name) => draftName.test(name)))
    copies.push(copyOf('unsaved-draft', file.name, [file]))
  return copies.filter(({ files }) => files.length > 0)
}

/** Whether it is the folder of a former membership. */
export function isArchive({ kind }: Pick<Copy, 'kind'>): boolean {
  return kind === 'former-group' || namedArchives.some((each) => each === kind)
}

/** Whether only the current membership can name a content: no former one, no log that was put aside, and none that is being prepared. */
export async function isSoleUserOfContents(disk: Disk): Promise<boolean> {
  const hasNames = (copy: Copy): boolean =>
    isArchive(copy) || copy.kind === 'before-repair' || copy.kind === 'damaged-log'
  if ((await findCopies(disk)).some(hasNames)) return false
  return (await disk.names(joiningDir)).length === 0
}

/** Until a start has completed the switch, it may move more into `old/`. */
export async function isSwitchUnfinished(disk: Disk): Promise<boolean> {
  return (await disk.names('')).includes(intentFile.path)
}

/** Durable when it resolves. False: it was stopped. Rejects as the disk does. The rest is then found as a copy again. */
export async function deleteCopy(
  disk: Disk,
  { files }: Copy,
  isStopped: () => boolean,
): Promise<boolean> {
  for (const { name } of files) {
    if (isStopped()) return false
    await removeIfThere(disk, name)
  }
  for (const dir of new Set(files.map(({ name }) => folderOf(name)))) await syncFound(disk, dir)
  return true
}

async function findArchives(disk: Disk): Promise<Copy[]> {
  const copies: Copy[] = []
  for (const name of (await disk.names(oldDir)).filter(isFolder)) {
    const path = `${oldDir}/${name.slice(0, -1)}`
    const present = await disk.names(path)
    const dirs = membershipDirs.filter((dir) => present.includes(`${dir}/`))
    const all = await Promise.all(dirs.map((dir) => filesBelow(disk, `${path}/${dir}`)))
    const kept = keptInArchive.map((file) => `${path}/${file}`)
    const files = all.flat().filter((file) => !kept.includes(file.name))
    copies.push(copyOf(archiveKind(name), path, files))
  }
  return copies
}

function archiveKind(name: string): CopyKind {
  return namedArchives.find((kind) => name.startsWith(kind)) ?? 'former-group'
}

/** A symbolic link counts as a file, and is not followed. */
async function filesBelow(disk: Disk, dir: string): Promise<readonly DiskEntry[]> {
  const found: (readonly DiskEntry[])[] = []
  for (const entry of await entriesIn(disk, dir)) {
    found.push(isFolder(entry.name) ? await filesBelow(disk, entry.name.slice(0, -1)) : [entry])
  }
  return found.flat()
}

async function entriesIn(
  disk: Disk,
  dir: string,
  isWanted: (name: string) => boolean = () => true,
): Promise<readonly DiskEntry[]> {
  const entries = (await disk.list(dir)).filter(({ name }) => isWanted(name))
  return entries.map(({ name, size }) => ({ name: `${dir}/${name}`, size }))
}

function isFolder(name: string): boolean {
  return name.endsWith('/')
}

function copyOf(kind: CopyKind, path: string, files: readonly DiskEntry[]): Copy {
  const id = createHash('sha256').update(JSON.stringify(files)).digest('hex').slice(0, idLength)
  return { id, kind, path, files }
}
