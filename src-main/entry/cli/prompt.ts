/** Questions on a terminal. */
import { createInterface } from 'node:readline'
import { Writable } from 'node:stream'
import { CommandError, type Context } from './command.ts'
import { endingSignals } from './interruption.ts'

const interruptedCode = 130

export function canAsk(context: Context): boolean {
  return context.stdin().isTTY === true
}

/** One line for each question; empty at the end of the input. With `isSecret`, what is typed does not show. */
export async function ask(
  context: Context,
  questions: readonly string[],
  isSecret = false,
): Promise<readonly string[]> {
  const { stderr } = context.out.streams
  // As a terminal, readline turns the echo off and echoes to its own output instead.
  const output = new Writable({ write: (_chunk, _encoding, done) => done() })
  const input = context.stdin() as NodeJS.ReadableStream
  using reader = createInterface({ input, output, terminal: isSecret, historySize: 0 })
  let isInterrupted = false
  reader.on('SIGINT', () => {
    isInterrupted = true
    reader.close()
  })
  const lines = reader[Symbol.asyncIterator]()
  const answers: string[] = []
  for (const question of questions) {
    stderr.write(`${question} `)
    answers.push((await lines.next()).value ?? '')
    if (isSecret) stderr.write('\n')
    if (isInterrupted) throw new CommandError('Canceled.', interruptedCode)
  }
  return answers
}

export async function agrees(context: Context, question: string): Promise<boolean> {
  const [answer = ''] = await ask(context, [`${question} [y/N]`])
  return /^y(es)?$/i.test(answer.trim())
}

/** Resolves at Enter, at the end of the input, and at a signal that would end the process, so that the caller can still clean up. */
export async function waitForEnter(context: Context, request: string): Promise<void> {
  const reader = createInterface({
    input: context.stdin() as NodeJS.ReadableStream,
    terminal: false,
  })
  const { promise, resolve } = Promise.withResolvers<unknown>()
  reader
    .on('line', resolve)
    .on('close', () => resolve(null))
    .on('error', resolve)
  for (const signal of endingSignals) process.on(signal, resolve)
  context.out.streams.stderr.write(`${request} `)
  await promise
  for (const signal of endingSignals) process.off(signal, resolve)
  reader.close()
}
