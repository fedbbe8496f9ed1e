import { DiskFailed, type DiskFailure } from '../disk/disk.ts'
import { isBusy } from './busy-retry.ts'

const known: Readonly<Record<string, DiskFailure>> = {
  ENOENT: 'missing',
  ENOSPC: 'full',
  EDQUOT: 'full',
  EROFS: 'read-only',
}

/** Maps an operating system error to a DiskFailed. Unknown codes become `broken`. */
export function diskFailure(name: string, cause: unknown): DiskFailed {
  const code = (cause as NodeJS.ErrnoException).code ?? 'unknown'
  const syscall = (cause as NodeJS.ErrnoException).syscall ?? 'call'
  // A file that may not be removed harms nothing, so the clean-up is put off on every system.
  const isHeld = isBusy(cause) || (syscall === 'unlink' && (code === 'EPERM' || code === 'EACCES'))
  return new DiskFailed(
    isHeld ? 'busy' : (known[code] ?? 'broken'),
    name,
    `${syscall} failed with ${code}`,
  )
}
