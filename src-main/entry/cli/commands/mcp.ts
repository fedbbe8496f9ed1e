import { Readable, Writable } from 'node:stream'
import { type Command, type Context, exitCodes, usageError } from '../command.ts'
import { withDevice } from '../connection.ts'

interface McpOptions {
  write?: boolean
  notebook?: string[]
}

export const mcp: Command<McpOptions> = {
  usage: 'mcp',
  summary: 'let an assistant use your notes',
  details:
    'An assistant’s app runs this command, and speaks the Model Context Protocol on standard input and output. What the assistant reads goes to its provider.',
  examples: ['mcp', 'mcp --write --notebook Work'],
  options: {
    '--write': 'also let it create and change notes',
    '--notebook <name>': 'limit it to this notebook; can be repeated',
  },
  repeatable: ['notebook'],
  run(context, _args, options) {
    return serve(context, options)
  },
}

async function serve(context: Context, { write = false, notebook }: McpOptions): Promise<number> {
  const { out } = context
  const { parseNotebooks, serveTools } = await import('../../mcp/server.ts')
  const notebooks = notebook && parseNotebooks(notebook)
  if (notebooks?.ok === false) throw usageError(`Check --notebook: ${notebooks.error}.`)
  const stdin = context.stdin()
  if (stdin.isTTY) out.notice('Waiting for an assistant’s requests. Press Ctrl+C to stop.')
  const isComplete = await serveTools({
    mayWrite: write,
    notebooks: notebooks?.value,
    withDevice: (work, options) => withDevice(context, work, options),
    input: Readable.from(stdin),
    output: new Writable({
      objectMode: true,
      write(line: string, _encoding, done) {
        out.streams.stdout.write(line)
        done()
      },
    }),
    warn: (message) => out.notice(message),
  })
  return isComplete ? exitCodes.done : exitCodes.failed
}
