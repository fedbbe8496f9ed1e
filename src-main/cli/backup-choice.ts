import type { BackupInfo } from '../../src-shared/ipc/backup-calls.ts'
import { CommandError, type Context } from './command.ts'
import { counted, formatTime, quoted } from './printable.ts'

type Choice = Pick<BackupInfo, 'path' | 'device' | 'createdAt' | 'notes'>

/** The path of the only candidate, or of the one that the user picks; null without any. */
export async function chooseBackup(
  context: Context,
  choices: readonly Choice[],
): Promise<string | null> {
  if (choices.length <= 1) return choices[0]?.path ?? null
  const list = [
    'This folder has backups of several groups:',
    ...choices.map(
      ({ device, createdAt, notes, path }, at) =>
        `${at + 1}. ${quoted(device)}, ${formatTime(createdAt)}, ${counted(notes, 'note')}: ${path}`,
    ),
  ].join('\n')
  const stdin = context.stdin()
  if (stdin.isTTY !== true)
    throw new CommandError(`${list}\nName the one that you mean by its path.`)
  context.out.notice(`${list}\nWhich one? Type its number.`)
  for await (const line of stdin) {
    const chosen = choices[Number(Buffer.from(line).toString()) - 1]
    if (chosen !== undefined) return chosen.path
    break
  }
  throw new CommandError('No backup was chosen.')
}
