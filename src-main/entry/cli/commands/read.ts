import { isCanvas } from '../../../../src-shared/files/media.ts'
import { searchSorts } from '../../../../src-shared/ipc/contract.ts'
import { noteTasksMax } from '../../../../src-shared/markdown/limits.ts'
import { type Command, type Context, parseLimit, usageError } from '../command.ts'
import { readOr, withDevice } from '../connection.ts'
import {
  dataNotesFlag,
  displayId,
  findNote,
  type ListedNote,
  listNotes,
  pathOf,
  readNote,
} from '../notes.ts'
import { formatCount, formatTime, quoteTitle } from '../printable.ts'

export const searchLimitDefault = 100
const hitsMax = 1_000_000
/** The longest that a device waits for PDFs that it has not read yet. */
const filesWaitMs = 60_000
const tasksMax = 100_000

interface ListOptions {
  tag?: string
  notebook?: string
  trash?: boolean
  limit?: string
  dataNotes?: boolean
}

export const list: Command<ListOptions> = {
  usage: 'list',
  summary: 'list notes, newest first',
  examples: ['list --limit 10', 'list --tag recipes --json'],
  options: {
    '--tag <tag>': 'only notes with this tag',
    '--notebook <name>': 'only notes in this notebook',
    '--trash': 'list the notes in the Trash',
    '--limit <count>': 'list at most this many',
    ...dataNotesFlag,
  },
  async run(context, _args, options) {
    const { tag = '', notebook = '', trash = false, limit: limitText, dataNotes } = options
    const limit = parseLimit(limitText, Number.POSITIVE_INFINITY)
    const filter = { tag: tag.replace(/^#/, ''), notebook, trashed: trash, dataNotes }
    const notes = await readOr(context, [], (api) => listNotes(api, filter, limit))
    const rows = notes.map((note) => rowOf(context, note))
    context.out.table(notes, rows)
    if (notes.length === 0) emptyNotice(context, 'No notes.')
  },
}

interface SearchOptions {
  limit?: string
  all?: boolean
  files?: boolean
  pictures?: boolean
  regex?: boolean
  forms?: boolean
  sort?: string
  reverse?: boolean
  dataNotes?: boolean
}

export const search: Command<SearchOptions> = {
  usage: 'search <query...>',
  summary: 'search titles, text and tags',
  details:
    'Searches as the app does: with its syntax, also for plurals and other spellings, and with the best match first.',
  examples: ['search plum cake', `search '"plum cake" tag:food -draft'`],
  options: {
    '--limit <count>': `show at most this many (default: ${searchLimitDefault})`,
    '--all': 'show every result',
    '--files': 'also search the PDFs that notes link to',
    '--pictures': 'like --files, and also search the text in pictures',
    '--forms': 'also find plurals and other spellings (default)',
    '--no-forms': 'find the words only as they are typed',
    '--regex': 'the query is one regular expression',
    '--sort <order>': 'best (default), relevance, edited, created or title',
    '--reverse': 'reverse the order',
    ...dataNotesFlag,
  },
  async run(context, words, options) {
    const query = words.join(' ')
    if (query.trim() === '') throw usageError('Enter something to search for.')
    if (options.all && options.limit !== undefined) throw usageError('Use either --all or --limit.')
    const limit = options.all ? hitsMax : parseLimit(options.limit, searchLimitDefault)
    const { forms, sort: order = 'best' } = options
    const sort = searchSorts.find((each) => each === order)
    if (sort === undefined)
      throw usageError('--sort takes best, relevance, edited, created or title.')
    const { regex = false, reverse = false, dataNotes } = options
    // The device refuses a query that is too long. One far beyond that would not even fit the request.
    const request = {
      query: query.slice(0, 1_200),
      limit: Math.min(limit, hitsMax),
      forms,
      suggest: true,
    }
    const { pictures, files: withFiles = pictures } = options
    const inFiles = withFiles ? { files: true, pictures, wait: filesWaitMs } : {}
    const found = await readOr(context, { notes: [], hasMore: false }, (api) =>
      api.call('GET /v1/search', { ...request, regex, sort, reverse, dataNotes, ...inFiles }),
    )
    const { notes, hasMore, unlinkedFiles = [], pendingFiles = 0, pendingPictures = 0 } = found
    const { out } = context
    const rows = notes.flatMap((note) => {
      const row = rowOf(context, note)
      const { excerpt, files = [] } = note
      const [first] = files
      const place = withFiles ? [first?.path ?? '', String(first?.page ?? '')] : []
      if (!out.isTerminal) return [[...row, excerpt, ...place]]
      const own = excerpt === '' || excerpt === first?.excerpt ? [] : [excerpt]
      return [row, ...[...own, ...files.map(fileLine)].map((line) => [' '.repeat(8), line])]
    })
    out.table(notes, rows)
    for (const file of unlinkedFiles) out.notice(`Not used in any note: ${fileLine(file)}`)
    if (notes.length + unlinkedFiles.length === 0)
      emptyNotice(context, `No results for ${quoteTitle(query)}.`)
    if (found.suggestion !== undefined) out.notice(`Did you mean ${quoteTitle(found.suggestion)}?`)
    for (const note of found.partialMatches ?? []) {
      const missing = note.missing.map((word) => quoteTitle(word)).join(', ')
      out.notice(`Without ${missing}: ${displayId(context, note.id)} ${pathOf(note)}`)
    }
    if (pendingFiles > 0) out.notice(`Not searchable yet: ${formatCount(pendingFiles, 'PDF')}.`)
    if (pendingPictures > 0)
      out.notice(`Not searchable yet: ${formatCount(pendingPictures, 'picture')}.`)
    if (hasMore && options.limit === undefined) {
      out.notice(
        `Showing the first ${formatCount(notes.length, 'result')}. Add --all for the rest.`,
      )
    }
  },
}

function fileLine(hit: {
  path: string
  page: number
  excerpt: string
  picture?: string | undefined
}): string {
  const place =
    isCanvas(hit) || hit.picture !== undefined ? hit.path : `${hit.path}, page ${hit.page}`
  return hit.excerpt === '' ? hit.path : `${place}: ${hit.excerpt}`
}

export const show: Command<{ raw?: boolean; dataNotes?: boolean }> = {
  usage: 'show <note...>',
  summary: 'print a note',
  details: 'Name a note by its title, by Notebook/Title, or by its id.',
  examples: ['show Shopping list', 'show 3fa85f64 > note.md'],
  options: { '--raw': 'keep control characters when writing to a pipe', ...dataNotesFlag },
  async run(context, words, { raw = false, dataNotes }) {
    const note = await withDevice(context, async ({ api }) =>
      readNote(api, (await findNote(api, words.join(' '), dataNotes)).id),
    )
    if (context.out.isJson) return context.out.result(note, [])
    context.out.text(note.body, raw)
    if (note.trashed) context.out.notice('This note is in the Trash.')
    if (note.editedInTrash)
      context.out.notice('It was edited on one device and moved there on another.')
  },
}

export const tasks: Command<{
  by?: string
  limit?: string
  complete?: boolean
  dataNotes?: boolean
}> = {
  usage: 'tasks',
  summary: 'list the open tasks in all notes',
  examples: ['tasks --by due'],
  options: {
    '--by <order>': '"note" (newest note first, the default) or "due" (earliest date first)',
    '--in-progress': 'has no effect: tasks that are marked [/] are always listed',
    '--complete': 'wait for very long notes that are still being read',
    '--limit <count>': 'list at most this many',
    ...dataNotesFlag,
  },
  async run(context, _args, { by = 'note', limit: limitText, complete, dataNotes }) {
    if (by !== 'note' && by !== 'due') throw usageError('--by needs "note" or "due".')
    const limit = Math.min(parseLimit(limitText, tasksMax), tasksMax)
    // A device that is started only for this command would never get further.
    const page = await readOr(context, { tasks: [], total: 0 }, (api, isOffline) =>
      api.call('GET /v1/tasks', { by, limit, dataNotes, complete: complete ?? isOffline }),
    )
    const rows = page.tasks.map(({ noteId, noteTitle, text, due, dueTime, status }) =>
      context.out.isTerminal
        ? [
            displayId(context, noteId),
            `[${status === 'inProgress' ? '/' : ' '}] ${text}${due ? ` (due ${dueTime ? `${due} ${dueTime}` : due})` : ''}`,
            quoteTitle(noteTitle),
          ]
        : [noteId, due ?? '', noteTitle, text],
    )
    context.out.table(page.tasks, rows)
    if (rows.length === 0 && !page.unreadNotes) emptyNotice(context, 'No open tasks.')
    for (const id of page.unreadNotes ?? [])
      context.out.notice(
        `The note ${displayId(context, id)} is still being read, so its tasks aren’t listed yet. Add --complete to wait for it.`,
      )
    for (const id of page.cutNotes ?? [])
      context.out.notice(
        `Only the first ${formatCount(noteTasksMax, 'task')} of the note ${displayId(context, id)} were read.`,
      )
    if (limitText === undefined && page.total > limit) {
      context.out.notice(`Showing the first ${formatCount(limit, 'task')}.`)
    }
  },
}

function rowOf(context: Context, note: ListedNote): string[] {
  const { id, updatedAt, title, notebook } = note
  return context.out.isTerminal
    ? [displayId(context, id), formatTime(updatedAt), pathOf(note)]
    : [id, updatedAt, notebook ?? '', title]
}

function emptyNotice({ out }: Context, message: string): void {
  if (out.isTerminal && !out.isJson) out.notice(message)
}
