/**
 * The interface for all disk access. Names are relative to the data directory, with `/`; `makeDir` creates parents. Data is
 * durable only after `sync`; a new, renamed or removed name only after `syncDir` of its directory. The simulated disk of the
 * tests guarantees nothing more.
 *
 * A failed call rejects with a `DiskFailed`; its effect on the disk is then unknown.
 */
export interface Disk {
  /**
   * The bytes in [from, to), fewer at the end of the file. Rejects with `missing` when there is no such file. The result may be
   * a view of `into`, which must be large enough.
   */
  read(name: string, from: number, to: number, into?: Uint8Array): Promise<Uint8Array>
  /** Writes at an offset, creating a missing file (mode 0600). Returns the number of bytes written, which may be short. */
  write(name: string, at: number, bytes: Uint8Array): Promise<number>
  /** Makes the bytes of the file durable (fdatasync semantics; includes its size). */
  sync(name: string): Promise<void>
  rename(from: string, to: string): Promise<void>
  truncate(name: string, size: number): Promise<void>
  remove(name: string): Promise<void>
  /** Names in a directory, sorted; directories end in `/`. Empty when the directory is missing. */
  names(dir: string): Promise<readonly string[]>
  /** Like `names`, with sizes (0 for a directory). Needs one stat per file, so it is slow for thousands of files. */
  list(dir: string): Promise<readonly DiskEntry[]>
  /** Makes a directory and its parents (mode 0700); fine when it exists. */
  makeDir(dir: string): Promise<void>
  /** Makes names in a directory durable. */
  syncDir(dir: string): Promise<void>
}

export interface DiskEntry {
  readonly name: string
  readonly size: number
}

/** Failures that lose nothing and may pass. full: ENOSPC, EDQUOT. read-only: EROFS. busy: another program holds the file. */
export type TransientFailure = 'full' | 'read-only' | 'busy'

/** missing: no such file. broken: EIO and all others, fatal for a writer. */
export type DiskFailure = TransientFailure | 'missing' | 'broken'

export class DiskFailed extends Error {
  override readonly name = 'DiskFailed'
  readonly failure: DiskFailure
  readonly file: string

  constructor(failure: DiskFailure, file: string, message: string) {
    super(`${file}: ${message}`)
    this.failure = failure
    this.file = file
  }
}

/** A disk that can close its cached file handles, which would otherwise follow a renamed directory. */
export interface HostDisk extends Disk {
  /** The disk stays usable; it reopens files on demand. */
  close(): Promise<void>
}

export function nullIfDiskFailed(cause: unknown): null {
  if (cause instanceof DiskFailed) return null
  throw cause
}
