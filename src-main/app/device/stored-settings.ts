import type { Log } from '../../consensus/replica/ports.ts'
import { type DeviceSettings, writeSettings } from '../../core/data-dir/device-settings.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { RewrittenFile } from '../../storage/disk/rewritten-file.ts'

/** The settings of a running device. A change takes effect at once, and is written in the background. */
export class StoredSettings {
  #current: DeviceSettings
  readonly #file: RewrittenFile

  constructor(settings: DeviceSettings, disk: Disk, log: Log) {
    this.#current = settings
    this.#file = new RewrittenFile(
      () => writeSettings(disk, this.#current),
      (error) => log.error(`app: settings: ${String(error)}`),
    )
  }

  get current(): DeviceSettings {
    return this.#current
  }

  save(change: Partial<DeviceSettings>): void {
    this.#current = { ...this.#current, ...change }
    this.#file.scheduleWrite()
  }

  /** Resolves when the last write has finished or failed. */
  settled(): Promise<void> {
    return this.#file.settled()
  }
}
