import { join, resolve } from 'node:path'
import { PassThrough, Readable } from 'node:stream'
import { runCli } from '../../../src-main/entry/cli/run.ts'

export interface RunOptions {
  cwd?: string
  env?: Record<string, string>
  platform?: NodeJS.Platform
  stdin?: string | Buffer | Readable
  isTerminal?: boolean
  /** Makes standard input a terminal, at which each prompt gets the next of these keystrokes. */
  typed?: readonly (string | ((printed: string) => string))[]
  /** Gets standard output as it is written. */
  onOutput?(text: string): void
}

/** A command without --data-dir must never reach the notes of whoever runs the tests. No system makes a folder below a file. */
const nowhere = join(import.meta.filename, 'home')
const withoutHome = { HOME: nowhere, XDG_CONFIG_HOME: nowhere, APPDATA: nowhere }

/** Runs a command in this process. `text` is both streams together. */
export async function quire(args: readonly string[], options: RunOptions = {}) {
  const { cwd = '/', env = {}, stdin = '', isTerminal: isTTY = false, onOutput } = options
  const printed = { stdout: '', stderr: '', text: '' }
  const typed = [...(options.typed ?? [])]
  const keyboard = options.typed && Object.assign(new PassThrough(), { isTTY: true })
  const type = (keys) => keyboard?.write(typeof keys === 'string' ? keys : keys(printed.text))
  const stream = (name: 'stdout' | 'stderr') => ({
    isTTY,
    write(text: string) {
      printed[name] += text
      printed.text += text
      if (name === 'stdout') onOutput?.(text)
      else if (/[:\]] $/.test(text)) type(typed.shift() ?? '\n')
    },
  })
  const host = {
    cwd,
    env: { PATH: process.env.PATH, ...withoutHome, ...env },
    platform: options.platform ?? process.platform,
    dist: resolve(import.meta.dirname, '../../../dist'),
    stdin: () =>
      keyboard ?? (stdin instanceof Readable ? stdin : Readable.from([Buffer.from(stdin)])),
    loadEngine: () => import('../../../src-main/entry/cli/engine/entry.ts'),
  }
  const streams = { stdout: stream('stdout'), stderr: stream('stderr'), isStdoutFile: () => false }
  const code = await runCli(args, host, streams)
  return { code, ...printed, lines: printed.stdout.split('\n').slice(0, -1) }
}
