/** The entry of the large bundle: everything that runs a device in this process. Commands reach it only through `loadEngine`. */
import type { checkDirectory as CheckDirectory } from './doctor.ts'

export { backupsMeantBy } from '../../../app/device/open-device.ts'
export type { Encryption } from '../../../app/encryption/encryption.ts'
export { folderKeys } from '../../../app/encryption/folder-key.ts'
export {
  headlessKey,
  type KeyOptions,
  readSecret,
  type SecretInputs,
} from '../../serve/headless-key.ts'
export { leaveInInbox } from '../../serve/inbox.ts'
export { serveMain } from '../../serve/main.ts'
export { openOffline } from './offline.ts'
export { recoverStopped } from './recover.ts'

export const loadEncryption = () => import('./encryption.ts')

export const checkDirectory: typeof CheckDirectory = async (request) =>
  (await import('./doctor.ts')).checkDirectory(request)
