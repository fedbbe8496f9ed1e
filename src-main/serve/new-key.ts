import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import { type DeviceOptions, openDevice } from '../app/device/open-device.ts'

/** The error message for a headless start when the desktop app has sealed the device's key in the key ring. */
export function lockedWords(dataDir: string): string {
  return `The key of this device lies in the system's key ring, which only the desktop app opens. Nothing was changed. Start the desktop app, or go on without that key: npm run device -- --data-dir ${JSON.stringify(dataDir)} recover`
}

const confirmation = 'new key'

/** Recovers without the old key: founds a one-member group with all notes and a new key stored in a file. */
export async function goOnWithNewKey(
  options: DeviceOptions,
  confirm: string | undefined,
): Promise<Outcome<readonly string[], string>> {
  if (confirm !== confirmation) {
    return fail(
      [
        "The key of this device lies in the system's key ring, which only the desktop app opens.",
        'Without it this device goes on under a new key, in a file that only your user can read. All its notes stay.',
        'Your other devices then have to let it in again, with a code.',
        `If that is what you want: --confirm ${JSON.stringify(confirmation)}`,
      ].join('\n'),
    )
  }
  const opened = await openDevice({ ...options, isKeyLost: true })
  if (!opened.ok) return fail(opened.error.message)
  await opened.value.close()
  return ok(['Done.'])
}
