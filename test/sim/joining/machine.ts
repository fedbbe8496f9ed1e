import type { Device } from '../../../src-main/app/device/open-device.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import type { Incarnation } from '../agenda.ts'
import type { Share } from './share.ts'
import { addressOf } from './wires.ts'

/** A simulated computer with Quire on it, across all restarts of the process. */
export class Machine {
  readonly number: number
  readonly name: string
  disk: LyingDisk
  incarnation: Incarnation | null = null
  /** Null while it is off, or starts. */
  device: Device | null = null
  /** Where it is reached. */
  host: string
  /** Null: the directory lies on a disk of its own, which the system locks. */
  share: Share | null = null
  /** It never comes back. */
  isLost = false
  /** Changes of its disk that still go well; then the power goes. */
  changesLeft = Number.POSITIVE_INFINITY

  constructor(number: number, disk = new LyingDisk(), name = `device ${number}`) {
    this.number = number
    this.name = name
    this.host = addressOf(number)
    this.disk = disk
  }
}

/** A word that a user wrote, and that was acknowledged. */
export interface Word {
  readonly text: string
  readonly noteId: string
  readonly writer: Machine
  /** In virtual microseconds. */
  readonly at: number
  /** The only device that was known to have it is lost, or forgot it. */
  isForgiven: boolean
}
