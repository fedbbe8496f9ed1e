/** The entry of the large bundle: everything that runs a device in this process. Commands reach it only through `loadEngine`. */
import type { checkDirectory as CheckDirectory } from './doctor.ts'

export { backupsMeantBy } from '../../../app/device/open-device.ts'
export { serveMain } from '../../serve/main.ts'
export { openOffline } from './offline.ts'
export { recoverStopped } from './recover.ts'

export const checkDirectory: typeof CheckDirectory = async (request) =>
  (await import('./doctor.ts')).checkDirectory(request)
