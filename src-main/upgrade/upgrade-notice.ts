/** Tells the user that the directory was converted. Stored with the identity, so that it ends when the device joins a group. */
import { isFields, readJson, writeJson } from '../../src-shared/base/json.ts'
import type { Disk } from '../disk/disk.ts'
import { readSmallFile, removeForGood, replaceFile } from '../disk/durable.ts'

/** {"version": 1, "others": ["Desktop"], "isDamaged": false, "lacksVersions": false} */
const noticeFile = 'identity/upgraded.json'
const version = 1

export interface UpgradeNotice {
  /** The names of the other devices in the former group. */
  readonly others: readonly string[]
  /** Some of the old files were unreadable. */
  readonly isDamaged: boolean
  /** The device had not fetched all older versions. A group keeps its own histories, so this device should be the one that joins. */
  readonly lacksVersions?: boolean
}

export function writeUpgradeNotice(disk: Disk, notice: UpgradeNotice): Promise<void> {
  return replaceFile(disk, noticeFile, writeJson({ version, ...notice }))
}

export function removeUpgradeNotice(disk: Disk): Promise<void> {
  return removeForGood(disk, noticeFile)
}

export async function readUpgradeNotice(disk: Disk): Promise<UpgradeNotice | null> {
  const bytes = await readSmallFile(disk, noticeFile)
  const value = bytes === null ? null : readJson(bytes)
  if (!isFields(value) || value.version !== version || !Array.isArray(value.others)) return null
  const { others, isDamaged, lacksVersions } = value
  return {
    others: others.map(String),
    isDamaged: isDamaged === true,
    lacksVersions: lacksVersions === true,
  }
}

export function upgradeMessage({ others, isDamaged, lacksVersions }: UpgradeNotice): string {
  const names = new Intl.ListFormat('en').format(others)
  const direction = lacksVersions
    ? ' This device lacks some older versions: to keep them, show the code here and type it on the other device.'
    : ''
  const group =
    others.length === 0
      ? 'This device is a group of one, as before.'
      : `This device is now a group of one and no longer syncs with ${names}. Update Quire there too, then pair the devices again under Devices and bring the notes along. No note is duplicated.${direction}`
  const files = isDamaged
    ? 'Some of the old files were damaged, so recent edits may be missing. The files are kept in the data folder, under “old”.'
    : 'The old files are kept in the data folder, under “old”.'
  return `Your notes were converted for this version of Quire. ${group} ${files}`
}
