/** Where Chromium keeps what the pages store. It is chosen once, before the first window. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type Session, session } from 'electron'
import type { windowStorageName } from '../../core/data-dir/layout.ts'

/** Repeated, because none of the device's code is loaded before the first window. */
const keptName: typeof windowStorageName = 'window-storage.json'

/**
 * `profile`: in Chromium's profile. `memory`: the collection is encrypted, so Chromium must write nothing, and the device keeps the
 * local storage [LK7]. `returning`: encryption was turned off, and the profile gets back what the device has kept.
 */
export type StoragePlace = 'profile' | 'memory' | 'returning'

let place: StoragePlace = 'profile'

/** `notes`: the data folder. */
export function chooseStoragePlace(notes: string, isEncrypted: boolean): void {
  if (isEncrypted) place = 'memory'
  else place = existsSync(join(notes, keptName)) ? 'returning' : 'profile'
}

export function storagePlace(): StoragePlace {
  return place
}

/** A partition whose name does not begin with `persist:` has no files. */
export function pageSession(): Session {
  return place === 'memory' ? session.fromPartition('encrypted') : session.defaultSession
}
