import { activityEventsMax, activityPageSize } from '../../../../src-shared/ipc/activity.ts'
import type { ApiResult } from '../../serve/api-client.ts'
import { type Command, type Context, parseLimit } from '../command.ts'
import { readOr } from '../connection.ts'
import { dataNotesFlag, displayId } from '../notes.ts'
import { formatCount, formatTime } from '../printable.ts'

type Event = ApiResult<'GET /v1/activity'>['events'][number]

export const activity: Command<{ limit?: string; notes?: boolean; dataNotes?: boolean }> = {
  usage: 'activity',
  summary: 'list recent syncs, merges, backups and errors',
  details: 'Newest first. Each device keeps its own log.',
  examples: ['activity --limit 10 --notes', 'activity --json'],
  options: {
    '--limit <count>': `list at most this many events (default: ${activityPageSize})`,
    '--notes': 'list the notes of each event',
    ...dataNotesFlag,
  },
  async run(context, _args, options) {
    const limit = Math.min(parseLimit(options.limit, activityPageSize), activityEventsMax)
    const { events, total } = await readOr(context, { events: [], total: 0 }, (api) =>
      api.call('GET /v1/activity', { limit, dataNotes: options.dataNotes }),
    )
    const { out } = context
    const rows = events.flatMap((event) => [
      out.isTerminal
        ? [formatTime(event.at), event.sentence]
        : [event.at, event.kind, event.sentence],
      ...(options.notes ? noteRows(context, event) : []),
    ])
    out.table(events, rows)
    if (total === 0 && out.isTerminal && !out.isJson) out.notice('No activity yet.')
    if (options.limit === undefined && total > limit)
      out.notice(`Showing the last ${formatCount(limit, 'event')}. Add --limit ${total} for all.`)
  },
}

function noteRows(context: Context, { notes, count }: Event): string[][] {
  const indent = context.out.isTerminal ? ' '.repeat(18) : ''
  const rows = notes.map(({ id, title }) => [
    indent,
    displayId(context, id),
    title === null ? '(deleted)' : title || 'Untitled',
  ])
  const more = notes.length === 0 || !context.out.isTerminal ? 0 : count - notes.length
  return more > 0 ? [...rows, [indent, `…and ${formatCount(more, 'more note')}`]] : rows
}
