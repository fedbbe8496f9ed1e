/** Gets the key of an encrypted folder where there is no window: from a file or a prompt, never from an argument. */
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { DeviceOptions } from '../../app/device/open-device.ts'
import { folderKeys, keyBySecret } from '../../app/encryption/folder-key.ts'
import { givenPassphrase } from './options.ts'

export interface SecretInputs {
  /** Its first line is the passphrase or the recovery code. */
  readonly keyFile?: string | undefined
  /** Resolves to null if nobody is there to type. */
  readonly ask?: (() => Promise<string | null>) | undefined
}

interface KeyError {
  readonly kind: string
  readonly message: string
}

export type KeyOptions = Pick<DeviceOptions, 'key' | 'onConverting'>

/** What opens the folder. One that is not encrypted needs nothing, and nothing is read or asked. */
export async function headlessKey(
  dataDir: string,
  inputs: SecretInputs,
): Promise<Outcome<KeyOptions, KeyError>> {
  const keys = await folderKeys(dataDir)
  if (!keys.ok) return keys
  if (keys.value === null) return ok({})
  const secret = await readSecret(inputs)
  if (!secret.ok) return secret
  const key = await keyBySecret(keys.value, secret.value)
  return key.ok ? ok({ key: key.value, onConverting: progressPrinter() }) : key
}

export async function readSecret({
  keyFile,
  ask,
}: SecretInputs): Promise<Outcome<string, KeyError>> {
  if (keyFile === undefined) {
    const typed = (await ask?.()) ?? null
    if (typed !== null) return ok(typed)
    const message =
      'These notes are encrypted. Open them in Quire, or name a file with the passphrase or the recovery code in --key-file.'
    return fail({ kind: 'encrypted', message })
  }
  try {
    return ok(givenPassphrase(keyFile, {}) ?? '')
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    return fail({ kind: 'key-file', message: `Couldn’t read the key file ${keyFile} (${code}).` })
  }
}

/** Prints a line for each tenth. */
export function progressPrinter(): NonNullable<KeyOptions['onConverting']> {
  let printed = -1
  return ({ isEncrypting, doneBytes, totalBytes }) => {
    const percent = totalBytes === 0 ? 100 : 10 * Math.floor((10 * doneBytes) / totalBytes)
    if (percent <= printed) return
    printed = percent
    process.stderr.write(`${isEncrypting ? 'Encrypting' : 'Decrypting'} the notes: ${percent}%\n`)
  }
}
