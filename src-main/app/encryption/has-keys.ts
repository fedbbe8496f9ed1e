import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { keyFileNames } from '../../storage/sealed/key-file-names.ts'

/** Whether opening the folder takes a key. It loads little, because the desktop app asks before it opens a window. */
export function hasKeys(dataDir: string): boolean {
  return keyFileNames.some((name) => existsSync(join(dataDir, name)))
}
