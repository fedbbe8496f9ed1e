import { Readable, Writable } from 'node:stream'
import type { UndoResult } from '../../../../src-shared/ipc/assistants.ts'
import { type Command, type Context, exitCodes, usageError } from '../command.ts'
import { withDevice } from '../connection.ts'
import { displayId } from '../notes.ts'
import { formatCount, printableField } from '../printable.ts'

interface McpOptions {
  write?: boolean
  notebook?: string[]
  undo?: boolean
}

const undoLabels: Readonly<Record<UndoResult, string>> = {
  undone: 'taken back',
  trashed: 'moved to Trash',
  kept: 'kept, because it was edited since',
  conflict: 'conflict: the same passage was edited since',
}

export const mcp: Command<McpOptions> = {
  usage: 'mcp',
  summary: 'let an assistant use your notes',
  details:
    'An assistant’s app runs this command, and speaks the Model Context Protocol on standard input and output. What the assistant reads goes to its provider.',
  examples: ['mcp', 'mcp --write --notebook Work', 'mcp --undo'],
  options: {
    '--write': 'also let it create and change notes',
    '--notebook <name>': 'limit it to this notebook; can be repeated',
    '--undo': 'take back the changes of the latest connection that made any',
  },
  repeatable: ['notebook'],
  run(context, _args, options) {
    if (!options.undo) return serve(context, options)
    if (options.write || options.notebook)
      throw usageError('Use --undo without --write and --notebook.')
    return undoLatest(context)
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

async function undoLatest(context: Context): Promise<void> {
  const { out } = context
  const undone = await withDevice(context, ({ api, wait }) =>
    api.call('POST /v1/assistants/{connection}/undo', { connection: 'latest', wait }, {}),
  )
  const { notes } = undone
  const rows = notes.map(({ id, title, undo }) =>
    out.isTerminal && undo !== null
      ? [displayId(context, id), `${title} (${undoLabels[undo]})`]
      : [id, undo ?? '', title],
  )
  out.table(undone, rows)
  const changes = `changes of ${printableField(undone.client) || 'an assistant'}`
  if (notes.length === 0) return out.notice(`The latest ${changes} were already taken back.`)
  out.notice(`Took back the ${changes} in ${formatCount(notes.length, 'note')}.`)
  const conflicts = notes.filter(({ undo }) => undo === 'conflict').length
  if (conflicts > 0) out.notice(`Check ${formatCount(conflicts, 'note')} with a conflict.`)
}
