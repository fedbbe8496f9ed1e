import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { setSystemRegion } from '../../../../src-shared/i18n/region.ts'
import { type DeviceOptions, openDevice } from '../../../app/device/open-device.ts'
import { invitationFile } from '../../../core/data-dir/layout.ts'
import { hasStored } from '../../collections/list.ts'
import type { ChannelAddress } from '../../serve/api-file.ts'
import { importInbox } from '../../serve/inbox.ts'
import { timeLocaleOf } from '../../serve/options.ts'
import { openChannel } from '../../serve/private-channel.ts'
import { exitOnSignal } from '../interruption.ts'

interface OfflineDevice {
  readonly address: ChannelAddress
  /** The group has no other member, so writes are committed at once. */
  readonly isAlone: boolean
  close(): Promise<void>
}

export function loopbackOnly(dataDir: string): DeviceOptions {
  return { dataDir, listen: { host: '127.0.0.1', port: 0 }, discovery: false }
}

/**
 * Opens a stopped directory for one command. The device stays offline: a member that came and went within a second would only cause
 * elections. Its edits wait in the outbox.
 */
export async function openOffline(
  dataDir: string,
  opening: Pick<DeviceOptions, 'restoreFrom' | 'restore' | 'key' | 'onConverting'> = {},
): Promise<Outcome<OfflineDevice, { readonly kind: string; readonly message: string }>> {
  if (hasStored(dataDir, invitationFile)) {
    return fail({
      kind: 'joining',
      message: 'This device is still joining its group. Start Quire to finish that.',
    })
  }
  setSystemRegion(timeLocaleOf(process.platform, process.env))
  const umask = process.umask(0o077)
  const opened = await openDevice({
    ...loopbackOnly(dataDir),
    isOffline: true,
    ...opening,
  })
  if (!opened.ok) {
    process.umask(umask)
    return opened
  }
  const device = opened.value
  // Ending without a shutdown is safe, as after a crash.
  const keepRunning = exitOnSignal()
  const closeDevice = async (): Promise<void> => {
    await device.close()
    keepRunning()
    process.umask(umask)
  }
  try {
    await importInbox(device)
    const { members } = await device.status()
    const { address, close } = await openChannel(device)
    const isAlone = members.every(({ isSelf, removed }) => isSelf !== removed)
    return ok({ address, isAlone, close: () => close().finally(closeDevice) })
  } catch (error) {
    await closeDevice()
    throw error
  }
}
