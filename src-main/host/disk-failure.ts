import type { DiskFailure } from '../disk/disk.ts'
import { DiskFailed } from '../disk/disk.ts'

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
  return new DiskFailed(known[code] ?? 'broken', name, `${syscall} failed with ${code}`)
}
