import { readFile, stat } from 'node:fs/promises'
import { resolve } from 'node:path'
import { fromUtf8 } from '../../../../src-shared/basics/utf8.ts'
import { pageBytesMax, typedPageAddress } from '../../../../src-shared/ipc/clips.ts'
import type { Connection } from '../../serve/api-client.ts'
import { type Command, CommandError, type Context, usageError } from '../command.ts'
import { withDevice } from '../connection.ts'
import { displayId, readNote, syncNotice } from '../notes.ts'
import { quoteTitle } from '../printable.ts'
import { readText } from '../text-input.ts'

export const clip: Command<{ html?: string; notebook?: string }> = {
  usage: 'clip [url]',
  summary: 'make a note of a web page’s article',
  details:
    'Downloads the page and its images, and runs none of its scripts. In a script, prints the id of the new note.',
  examples: ['clip https://example.org/article', 'clip --html saved.html --notebook Reading'],
  options: {
    '--html <file>': 'use this saved page instead of downloading it; "-" reads standard input',
    '--notebook <name>': 'put the note in this notebook',
  },
  async run(context, [typed], { html: file, notebook }) {
    if (typed === undefined && file === undefined)
      throw usageError('Give the address of a web page, or a saved page with --html.')
    const url = typed === undefined ? undefined : typedPageAddress(typed)
    if (url === null)
      throw usageError(`${quoteTitle(typed ?? '')} isn’t the address of a web page.`)
    const html = file === undefined ? undefined : await readPage(context, file)
    const request = { url, html, notebook: notebook || null }
    const work = async (connection: Connection) => {
      const { api, wait } = connection
      const clipped = await api.call('POST /v1/clips', { wait }, request)
      // The note is saved, so a failure to read its title must not report that it isn't.
      const note = await readNote(api, clipped.id).catch(() => null)
      return { ...clipped, title: note?.title ?? '', notice: syncNotice(connection, clipped) }
    }
    const clipped = await withDevice(context, work, { mayCreate: true })
    const { id, title, pictures, skipped, warning, notice } = clipped
    const { out } = context
    const line = out.isTerminal ? `Clipped ${quoteTitle(title)} (${displayId(context, id)}).` : id
    out.result({ id, title, committed: notice === null, pictures, skipped, warning }, [line])
    if (warning !== undefined) out.notice(warning)
    for (const { address, reason } of skipped) out.notice(`Not saved: ${address}: ${reason}`)
    if (notice !== null) out.notice(notice)
  },
}

async function readPage(context: Context, file: string): Promise<string> {
  if (file === '-') return readText(context, [])
  const path = resolve(context.cwd, file)
  const unreadable = ({ code }: NodeJS.ErrnoException): never => {
    throw new CommandError(`Couldn’t read ${path} (${code}).`)
  }
  const { size } = await stat(path).catch(unreadable)
  if (size > pageBytesMax)
    throw new CommandError(`The page is larger than ${pageBytesMax / 2 ** 20} MiB.`)
  const html = fromUtf8(await readFile(path).catch(unreadable))
  if (html !== null) return html
  throw new CommandError(
    'The file isn’t UTF-8 text. quire import --encoding NAME reads other encodings.',
  )
}
