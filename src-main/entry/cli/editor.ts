import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { isatty } from 'node:tty'
import { isEncryptedFolder } from '../collections/list.ts'
import { CommandError, type Context, type Host } from './command.ts'
import { canAsk } from './prompt.ts'

const fallbacks = ['editor', 'nano', 'vi']

/** The editor as a shell command, which may have arguments. */
export function findEditor(context: Context): string {
  const { env } = context
  // Only the user can tell when an editor that returns at once is done with the file, which has the note in plain text.
  if (isEncryptedFolder(context.dataDir) && !canAsk(context))
    throw new CommandError('These notes are encrypted, so editing one needs a terminal.')
  const chosen = env.VISUAL?.trim() || env.EDITOR?.trim()
  if (chosen) return chosen
  if (process.platform === 'win32') return 'notepad'
  const folders = (env.PATH ?? '').split(delimiter).filter(Boolean)
  const found = fallbacks.find((name) => folders.some((folder) => existsSync(join(folder, name))))
  // Without a terminal these editors hang, or take their commands from the pipe.
  if (found !== undefined && isatty(0) && isatty(1)) return found
  throw new CommandError('No editor is set. Set EDITOR, for example: export EDITOR=nano')
}

/** Resolves with the exit code when the editor has ended; null if a signal ended it. */
export async function runEditor(
  editor: string,
  file: string,
  { env, cwd }: Host,
): Promise<number | null> {
  const options = { stdio: 'inherit', env, cwd } as const
  // The file's name never passes through the shell's parser, and on Windows has no special characters.
  const program = existsSync(editor) ? '"$0"' : editor
  const child =
    process.platform === 'win32'
      ? spawn(`${existsSync(editor) ? `"${editor}"` : editor} "${file}"`, {
          ...options,
          shell: true,
        })
      : spawn('/bin/sh', ['-c', `trap : INT QUIT; ${program} "$@"`, editor, file], options)
  // Ctrl+C is for the editor. After a hangup this process must live on, to keep what was written.
  const ignore = (): void => undefined
  const forward = (signal: NodeJS.Signals): unknown => child.kill(signal)
  const handlers = Object.entries({
    SIGINT: ignore,
    SIGQUIT: ignore,
    SIGHUP: ignore,
    SIGTERM: forward,
  })
  for (const [signal, handler] of handlers) process.on(signal as NodeJS.Signals, handler)
  try {
    return await new Promise((resolve, reject) => child.on('exit', resolve).on('error', reject))
  } finally {
    // The hangup may arrive after the editor has ended, so its handler stays.
    for (const [signal, handler] of handlers) {
      if (signal !== 'SIGHUP') process.off(signal as NodeJS.Signals, handler)
    }
  }
}
