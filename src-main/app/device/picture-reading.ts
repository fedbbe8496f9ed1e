import { type PictureLanguage, pictureLanguages } from '../../../src-shared/files/picture-text.ts'
import type { PictureChoice } from '../../features/pdf-text/pdf-texts.ts'
import type { StoredSettings } from './stored-settings.ts'

/** Whether this device reads the text in pictures, and in which languages. */
export class PictureReading implements PictureChoice {
  readonly #settings: StoredSettings
  readonly #changed: () => void
  #isOnBattery = false

  constructor(settings: StoredSettings, changed: () => void) {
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
    this.#changed()
    await this.#settings.settled()
  }

  setOnBattery(isOnBattery: boolean): void {
    if (isOnBattery === this.#isOnBattery) return
    this.#isOnBattery = isOnBattery
    this.#changed()
  }
}
