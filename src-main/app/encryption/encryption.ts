/** Turns the encryption of a data folder on and off, and changes who can open it. It writes only the keys. */
import { isDeepStrictEqual } from 'node:util'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import { causeOf } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { validatePassphrase } from '../../../src-shared/ipc/backup-passphrase.ts'
import type { EncryptionStatus } from '../../../src-shared/ipc/encryption.ts'
import { isOwnName } from '../../core/data-dir/own-names.ts'
import { type ApiError, failWith, type Result } from '../../core/requests/errors.ts'
import { fileVault, type Vault } from '../../network/identity/vault.ts'
import { type Disk, DiskFailed } from '../../storage/disk/disk.ts'
import type { MeasureSpace } from '../../storage/disk/room.ts'
import { readKeys, storeKeys } from '../../storage/sealed/key-files.ts'
import {
  createKeys,
  type GivenPassphrase,
  type KeyPorts,
  type OpenKeys,
  unwrapKey,
  withPassphrase,
  withState,
} from '../../storage/sealed/keys.ts'
import { type FolderKey, keyBySecret, keyPorts, wrongSecret } from './folder-key.ts'

export interface EncryptionPorts {
  /** The folder as it is stored. */
  readonly stored: Disk
  readonly keys: OpenKeys | null
  readonly random: Random
  readonly vault: Vault
  /** The folder was opened with the recovery code. */
  readonly isRecovered?: boolean
  /** A secret was given, or the passphrase has changed. The argument is absent for the recovery code. */
  readonly onSecret?: (passphrase?: GivenPassphrase) => void
  readonly workFactor?: number | undefined
  readonly measureSpace?: MeasureSpace | undefined
  /** The keys now say that the folder is to be converted, which its next opening does. Absent: nobody here can close and open it. */
  readonly onTurned?: ((key: FolderKey) => void) | undefined
}

const states = { sealing: 'turning-on', sealed: 'on', unsealing: 'turning-off' } as const
const megabyte = 1_000_000

export class Encryption {
  readonly #ports: EncryptionPorts
  readonly #keyPorts: KeyPorts
  /** One secret is tried at a time: each takes a second and much memory. */
  readonly #turns = new Lock()
  #open: OpenKeys | null
  /** Not stored until its recovery code has been typed back. */
  #prepared: OpenKeys | null = null
  /** The last unlock was by the recovery code, and no window has offered a new passphrase yet. */
  #isOfferDue: boolean

  constructor(ports: EncryptionPorts) {
    this.#isOfferDue = ports.isRecovered === true
    this.#ports = ports
    this.#keyPorts = keyPorts(ports.random, ports.workFactor)
    this.#open = ports.keys
  }

  /** Whether the files are encrypted now, also while that is about to change. */
  get isEncrypted(): boolean {
    return this.#ports.keys !== null
  }

  /** The present keys, from the moment at which encryption is turned on. */
  get keys(): OpenKeys | null {
    return this.#open
  }

  status(): Omit<EncryptionStatus, 'autoLock'> {
    const keys = this.#open?.keys
    const unused = this.#ports.vault.name === fileVault.name ? 'missing' : 'unused'
    return {
      state: keys === undefined ? 'off' : states[keys.state],
      canConvert: this.#ports.onTurned !== undefined,
      keyring: keys?.keyring === undefined ? unused : 'used',
    }
  }

  /** Makes the keys, and stores nothing. */
  prepare(passphrase: string): Result<{ readonly recoveryCode: string }> {
    return this.#turns.run(async () => {
      const refusal = refusalOf(passphrase) ?? (await this.#refusalToConvert(true))
      if (refusal !== null) return refusal
      const { recoveryCode, ...open } = await createKeys(this.#keyPorts, passphrase)
      this.#prepared = open
      return ok({ recoveryCode })
    })
  }

  turnOn(recoveryCode: string): Result<null> {
    return this.#turns.run(async () => {
      const refusal = await this.#refusalToConvert(true)
      if (refusal !== null) return refusal
      const prepared = this.#prepared
      const secret = { kind: 'recovery-code', text: recoveryCode } as const
      if (prepared === null || (await unwrapKey(this.#keyPorts, prepared.keys, secret)) === null)
        return failWith('wrong-code', wrongCode)
      return this.#store(prepared)
    })
  }

  turnOff(secret: string): Result<null> {
    return this.#change(async (open) => {
      const key = await keyBySecret(open.keys, secret)
      if (!key.ok) return fail(wrongSecret)
      this.#ports.onSecret?.(key.value.takePassphrase?.())
      return (await this.#refusalToConvert(false)) ?? ok(withState(open, 'unsealing'))
    })
  }

  /** `secret` may be the recovery code, for a passphrase that was forgotten. */
  async changePassphrase(secret: string, passphrase: string): Result<null> {
    let salt = ''
    const result = await this.#change(async (open) => {
      const refusal = refusalOf(passphrase)
      if (refusal !== null) return refusal
      if (!(await keyBySecret(open.keys, secret)).ok) return fail(wrongSecret)
      const changed = await withPassphrase(this.#keyPorts, open, passphrase)
      salt = changed.keys.passphrase.salt
      return ok(changed)
    })
    if (result.ok) this.#ports.onSecret?.({ text: passphrase, salt })
    return result
  }

  useKeyring(isUsed: boolean): Result<null> {
    const { vault } = this.#ports
    return this.#change(async ({ keys: { keyring: _, ...keys }, dataKey }) => {
      if (!isUsed) return ok({ keys, dataKey })
      // The file vault would store the key as it is.
      if (vault.name === fileVault.name) return failWith('not-now', noKeyring)
      const wrapped = (await vault.seal(dataKey)).toBase64()
      return ok({ keys: { ...keys, keyring: { vault: vault.name, wrapped } }, dataKey })
    })
  }

  isSecret(secret: string): Promise<boolean> {
    return this.#turns.run(async () => {
      const key = this.#open && (await keyBySecret(this.#open.keys, secret))
      if (!key?.ok) return false
      this.#isOfferDue = key.value.isRecovered === true
      this.#ports.onSecret?.(key.value.takePassphrase?.())
      return true
    })
  }

  /** True once after each unlock by the recovery code. */
  takeOffer(): boolean {
    const isDue = this.#isOfferDue
    this.#isOfferDue = false
    return isDue
  }

  settled(): Promise<unknown> {
    return this.#turns.settled()
  }

  #change(change: (open: OpenKeys) => Result<OpenKeys>): Result<null> {
    return this.#turns.run(async () => {
      if (this.#open === null) return failWith('not-now', notEncrypted)
      if (this.#open.keys.state !== 'sealed') return failWith('not-now', restartFirst)
      const changed = await change(this.#open)
      return changed.ok ? this.#store(changed.value) : changed
    })
  }

  async #store(open: OpenKeys): Result<null> {
    const { stored, onTurned } = this.#ports
    try {
      await storeKeys(stored, open.keys)
    } catch (cause) {
      if (!(cause instanceof DiskFailed)) throw cause
      // The first copy counts at the next start, so the user must not be told that nothing has changed.
      const found = await readKeys(stored).catch(() => null)
      const isStored = found?.ok === true && isDeepStrictEqual(found.value, open.keys)
      if (!isStored) return failWith('stopped', notStored(cause))
    }
    this.#open = open
    if (open.keys.state !== 'sealed') onTurned?.({ dataKey: open.dataKey, startsLocked: false })
    return ok(null)
  }

  async #refusalToConvert(isEncrypting: boolean): Promise<Outcome<never, ApiError> | null> {
    const { stored, onTurned, measureSpace } = this.#ports
    if (onTurned === undefined) return failWith('not-now', useCommand)
    if (isEncrypting && this.#open !== null)
      return failWith('not-now', this.#open.keys.state === 'sealed' ? alreadyOn : restartFirst)
    const { findObstacle, measureConversion } = await import('../../storage/sealed/survey.ts')
    const folder = { disk: stored, isOwn: isOwnName }
    const obstacle = isEncrypting ? await findObstacle(folder) : null
    if (obstacle !== null) return failWith('not-now', inTheWay(obstacle))
    const space = (await measureSpace?.()) ?? null
    if (space === null) return null
    const { roomBytes } = await measureConversion(folder, isEncrypting)
    if (roomBytes <= space.free) return null
    return failWith(
      'stopped',
      message(
        'encryption.no-room',
        'Converting the notes takes {megabytes} MB more room on the disk. Nothing was changed.',
        { megabytes: Math.ceil((roomBytes - space.free) / megabyte) },
      ),
    )
  }
}

function refusalOf(passphrase: string): Outcome<never, ApiError> | null {
  const problem = validatePassphrase(passphrase)
  return problem === null ? null : failWith('malformed', problem)
}

function inTheWay(name: string): Message {
  return message(
    'encryption.obstacle',
    '{name} in the data folder is a link, or can’t be read. Put the files themselves there first. Nothing was changed.',
    { name },
  )
}

function notStored(cause: DiskFailed): Message {
  return message('encryption.not-stored', 'Couldn’t save the keys: {cause}. Nothing was changed.', {
    cause: causeOf(cause),
  })
}

export const wrongCode = message(
  'encryption.wrong-code',
  'That isn’t the recovery code that was shown.',
)
const noKeyring = message('encryption.no-keyring', 'This system has no keyring that Quire can use.')
export const notEncrypted = message('encryption.off', 'These notes aren’t encrypted.')
const alreadyOn = message('encryption.on', 'These notes are encrypted already.')
const restartFirst = message('encryption.restart', 'Restart Quire first, to convert the notes.')
const useCommand = message(
  'encryption.use-command',
  'Stop this device, and use the command “quire encryption”.',
)
