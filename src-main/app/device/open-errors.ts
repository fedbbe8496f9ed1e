/** Why a data directory cannot be opened, in words for the user. */
import type { IdentityRefused } from '../../identity/identity.ts'

/**
 * in-use: another process uses the directory. locked: the vault does not release the key. The other kinds say what is wrong with
 * the directory or the port; nothing was changed.
 */
export interface DeviceRefused {
  readonly kind: 'in-use' | 'locked' | 'damaged' | 'newer' | 'older' | 'disk' | 'listen'
  /** For a person: what happened, what was kept, what to do. */
  readonly message: string
}

export function identityRefusal({ kind, file, message }: IdentityRefused): DeviceRefused {
  return kind === 'newer' ? newer(file) : { kind, message: `${file}: ${message}.` }
}

export function partMissing(missing: string, present: string): DeviceRefused {
  const message = `${missing} is missing, but ${present} is there. Restore the directory from a backup, or start from an empty directory and add this device to its group again.`
  return { kind: 'damaged', message }
}

export function inUse(dataDir: string, pid: number | null): DeviceRefused {
  const who = pid === null ? 'another process' : `process ${pid}`
  return { kind: 'in-use', message: `The data directory ${dataDir} is in use by ${who}.` }
}

export function newer(file: string): DeviceRefused {
  const message = `${file} was written by a newer version of Quire. Update Quire on this device.`
  return { kind: 'newer', message }
}

export function unusable(dataDir: string, error: unknown): DeviceRefused {
  const why = error instanceof Error ? error.message : String(error)
  return { kind: 'disk', message: `The data directory ${dataDir} cannot be used: ${why}.` }
}
