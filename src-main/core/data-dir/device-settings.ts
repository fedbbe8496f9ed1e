import { z } from 'zod'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { deviceNameSchema } from '../../../src-shared/ipc/schemas.ts'
import { addressLengthMax } from '../../../src-shared/members/member.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  formatIndented,
  type JsonFile,
  type JsonFileError,
  readJsonFile,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'

const portSchema = z.int().min(0).max(65_535).default(0)
const removalSchema = z.object({
  id: z.string(),
  /** Log index of the removal; 0 if this device learned of it only by being rejected by a member. */
  index: z.int().min(0),
  by: z.string().nullable(),
})
const schema = z.object({
  /** Permanent id of the install. Its member id is different in each group. */
  install: z.string().default(''),
  name: deviceNameSchema,
  /** The member ids under which this device was removed, and by which device; it must not act as them again. */
  removals: z.array(removalSchema).readonly().default([]),
  /** The last peer port. Reused if free, so that peers find this device again. 0: none yet. */
  peerPort: portSchema,
  /** "HOST:PORT" at which other networks reach this device. Absent: the user has named none. */
  publicAddress: z.string().max(addressLengthMax).optional(),
  /** The last port of the local API, to which open browser pages reconnect. 0: none yet. */
  apiPort: portSchema,
  /** Whether this device shares which notes it has open, and shows the same for other devices. */
  presence: z.boolean().default(true),
  /** The user has read the shell's warning about this machine; it is not shown again. */
  isCautionRead: z.boolean().default(false),
  /** Wrong tries used up the last pairing code: the next one is long. */
  isGuessedAt: z.boolean().default(false),
  /** Where new attachments go; see attachment-folder.ts. Absent: beside their note. */
  attachmentFolder: z.string().optional(),
  /** The languages in which the text in pictures is read. None: it is not. */
  pictureLanguages: z.array(z.string()).readonly().optional(),
  /** Larger attachments are left to other devices until they are opened. Absent: all are fetched. */
  attachmentBytesMax: z.int().min(0).optional(),
})

/** Settings of the install. They survive joining another group. */
export type DeviceSettings = Readonly<z.infer<typeof schema>>
export type StoredRemoval = Readonly<z.infer<typeof removalSchema>>

export const settingsFile: JsonFile<DeviceSettings> = {
  path: 'settings.json',
  version: 4,
  schema,
  // Version 2 adds the languages, 3 the public address, and 4 the limit and the folder for attachments.
  migrations: { 1: schema, 2: schema, 3: schema },
  stringify: formatIndented,
}

/** Null if there is no file yet. Unknown keys are dropped. */
export function readSettings(disk: Disk): Promise<Outcome<DeviceSettings | null, JsonFileError>> {
  return readJsonFile(disk, settingsFile)
}

export function writeSettings(disk: Disk, settings: DeviceSettings): Promise<void> {
  return writeJsonFile(disk, settingsFile, settings)
}
