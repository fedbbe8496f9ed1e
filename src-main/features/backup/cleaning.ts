/** The work on a device's older backups. What fails here fails no backup, and is tried again later. [K10] */
import { causeOf, sentences, type Text } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { BackupKeys } from './device-keys.ts'
import { toBackupError } from './errors.ts'
import { prune, setOf, shareKeys } from './folder.ts'
import { cleaningMsMax, Patience, type PatiencePorts } from './patience.ts'

const notCleanedUp = message(
  'backup.not-cleaned-up',
  'Older backups couldn’t be cleaned up yet. Quire will try again.',
)

interface CleaningPorts extends PatiencePorts {
  readonly install: string
  readonly log: Log
}

export class Cleaning {
  readonly #ports: CleaningPorts
  readonly #problems = new Map<string, Text>()

  constructor(ports: CleaningPorts) {
    this.#ports = ports
  }

  /** Why the older backups in the folder are not cleaned up. */
  problemIn(folder: string | undefined): Text | undefined {
    return this.#problems.get(folder ?? '')
  }

  /** Prunes the folder. If new backups are encrypted, also puts its backups under the present secrets. */
  async cleanUp(folder: string, known: BackupKeys | null, isEncrypted: boolean): Promise<void> {
    this.#problems.delete(folder)
    await this.#attempt(folder, (set, patience) => prune(set, known?.cipher ?? null, patience))
    if (known !== null && isEncrypted) await this.share([folder], known)
  }

  async share(folders: readonly string[], keys: BackupKeys): Promise<void> {
    for (const folder of folders)
      await this.#attempt(folder, (set, patience) => shareKeys(set, keys, patience))
  }

  async #attempt(
    folder: string,
    work: (set: string, patience: Patience) => Promise<void>,
  ): Promise<void> {
    const { install, log } = this.#ports
    try {
      await work(setOf(folder, install), new Patience(this.#ports, cleaningMsMax))
    } catch (error) {
      log.warn(`backup: cannot clean up older backups: ${String(error)}`)
      this.#problems.set(folder, sentences(notCleanedUp, causeOf(toBackupError(error, folder))))
    }
  }
}
