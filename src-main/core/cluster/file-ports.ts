import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Disk } from '../../storage/disk/disk.ts'

/** What the small files in a membership's `identity/` need. */
export interface FilePorts {
  readonly disk: Disk
  readonly clock: Clock
  readonly log: Log
}
