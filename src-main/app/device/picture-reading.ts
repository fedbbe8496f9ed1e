import type { Clock } from '../../../src-shared/basics/clock.ts'
import { type PictureLanguage, pictureLanguages } from '../../../src-shared/files/picture-text.ts'
import type { PictureChoice } from '../../features/attachment-text/attachment-texts.ts'
import type { StoredSettings } from './stored-settings.ts'

/** How long reading may go on after the computer was unplugged, where the system sends no event. */
export const batteryPollMs = 15_000

interface BatteryPorts {
  readonly clock: Clock
  /** Never rejects. Absent: the shell calls `setOnBattery`, or nothing is known. */
  readonly isOnBattery?: (() => Promise<boolean>) | undefined
}

/** Whether this device reads the text in pictures, and in which languages. */
export class PictureReading implements PictureChoice {
  readonly #settings: StoredSettings
  readonly #changed: () => void
  readonly #battery: BatteryPorts
  #isOnBattery = false
  #isClosed = false
  #stopPolling: (() => void) | null = null

  constructor(settings: StoredSettings, battery: BatteryPorts, changed: () => void) {
    this.#battery = battery
    this.#settings = settings
    this.#changed = changed
  }

  /** A later release may have stored one that this one lacks. */
  get languages(): readonly PictureLanguage[] {
    const stored = this.#settings.current.pictureLanguages ?? []
    return pictureLanguages.filter((language) => stored.includes(language))
  }

  get isPaused(): boolean {
    return this.#isOnBattery
  }

  /** None turns reading off. Resolves when the choice is saved. */
  async choose(languages: readonly PictureLanguage[]): Promise<void> {
    this.#settings.save({ pictureLanguages: languages })
    await this.followBattery()
    this.#changed()
    await this.#settings.settled()
  }

  /** Looks at the battery now and from time to time, but only while reading is on. */
  async followBattery(): Promise<void> {
    const { clock, isOnBattery } = this.#battery
    if (isOnBattery === undefined || this.#isClosed) return
    this.#stopPolling?.()
    this.#stopPolling = null
    if (this.languages.length === 0) return this.setOnBattery(false)
    const look = async (): Promise<void> => {
      const isDraining = await isOnBattery()
      if (this.#stopPolling !== null) this.setOnBattery(isDraining)
    }
    this.#stopPolling = clock.every(batteryPollMs, () => void look())
    await look()
  }

  close(): void {
    this.#isClosed = true
    this.#stopPolling?.()
    this.#stopPolling = null
  }

  setOnBattery(isOnBattery: boolean): void {
    if (isOnBattery === this.#isOnBattery) return
    this.#isOnBattery = isOnBattery
    this.#changed()
  }
}
