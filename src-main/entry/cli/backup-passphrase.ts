/** Gets a passphrase from a file, the environment or a prompt; never from an argument. */
import { resolve } from 'node:path'
import { ApiError } from '../serve/api-client.ts'
import { givenPassphrase, passphraseVariable } from '../serve/options.ts'
import { CommandError, type Context } from './command.ts'
import { ask, canAsk } from './prompt.ts'

export interface PassphraseFlags {
  readonly passphraseFile?: string
}

const howToGive = `Give the passphrase with --passphrase-file or in ${passphraseVariable}.`
const howToOpen = `Give the passphrase or the recovery code with --passphrase-file or in ${passphraseVariable}.`

/** Call once: the file may be a pipe. */
export function scriptedPassphrase(
  { cwd, env, out }: Context,
  { passphraseFile }: PassphraseFlags,
): string | undefined {
  const file = passphraseFile === undefined ? undefined : resolve(cwd, passphraseFile)
  let passphrase: string | undefined
  try {
    passphrase = givenPassphrase(file, env)
  } catch (error) {
    throw new CommandError(`Couldn’t read ${file} (${(error as NodeJS.ErrnoException).code}).`)
  }
  if (passphrase === '') throw new CommandError(`The first line of ${file} is empty.`)
  // `echo secret > file` in Windows' Command Prompt leaves one, and nobody would type it later.
  if (passphrase !== passphrase?.trim())
    out.notice('The passphrase begins or ends with a space, which counts as part of it.')
  return passphrase
}

/** `reason` says why it is needed. */
export async function askPassphrase(context: Context, reason: string): Promise<string> {
  if (!canAsk(context)) throw new CommandError(`${reason} ${howToOpen}`)
  context.out.notice(reason)
  const [passphrase] = await ask(context, ['Passphrase or recovery code:'], true)
  if (!passphrase) throw new CommandError('No passphrase was entered.')
  return passphrase
}

/** Without a passphrase, runs `work` again with a typed one if the device asks for it. */
export async function withPassphrase<T>(
  context: Context,
  given: string | undefined,
  work: (passphrase: string | undefined) => Promise<T>,
): Promise<T> {
  try {
    return await work(given)
  } catch (error) {
    if (!(error instanceof ApiError) || error.kind !== 'passphrase-needed') throw error
    return work(await askPassphrase(context, error.message))
  }
}

interface Wording {
  readonly howToGive: string
  readonly warning: string
}

const forBackups: Wording = {
  howToGive,
  warning:
    'If you lose this device, its backups need this passphrase, or the recovery code of an encrypted collection.',
}

export async function newPassphrase(
  context: Context,
  given: string | undefined,
  wording: Wording = forBackups,
): Promise<string> {
  const passphrase = given ?? (await askTwice(context, wording))
  const { validatePassphrase } = await import('../../../src-shared/ipc/backup-passphrase.ts')
  const problem = validatePassphrase(passphrase)
  if (problem !== null) throw new CommandError(problem.text)
  return passphrase
}

async function askTwice(context: Context, wording: Wording): Promise<string> {
  if (!canAsk(context)) throw new CommandError(wording.howToGive)
  context.out.notice(wording.warning)
  const [first = '', second] = await ask(context, ['New passphrase:', 'Repeat it:'], true)
  if (first !== second) throw new CommandError('The passphrases don’t match. Nothing was changed.')
  return first
}
