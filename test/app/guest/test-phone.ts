/** A phone's engine in this process, behind the frames that its page sends. */
import { strFromU8, unzipSync } from 'fflate'
import { Phone } from '../../../src-main/app/guest/phone.ts'
import { servePhone } from '../../../src-main/entry/operations/phone-frames.ts'
import type { DialPorts } from '../../../src-main/features/guests/host-socket.ts'
import { noOffload } from '../../../src-main/logic/scheduling/offload.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import type { PairedGuest } from '../../../src-shared/ipc/guest.ts'
import type { LyingDisk } from '../../support/lying-disk.ts'
import { WorkerPage } from '../../support/worker-page.ts'
import { until } from '../support/devices.ts'

const nothing = (): void => undefined
const log = { debug: nothing, info: nothing, warn: nothing, error: nothing }

export class TestPhone extends WorkerPage {
  readonly engine: Phone

  constructor(disk: LyingDisk, dialing: DialPorts, origin = 'https://quire.invalid') {
    super((text) => receive(text))
    this.engine = new Phone({
      ...dialing,
      disk,
      origin,
      log,
      random: systemRandom,
      offload: noOffload,
      restart: () => this.receive({ crashed: 'the storage is full' }),
      wasFull: false,
    })
    const receive = servePhone(this.engine, (frame) => this.receive(frame), log)
  }

  /** Waits for an event, as the page does. */
  shows(what: string, isMet: (status: PairedGuest) => boolean): Promise<unknown> {
    return until(what, () => {
      const status = this.heard('guest')
      return status?.kind === 'paired' && isMet(status)
    })
  }

  async unsent(): Promise<Record<string, string> | null> {
    const zip = await this.call('guest/unsent', null)
    const files = zip && Object.entries(unzipSync(zip.bytes))
    return files && Object.fromEntries(files.map(([path, bytes]) => [path, strFromU8(bytes)]))
  }
}
