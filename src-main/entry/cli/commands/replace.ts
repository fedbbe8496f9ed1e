import type { PreviewHit, PreviewNote, ReplacePreview } from '../../../../src-shared/ipc/replace.ts'
import type { Scope } from '../../../../src-shared/notes/scope.ts'
import { type ApiClient, ApiError } from '../../serve/api-client.ts'
import { type Command, type Context, usageError } from '../command.ts'
import { dataDirOption, withDevice } from '../connection.ts'
import { displayId, pathOf, syncNotice } from '../notes.ts'
import { formatCount, quoteTitle } from '../printable.ts'
import { clearProgress, withProgress } from '../progress.ts'

interface ReplaceOptions {
  caseSensitive?: boolean
  wholeWord?: boolean
  regex?: boolean
  notebook?: string
  tag?: string
  all?: boolean
  yes?: boolean
  undo?: boolean
}

const progressGapMs = 250

export const replace: Command<ReplaceOptions> = {
  usage: 'replace [find] [replacement]',
  summary: 'replace a text in all notes',
  details:
    'Lists the hits, and changes nothing without --yes. Hits in link targets, addresses, tags, property names and code are left out. A hit in a title renames the note.',
  examples: [
    'replace Acme Zenith',
    'replace Acme Zenith --whole-word --yes',
    'replace --undo --yes',
  ],
  options: {
    '--case-sensitive': 'match upper and lower case',
    '--whole-word': 'match whole words',
    '--regex': 'find a regular expression; the replacement can use $1',
    '--notebook <name>': 'only in this notebook',
    '--tag <tag>': 'only in notes with this tag',
    '--all': 'also replace the hits that are left out',
    '--yes': 'make the changes',
    '--undo': 'take back the latest replacement on this device',
  },
  async run(context, [find, replacement], { yes, undo, ...options }) {
    const { caseSensitive, wholeWord, regex, all } = options
    const scope = scopeOf(options)
    if (undo) {
      if (find !== undefined || caseSensitive || wholeWord || regex || all || scope.kind !== 'all')
        throw usageError('Use --undo without texts and search options.')
      if (!yes) throw usageError('Add --yes to take back the latest replacement.')
      return undoLatest(context)
    }
    if (!find || replacement === undefined)
      throw usageError('Enter the text to find, and its replacement. That may be empty: "".')
    const query = { find, replace: replacement, caseSensitive, wholeWord, regex, scope }
    const { out } = context
    const { preview, done, unsynced } = await withDevice(context, async (connection) => {
      const { api, wait } = connection
      const found = await api.call('POST /v1/replacements', {}, query)
      const preview = all ? withAllChecked(found) : found
      const done = yes ? await apply(context, api, preview, wait) : null
      return { preview, done, unsynced: done && syncNotice(connection, done) }
    })
    const hits = preview.notes.flatMap((note) => note.hits)
    const leftOut = hits.filter(({ checked }) => !checked).length
    if (done === null) {
      const rows = preview.notes.flatMap((note) => rowsOf(context, note))
      out.table(preview, rows)
      out.notice(
        hits.length === 0
          ? `Nothing to replace for ${quoteTitle(find)}.`
          : `Nothing was changed. Add --yes to replace ${formatCount(hits.length - leftOut, 'hit')}.`,
      )
    } else {
      const notes = formatCount(done.notes.length, 'note')
      out.result(done, [`Replaced ${formatCount(done.replaced, 'hit')} in ${notes}.`])
      if (done.skipped > 0) out.notice(`No longer there: ${formatCount(done.skipped, 'hit')}.`)
      for (const { noteTitle } of done.unchangedQueries ?? [])
        out.notice(`Check the query in ${quoteTitle(noteTitle)}: it may find something else now.`)
      if (unsynced !== null) out.notice(unsynced)
      if (done.replaced > 0) out.notice(`To take it back, run: ${undoCommand(context)}`)
    }
    if (leftOut > 0) out.notice(`Left out: ${formatCount(leftOut, 'hit')}.`)
    for (const { title, titleProblem } of preview.notes)
      if (titleProblem) out.notice(`The new title of ${quoteTitle(title)} is ${titleProblem}.`)
  },
}

function scopeOf({ notebook, tag }: ReplaceOptions): Scope {
  if (notebook !== undefined && tag !== undefined)
    throw usageError('Use either --notebook or --tag.')
  if (notebook !== undefined) return { kind: 'notebook', notebook }
  return tag === undefined ? { kind: 'all' } : { kind: 'tag', tag: tag.replace(/^#/, '') }
}

/** Except for the titles that the device would refuse. */
function withAllChecked({ id, notes }: ReplacePreview): ReplacePreview {
  const check = (hit: PreviewHit) => ({ ...hit, checked: hit.checked || hit.place !== 'title' })
  return { id, notes: notes.map((note) => ({ ...note, hits: note.hits.map(check) })) }
}

function undoCommand(context: Context): string {
  return `quire replace --undo --yes${dataDirOption(context)}`
}

/** A kill leaves no time for advice, so the undo is named early. Before the first change it would take back an earlier replacement. */
function apply(context: Context, api: ApiClient, { id, notes }: ReplacePreview, wait: number) {
  const { out } = context
  const hits = notes.flatMap((note) => note.hits.flatMap((hit) => (hit.checked ? hit.id : [])))
  let isAdvised = false
  const advise = (condition: string): void => {
    if (isAdvised) return
    isAdvised = true
    clearProgress(out.streams.stderr)
    out.notice(`${condition}, take it back with: ${undoCommand(context)}`)
  }
  return withProgress(out.streams.stderr, 'Replacing', async (bar) => {
    const follow = async (): Promise<void> => {
      const { progress } = await api.call('GET /v1/replacements/{replacement}', { replacement: id })
      if (progress === null) return
      bar.fraction = progress.done / progress.total
      if (progress.done > 0) advise('If this is interrupted')
    }
    // The other request reports a lost device.
    using _timer = setInterval(() => follow().catch(() => undefined), progressGapMs)
    try {
      const params = { replacement: id, wait }
      return await api.call('POST /v1/replacements/{replacement}/apply', params, { hits })
    } catch (error) {
      if (error instanceof ApiError && error.kind === 'disconnected')
        advise('If Activity lists this replacement')
      throw error
    }
  })
}

function rowsOf(context: Context, note: PreviewNote): readonly (readonly string[])[] {
  const { isTerminal } = context.out
  const rows = note.hits.map(({ checked, place, line, before, match, replacement, after }) => {
    const change = `${before}[-${match}-]{+${replacement}+}${after}`.replace(/\r\n?|\n/g, '↵')
    return isTerminal
      ? [`  [${checked ? 'x' : ' '}]`, place.padEnd(8), String(line).padStart(4), change]
      : [note.id, checked ? 'replace' : 'leave', place, String(line), note.title, change]
  })
  return isTerminal ? [[displayId(context, note.id), pathOf(note)], ...rows] : rows
}

async function undoLatest(context: Context): Promise<void> {
  const { out } = context
  const undone = await withDevice(context, ({ api, wait }) =>
    api.call('POST /v1/replacements/{replacement}/undo', { replacement: 'latest', wait }),
  )
  const { notes } = undone
  out.result(undone, [
    notes.length === 0
      ? 'The latest replacement was already taken back.'
      : `Took back the replacement in ${formatCount(notes.length, 'note')}.`,
  ])
  for (const { title, undo } of notes)
    if (undo === 'conflict')
      out.notice(`Check ${quoteTitle(title)}: it was edited there since, or its name is taken.`)
}
