import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Offload } from '../../logic/scheduling/offload.ts'
import type { Disk } from '../../storage/disk/disk.ts'

interface Host {
  readonly disk: Disk
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly offload: Offload
}

/** The services of the machine that a part asks for. A test or a simulation passes its own. */
export type HostPorts<Name extends keyof Host> = Pick<Host, Name>
