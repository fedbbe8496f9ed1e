/** Restores a backup into a collection of its own, which is encrypted before the first note is written, if at all. */
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf, TextError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { RestoredBackup } from '../../../../src-shared/ipc/restoring.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import {
  type RestorePorts,
  restoreDirectory,
  type Staging,
} from '../../../features/backup/restore.ts'
import { fileVault } from '../../../network/identity/vault.ts'
import { withDisk } from '../../../storage/host/node-disk.ts'
import { storeKeys } from '../../../storage/sealed/key-files.ts'
import {
  createKeys,
  type GivenPassphrase,
  type KeyPorts,
  type OpenKeys,
  unwrapKey,
} from '../../../storage/sealed/keys.ts'
import { updateBackupKeys, withClosedFolder } from '../../encryption/closed-folder.ts'
import { wrongCode } from '../../encryption/encryption.ts'

/** Lists a new collection once `fill` has written its folder, and returns that. If `fill` rejects, so does this, and leaves nothing. */
export type CreateCollection = <T>(
  name: string,
  fill: (dataDir: string) => Promise<T>,
) => Promise<Outcome<{ readonly dataDir: string; readonly filled: T }, string>>

interface PreparedKeys extends OpenKeys {
  /** [K15] For the identities that the backup brings. */
  readonly passphrase: GivenPassphrase
}

/** The keys of an encrypted collection that is still to be made. They count once their recovery code has been typed back. */
export class NewKeys {
  readonly #ports: KeyPorts
  #prepared: PreparedKeys | null = null
  #isConfirmed = false

  constructor(ports: KeyPorts) {
    this.#ports = ports
  }

  async prepare(passphrase: string): Result<{ readonly recoveryCode: string }> {
    const { recoveryCode, ...open } = await createKeys(this.#ports, passphrase)
    this.#prepared = { ...open, passphrase: { text: passphrase, salt: open.keys.passphrase.salt } }
    this.#isConfirmed = false
    return ok({ recoveryCode })
  }

  async confirm(recoveryCode: string): Result<null> {
    const secret = { kind: 'recovery-code', text: recoveryCode } as const
    const dataKey = this.#prepared && (await unwrapKey(this.#ports, this.#prepared.keys, secret))
    this.#isConfirmed = dataKey !== null
    return this.#isConfirmed ? ok(null) : failWith('wrong-code', wrongCode)
  }

  get confirmed(): PreparedKeys {
    if (this.#prepared === null || !this.#isConfirmed) throw new TextError(noKeys)
    return this.#prepared
  }

  /** No two collections may share a key. */
  forget(): void {
    this.#prepared = null
  }
}

const noKeys = message('restore.no-keys', 'Choose a passphrase for the new collection first.')

/** Throws what the restore throws. */
export async function restoreFolder(
  { dataDir, keys }: { readonly dataDir: string; readonly keys: PreparedKeys | null },
  path: string,
  ports: Omit<RestorePorts, 'vault'>,
  staging: Staging,
): Promise<RestoredBackup> {
  if (keys !== null) await withDisk(dataDir, (disk) => storeKeys(disk, keys.keys))
  const key =
    keys === null
      ? undefined
      : { dataKey: keys.dataKey, startsLocked: false, takePassphrase: () => keys.passphrase }
  // On Windows, only this profile opens what this process seals. The collection's first start moves its keys into the keyring.
  const founder = { ...ports, vault: fileVault }
  const opened = await withClosedFolder(dataDir, { key }, async (data) => {
    const restored = await restoreDirectory(data.disk, path, founder, staging).then(
      ok,
      (error: unknown) => fail(error),
    )
    if (restored.ok) await updateBackupKeys(data, key)
    return restored
  })
  if (!opened.ok) throw new TextError(causeOf(opened.error))
  if (!opened.value.ok) throw opened.value.error
  return opened.value.value
}
