/** Tells the user that the directory was converted. Stored with the identity, so that it ends when the device joins a group. */

import { z } from 'zod'
import { listOf, sentences } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  type JsonFile,
  readJsonFileOrNull,
  removeJsonFile,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'

const schema = z.object({
  /** The names of the other devices in the former group. */
  others: z.array(z.string()).readonly(),
  /** Some of the old files were unreadable. */
  isDamaged: z.boolean().catch(false),
  /** The device had not fetched all older versions. A group keeps its own histories, so this device should be the one that joins. */
  lacksVersions: z.boolean().catch(false),
})

export type UpgradeNotice = Readonly<z.infer<typeof schema>>

/** {"version": 1, "others": ["Desktop"], "isDamaged": false, "lacksVersions": false} */
export const upgradeNoticeFile: JsonFile<UpgradeNotice> = {
  path: 'identity/upgraded.json',
  version: 1,
  schema,
}

export function writeUpgradeNotice(disk: Disk, notice: UpgradeNotice): Promise<void> {
  return writeJsonFile(disk, upgradeNoticeFile, notice)
}

export function removeUpgradeNotice(disk: Disk): Promise<void> {
  return removeJsonFile(disk, upgradeNoticeFile)
}

export function readUpgradeNotice(disk: Disk): Promise<UpgradeNotice | null> {
  return readJsonFileOrNull(disk, upgradeNoticeFile)
}

export function upgradeMessage({ others, isDamaged, lacksVersions }: UpgradeNotice): Message {
  const isAlone = others.length === 0
  return sentences(
    message('upgrade.converted', 'Your notes were converted for this version of Quire.'),
    isAlone
      ? null
      : message(
          'upgrade.pair-again',
          'This device no longer syncs with {names}. Update Quire there too, then add the devices again under Devices and include their notes. No note is duplicated.',
          { names: listOf(others) },
        ),
    !isAlone && lacksVersions
      ? message(
          'upgrade.direction',
          'Some older versions aren’t on this device. To keep them, show the code here and enter it on the other device.',
        )
      : null,
    isDamaged
      ? message(
          'upgrade.damaged',
          'Some of the old files were damaged, so recent edits may be missing. The files are kept in the data folder, under “old”.',
        )
      : message('upgrade.old-files', 'The old files are kept in the data folder, under “old”.'),
  )
}
