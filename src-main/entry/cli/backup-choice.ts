import type { BackupInfo } from '../../../src-shared/ipc/backups.ts'
import { askPassphrase, type PassphraseFlags, scriptedPassphrase } from './backup-passphrase.ts'
import { CommandError, type Context } from './command.ts'
import { formatCount, formatTime, quoteTitle } from './printable.ts'
import { ask, canAsk } from './prompt.ts'

/** The only candidate, or the one that the user picks; null without any. */
export async function chooseBackup(
  context: Context,
  choices: readonly BackupInfo[],
): Promise<BackupInfo | null> {
  if (choices.length <= 1) return choices[0] ?? null
  const lines = choices.map(({ device, createdAt, notes, path, isLocked }, at) => {
    const time = formatTime(createdAt)
    const about = isLocked
      ? ['Encrypted', time]
      : [quoteTitle(device), time, formatCount(notes, 'note')]
    return `${at + 1}. ${about.join(', ')}: ${path}`
  })
  const list = ['This folder has backups of several groups:', ...lines].join('\n')
  if (!canAsk(context)) throw new CommandError(`${list}\nName the one that you mean by its path.`)
  context.out.notice(list)
  const [answer] = await ask(context, ['Which one? Type its number:'])
  const chosen = choices[Number(answer) - 1]
  if (chosen === undefined) throw new CommandError('No backup was chosen.')
  return chosen
}

/** Prompts for everything that a restore into an empty directory needs, before the directory is opened. */
export async function prepareRestore(
  context: Context,
  path: string,
  flags: PassphraseFlags,
): Promise<{ readonly restoreFrom: string; readonly passphrase: string | undefined }> {
  const { backupsMeantBy } = await context.loadEngine()
  const chosen = await chooseBackup(context, await backupsMeantBy(path))
  const passphrase = chosen?.isEncrypted
    ? (scriptedPassphrase(context, flags) ??
      (await askPassphrase(context, 'This backup is encrypted.')))
    : undefined
  return { restoreFrom: chosen?.path ?? path, passphrase }
}
