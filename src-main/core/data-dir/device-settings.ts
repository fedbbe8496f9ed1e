import { z } from 'zod'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { deviceNameSchema } from '../../../src-shared/ipc/schemas.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { readSmallFile, replaceFile } from '../../storage/disk/durable.ts'

export type SettingsError =
  | { readonly kind: 'newer'; readonly file: string; readonly version: number }
  | { readonly kind: 'unreadable'; readonly file: string; readonly message: string }

export const settingsFile = 'settings.json'
const settingsVersion = 1

const portSchema = z.int().min(0).max(65_535).default(0)
const removalSchema = z.object({
  id: z.string(),
  /** Log index of the removal; 0 if this device learned of it only by being rejected by a member. */
  index: z.int().min(0),
  by: z.string().nullable(),
})
const schema = z.object({
  version: z.literal(settingsVersion),
  /** Permanent id of the install. Its member id is different in each group. */
  install: z.string().default(''),
  name: deviceNameSchema,
  /** The member ids under which this device was removed, and by which device; it must not act as them again. */
  removals: z.array(removalSchema).readonly().default([]),
  /** The last peer port. Reused if free, so that peers find this device again. 0: none yet. */
  peerPort: portSchema,
  /** The last port of the local API, to which open browser pages reconnect. 0: none yet. */
  apiPort: portSchema,
  /** Whether this device shares which notes it has open, and shows the same for other devices. */
  presence: z.boolean().default(true),
  /** The user has read the shell's warning about this machine; it is not shown again. */
  isCautionRead: z.boolean().default(false),
  /** Wrong tries used up the last pairing code: the next one is long. */
  isGuessedAt: z.boolean().default(false),
})

/** Settings of the install. They survive joining another group. */
export type DeviceSettings = Readonly<Omit<z.infer<typeof schema>, 'version'>>
export type StoredRemoval = Readonly<z.infer<typeof removalSchema>>

/** Null if there is no file yet. Unknown keys are dropped. */
export async function readSettings(
  disk: Disk,
): Promise<Outcome<DeviceSettings | null, SettingsError>> {
  const bytes = await readSmallFile(disk, settingsFile)
  if (bytes === null) return ok(null)
  let data: unknown
  try {
    data = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes))
  } catch {
    return fail({ kind: 'unreadable', file: settingsFile, message: 'it is not JSON' })
  }
  const version = z.object({ version: z.int() }).safeParse(data)
  if (version.success && version.data.version > settingsVersion) {
    return fail({ kind: 'newer', file: settingsFile, version: version.data.version })
  }
  const parsed = schema.safeParse(data)
  if (!parsed.success) {
    const message = parsed.error.issues[0]?.message ?? 'its contents are invalid'
    return fail({ kind: 'unreadable', file: settingsFile, message })
  }
  const { version: _, ...settings } = parsed.data
  return ok(settings)
}

export async function writeSettings(disk: Disk, settings: DeviceSettings): Promise<void> {
  const text = JSON.stringify({ version: settingsVersion, ...settings }, null, 2)
  await replaceFile(disk, settingsFile, new TextEncoder().encode(`${text}\n`))
}
