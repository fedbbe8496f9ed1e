import { isDate } from '../../../../src-shared/time/local-time.ts'
import { hasNotes, isEncryptedFolder } from '../../collections/list.ts'
import type { Connection } from '../../serve/api-client.ts'
import { type Command, CommandError, type Context, usageError } from '../command.ts'
import { findRunning, withDevice } from '../connection.ts'
import { findEditor } from '../editor.ts'
import { displayId, findWritableNote, readNote, syncNotice, type Written } from '../notes.ts'
import { formatTime, quoteTitle } from '../printable.ts'
import { readText, saveRecoveryCopy } from '../text-input.ts'
import { editNote } from './edit.ts'

export const add: Command<{ title?: string; tag?: string[]; notebook?: string }> = {
  usage: 'add [text...]',
  summary: 'create a note',
  details: 'Without text, reads standard input. In a script, prints the id of the new note.',
  examples: ['add "Call the plumber"', 'git log -5 | quire add --title "Recent work" --tag work'],
  options: {
    '--title <title>': 'the title (default: the first line)',
    '--tag <tag>': 'add a tag; can be repeated',
    '--notebook <name>': 'put the note in this notebook',
  },
  repeatable: ['tag'],
  async run(context, words, { title, tag, notebook }) {
    const body = await readText(context, words)
    if (body.trim() === '' && !title?.trim()) throw noText('add')
    const tags = tag?.map((each) => each.replace(/^#/, '')).filter(Boolean)
    // An unset shell variable means that there is none.
    const note = { body, tags, title: title?.trim() || null, notebook: notebook || null }
    const isOnlyText = !tags?.length && note.title === null && note.notebook === null
    if (isOnlyText && (await needsSecret(context))) return addToInbox(context, body)
    await write(context, { words, text: body, verb: 'Added', mayCreate: true }, ({ api, wait }) =>
      api.call('POST /v1/notes', { wait }, note),
    )
  },
}

export const append: Command = {
  usage: 'append <note> [text...]',
  summary: 'add text to the end of a note',
  details:
    'The text starts on a new line, and after a blank one if a list, table, quote or footnote would swallow it. Without text, reads standard input.',
  examples: ['append "Shopping list" "- [ ] milk"', 'date | quire append Log'],
  async run(context, [name = '', ...words]) {
    const text = await readText(context, words)
    if (text.trim() === '') throw noText('append')
    await write(context, { words, text, verb: 'Added to' }, async ({ api, wait }) => {
      const { id } = await findWritableNote(api, name)
      return api.call('POST /v1/notes/{id}/append', { id, wait }, { text })
    })
  },
}

export const today: Command<{ date?: string; edit?: boolean; raw?: boolean }> = {
  usage: 'today [text...]',
  summary: 'show today’s daily note, or add text to it',
  details: 'Creates the note from your daily template if needed. "-" reads standard input.',
  examples: ['today', 'today "Met Ada about the roof"', 'today --edit'],
  options: {
    '--edit': 'open the note in your text editor',
    '--date <date>': 'use another day, as YYYY-MM-DD',
    '--raw': 'keep control characters when writing to a pipe',
  },
  async run(context, words, { date, edit = false, raw = false }) {
    if (date !== undefined && !isDate(date)) throw usageError('--date needs a date as YYYY-MM-DD.')
    if (edit && words.length > 0) throw usageError('Use either text or --edit.')
    if (raw && (edit || words.length > 0)) throw usageError('Use --raw without text or --edit.')
    const openDay = ({ api, wait }: Connection): Promise<Written> =>
      api.call('POST /v1/daily', { wait }, { ...localTime(), ...(date && { date }) })
    if (words.length > 0) {
      const text = await readText(context, words)
      if (text.trim() === '') throw noText('add')
      return write(context, { words, text, verb: 'Added to', mayCreate: true }, async (device) => {
        const { id } = await openDay(device)
        return device.api.call('POST /v1/notes/{id}/append', { id, wait: device.wait }, { text })
      })
    }
    const editor = edit ? findEditor(context) : null
    const note = await withDevice(
      context,
      async (device) => readNote(device.api, (await openDay(device)).id),
      { mayCreate: true },
    )
    if (editor !== null) return editNote(context, note, editor)
    if (context.out.isJson) return context.out.result(note, [])
    context.out.text(note.body, raw)
    if (note.body.trim() === '') {
      context.out.notice(`${quoteTitle(note.title)} is empty. Add to it with: quire today TEXT`)
    }
  },
}

async function needsSecret(context: Context): Promise<boolean> {
  if (!isEncryptedFolder(context.dataDir) || context.keyFile !== undefined) return false
  return (await findRunning(context)) === null
}

/** Anyone may add a note, as while Quire is locked. */
async function addToInbox(context: Context, text: string): Promise<void> {
  const { out } = context
  const id = await (await context.loadEngine()).leaveInInbox(context.dataDir, text)
  out.result({ id, title: '', committed: false }, out.isTerminal ? [] : [id])
  out.notice('Saved. It becomes a note when these notes are next opened.')
}

/** The user's day, which differs from the device's if a service runs in UTC. */
function localTime(): { date: string; time: string } {
  const [date = '', time = ''] = formatTime(new Date().toISOString()).split(' ')
  return { date, time }
}

function noText(verb: string): CommandError {
  return new CommandError(
    `There’s no text to ${verb}. Give it as an argument or on standard input.`,
  )
}

interface Write {
  readonly words: readonly string[]
  readonly text: string
  readonly verb: string
  readonly mayCreate?: boolean
}

async function write(
  context: Context,
  { words, text, verb, mayCreate }: Write,
  send: (connection: Connection) => Promise<Written>,
): Promise<void> {
  const { out, dataDir } = context
  const work = async (connection: Connection) => {
    const written = await send(connection)
    // The text is saved, so a failure to read the title must not report that it isn't.
    const note = await readNote(connection.api, written.id).catch(() => null)
    return { written, title: note?.title ?? '', notice: syncNotice(connection, written) }
  }
  const { written, title, notice } = await withDevice(context, work, { mayCreate }).catch(
    async (error: unknown) => {
      // Unlike arguments, standard input is in no shell history.
      const isFromStdin = words.join(' ') !== text
      const copyPath =
        isFromStdin && hasNotes(dataDir) ? await saveRecoveryCopy(context, text) : null
      if (copyPath !== null && error instanceof Error)
        error.message += `\nYour text is in ${copyPath}`
      throw error
    },
  )
  const { id } = written
  const line = out.isTerminal ? `${verb} ${quoteTitle(title)} (${displayId(context, id)}).` : id
  out.result({ id, title, committed: notice === null }, [line])
  if (notice !== null) out.notice(notice)
}
