/** The device's code is most of the program. The main process serves the page's files meanwhile, so it loads that code in parts. */
import { setImmediate as nextTurn } from 'node:timers/promises'

/** From the bottom up. The build makes each a file, with what it needs beyond the parts before it. */
const parts: readonly (() => Promise<unknown>)[] = [
  () => import('../../app/membership/core.ts'),
  () => import('../../app/membership/replication-parts.ts'),
  () => import('../../app/membership/note-parts.ts'),
  () => import('../../app/membership/feature-parts.ts'),
  () => import('../../app/membership/membership.ts'),
  async () => process.getBuiltinModule('node:https'),
  () => import('../../app/membership/current-membership.ts'),
  () => import('../../app/device/device.ts'),
]

export async function loadDeviceCode() {
  for (const load of parts) await inOwnTurn(load)
  const { openWithRetry, loadConversion } = await inOwnTurn(() => import('./opening.ts'))
  const { DeviceLink } = await inOwnTurn(() => import('./device-link.ts'))
  await nextTurn()
  return { openWithRetry, loadConversion, DeviceLink }
}

async function inOwnTurn<T>(load: () => Promise<T>): Promise<T> {
  await nextTurn()
  return load()
}
