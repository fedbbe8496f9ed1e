import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { type DeviceOptions, openDevice } from '../../../app/device/open-device.ts'
import type { KeyOptions } from '../../serve/headless-key.ts'
import { confirmationText } from '../device-lines.ts'
import { loopbackOnly } from './offline.ts'

type Recovered = Outcome<{ readonly backup?: string }, string>

const newKey = {
  lines: [
    'This device’s key is in the system keychain, which only the desktop app can open.',
    'You can continue with a new key, stored in a file that only you can read. All notes are kept.',
    'You will then need to add this device to your group again with a code.',
  ],
  confirm: 'new key',
}

/** Recovers a stopped device by opening it for that time. Without `confirm`, the error explains the consequences. */
export async function recoverStopped(
  dataDir: string,
  confirm?: string,
  key: KeyOptions = {},
): Promise<Recovered> {
  if (!existsSync(join(dataDir, 'identity', 'identity.json'))) {
    return fail(`There are no notes in ${dataDir}.`)
  }
  const options = { ...loopbackOnly(dataDir), ...key }
  const opened = await openDevice(options)
  if (!opened.ok) {
    return opened.error.kind === 'locked'
      ? recoverWithNewKey(options, confirm)
      : fail(opened.error.message)
  }
  const device = opened.value
  try {
    const preview = await device.group.recovering()
    if (!preview.allowed) return fail(preview.lines.join('\n'))
    if (confirm === undefined) return fail(confirmationText(preview))
    const recovered = await device.group.recover(confirm)
    return recovered.ok ? recovered : fail(recovered.error.message)
  } finally {
    await device.close()
  }
}

/** Founds a group of one with all notes and a new key. */
async function recoverWithNewKey(
  options: DeviceOptions,
  confirm: string | undefined,
): Promise<Recovered> {
  if (confirm !== newKey.confirm) return fail(confirmationText(newKey))
  const opened = await openDevice({ ...options, isKeyLost: true })
  if (!opened.ok) return fail(opened.error.message)
  await opened.value.close()
  return ok({})
}
