/** `quire encryption`, `quire lock` and `quire unlock`. */
import { existsSync } from 'node:fs'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { hasNotes, isEncryptedFolder } from '../../collections/list.ts'
import { newPassphrase, type PassphraseFlags, scriptedPassphrase } from '../backup-passphrase.ts'
import { type Command, CommandError, type Context, orExit, usageError } from '../command.ts'
import { connectIfRunning, connectToRunning, findRunning, withDevice } from '../connection.ts'
import type { Encryption, KeyOptions } from '../engine/entry.ts'
import { keyOptions, secretInputs } from '../folder-key.ts'
import { formatCount, printableField } from '../printable.ts'
import { ask, canAsk } from '../prompt.ts'

type Changed = ReturnType<Encryption['turnOn']>

const codeAttemptsMax = 3
const passphraseOption = {
  '--passphrase-file <file>': 'read the new passphrase from this file instead of asking',
}

const status: Command = {
  usage: 'status',
  summary: 'tell whether the notes are encrypted, and whether Quire is locked',
  examples: ['encryption status'],
  async run(context) {
    const api = await connectIfRunning(context)
    const stopped = { isEncrypted: isEncryptedFolder(context.dataDir), isLocked: false }
    const found = api === null ? stopped : await api.call('GET /v1/lock')
    const isConverting = await isBeingConverted(context)
    context.out.result({ ...found, isConverting }, [
      isConverting ? unfinished : statusLine(found.isEncrypted, found.isLocked),
    ])
  },
}

const on: Command<PassphraseFlags & { recoveryFile?: string }> = {
  usage: 'on',
  summary: 'encrypt the data folder while Quire is stopped',
  details:
    'Shows a recovery code, which you type back. The mirror, exports, earlier backups, phones and other devices stay readable.',
  examples: ['encryption on', 'encryption on --passphrase-file /run/key --recovery-file code.txt'],
  options: {
    ...passphraseOption,
    '--recovery-file <file>': 'write the recovery code to this new file instead of showing it',
  },
  async run(context, _args, flags) {
    await refuseIfRunning(context)
    if (isEncryptedFolder(context.dataDir))
      throw new CommandError('These notes are encrypted already, or are being converted.')
    if (flags.recoveryFile === undefined && !canAsk(context))
      throw usageError('Without a terminal, name a file for the recovery code in --recovery-file.')
    for (const place of await readablePlaces(context))
      context.out.notice(`Stays readable: ${place}`)
    const passphrase = await chosenPassphrase(context, flags)
    await mkdir(context.dataDir, { recursive: true, mode: 0o700 })
    await change(context, {}, async (encryption) => {
      const prepared = await encryption.prepare(passphrase)
      if (!prepared.ok) return prepared
      const { recoveryCode } = prepared.value
      if (flags.recoveryFile === undefined) return confirmCode(context, encryption, recoveryCode)
      return encryption.turnOn(
        await storeCode(resolve(context.cwd, flags.recoveryFile), recoveryCode),
      )
    })
    context.out.result({ isEncrypted: true }, [
      'The notes are encrypted. Quire now needs the passphrase at each start, or --key-file.',
    ])
  },
}

const off: Command = {
  usage: 'off',
  summary: 'decrypt the data folder while Quire is stopped',
  examples: ['encryption off'],
  async run(context) {
    const { secret, options } = await unlockStopped(context)
    // Opening the folder has finished what an earlier command began.
    await change(context, options, async (encryption) =>
      encryption.isEncrypted ? encryption.turnOff(secret) : ok(null),
    )
    context.out.result({ isEncrypted: false }, ['The notes are no longer encrypted.'])
    context.out.notice(
      'Keep your recovery code. Encrypted backups stay encrypted, and it opens them.',
    )
  },
}

const changePassphrase: Command<PassphraseFlags> = {
  usage: 'passphrase',
  summary: 'change the passphrase while Quire is stopped',
  details: 'Takes the old one or the recovery code, which stays valid.',
  examples: ['encryption passphrase'],
  options: passphraseOption,
  async run(context, _args, flags) {
    const { secret, options } = await unlockStopped(context)
    const passphrase = await chosenPassphrase(context, flags)
    await change(context, options, (encryption) => encryption.changePassphrase(secret, passphrase))
    context.out.result({ isEncrypted: true }, ['The passphrase is changed.'])
  },
}

const extract: Command = {
  usage: 'extract <path> <folder>',
  summary: 'copy files out of the encrypted folder, in plain text',
  details: 'PATH is within the data folder, such as logs or set-aside. FOLDER must be new.',
  examples: ['encryption extract logs ~/quire-logs'],
  async run(context, [path = '', folder = '']) {
    const { key } = await keyOptions(context)
    if (key === undefined) throw notEncrypted()
    const target = resolve(context.cwd, folder)
    const { extractFiles } = await (await context.loadEngine()).loadEncryption()
    const files = orExit(await extractFiles(context.dataDir, key, path, target))
    context.out.result({ files, folder: target }, [
      `Wrote ${formatCount(files, 'file')} to ${target}`,
    ])
  },
}

export const encryption: Command = {
  usage: 'encryption',
  summary: 'encrypt this device’s notes with a passphrase',
  examples: ['encryption on', 'encryption status'],
  subcommands: [status, on, off, changePassphrase, extract],
}

export const lock: Command = {
  usage: 'lock',
  summary: 'lock the running Quire, which goes on syncing',
  examples: ['lock'],
  async run(context) {
    const api = await connectToRunning(context)
    context.out.result(await api.call('POST /v1/lock'), ['Locked.'])
  },
}

export const unlock: Command = {
  usage: 'unlock',
  summary: 'unlock the running Quire',
  examples: ['unlock'],
  async run(context) {
    const api = await connectToRunning(context)
    if (!(await api.call('GET /v1/lock')).isEncrypted) throw notEncrypted()
    const secret = await givenSecret(context)
    context.out.result(await api.call('POST /v1/unlock', {}, { secret }), ['Unlocked.'])
  },
}

const unfinished =
  'A conversion is unfinished, so some notes are readable. Opening them with the passphrase finishes it.'

function statusLine(isEncrypted: boolean, isLocked: boolean): string {
  if (!isEncrypted) return 'Not encrypted.'
  return isLocked ? 'Encrypted, and locked.' : 'Encrypted.'
}

/** Where this user's notes are beside the data folder. */
async function readablePlaces(context: Context): Promise<readonly string[]> {
  const { dataDir } = context
  if (!hasNotes(dataDir)) return []
  // A folder that needs a repair can be encrypted too.
  const found = await withDevice(context, ({ api }) => api.call('GET /v1/status')).catch(() => null)
  if (found === null) return ['a mirror and other devices, if you have them']
  const { mirror, members } = found
  const others = members.filter(({ isSelf, removed }) => !isSelf && !removed)
  const places = [
    mirror?.folder ? `the mirror in ${mirror.folder}` : [],
    others.map(({ name }) => `the device ${name}, unless you encrypt it too`),
    existsSync(`${dataDir}-window`) ? `${dataDir}-window, until you unlock the desktop app` : [],
  ]
  return places.flat().map(printableField)
}

async function isBeingConverted({ dataDir, loadEngine }: Context): Promise<boolean> {
  if (!isEncryptedFolder(dataDir)) return false
  const keys = orExit(await (await loadEngine()).folderKeys(dataDir))
  return keys !== null && keys.state !== 'sealed'
}

function notEncrypted(): CommandError {
  return new CommandError('These notes aren’t encrypted.')
}

async function refuseIfRunning(context: Context): Promise<void> {
  if ((await findRunning(context)) === null) return
  throw new CommandError('Quire is running. Stop it first, or use Settings → Encryption.')
}

async function givenSecret(context: Context): Promise<string> {
  return orExit(await (await context.loadEngine()).readSecret(secretInputs(context)))
}

async function unlockStopped(context: Context): Promise<{ secret: string; options: KeyOptions }> {
  await refuseIfRunning(context)
  if (!isEncryptedFolder(context.dataDir)) throw notEncrypted()
  const secret = await givenSecret(context)
  const { headlessKey } = await context.loadEngine()
  const options = orExit(await headlessKey(context.dataDir, { ask: async () => secret }))
  return { secret, options }
}

/** The variable with the passphrase of backups does not count here. */
function chosenPassphrase(context: Context, flags: PassphraseFlags): Promise<string> {
  return newPassphrase(context, scriptedPassphrase({ ...context, env: {} }, flags), {
    howToGive: 'Give the new passphrase with --passphrase-file.',
    warning: 'Only this passphrase and the recovery code open these notes. Nobody can reset them.',
  })
}

async function change(
  context: Context,
  options: KeyOptions,
  work: (encryption: Encryption) => Changed,
): Promise<void> {
  const { changeEncryption } = await (await context.loadEngine()).loadEncryption()
  orExit(await changeEncryption(context.dataDir, options, work))
}

async function confirmCode(context: Context, encryption: Encryption, code: string): Changed {
  context.out.notice(
    `Write this recovery code down, and keep it away from this computer:\n  ${code}`,
  )
  for (let attempt = 1; ; attempt++) {
    const [typed = ''] = await ask(context, ['Type it from what you wrote:'])
    const turned = await encryption.turnOn(typed)
    if (turned.ok || turned.error.kind !== 'wrong-code' || attempt === codeAttemptsMax)
      return turned
    context.out.notice(turned.error.message)
  }
}

/** Returns the code as the file has it. */
async function storeCode(path: string, code: string): Promise<string> {
  try {
    await writeFile(path, `${code}\n`, { flag: 'wx', mode: 0o600, flush: true })
    return await readFile(path, 'utf8')
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new CommandError(`Couldn’t write the new file ${path} (${code}). Nothing was changed.`)
  }
}
