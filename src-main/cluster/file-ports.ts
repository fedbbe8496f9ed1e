import type { Clock } from '../../src-shared/base/clock.ts'
import type { Disk } from '../disk/disk.ts'
import type { Log } from '../replica/ports.ts'

/** What the small files in a membership's `identity/` need. */
export interface FilePorts {
  readonly disk: Disk
  readonly clock: Clock
  readonly log: Log
}
