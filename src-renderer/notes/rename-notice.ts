import type { NoteId } from '../../src-shared/basics/ids.ts'
import { listOf, quoteName, translateText } from '../../src-shared/i18n/fields.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Renamed } from '../../src-shared/ipc/links.ts'
import { type ErrorMessage, errorMessageOf, type WindowBridge } from '../bridge/bridge.ts'
import { type Notices, undoAction } from '../ui/announce.ts'
import { changedSince } from './undo-edits.ts'

export function withUpdatedLinks(done: string, { length: count }: Renamed['updated']): string {
  if (count === 0) return done
  return `${done} ${t('Updated links in {count, plural, one {# note} other {# notes}}.', { count })}`
}

/** The message names this many notes with such a query, and counts the others. */
const namedQueriesMax = 3

export function withUnchangedQueries(done: string, queries: Renamed['unchangedQueries']): string {
  if (queries === undefined) return done
  const titles = new Map(queries.map(({ noteId, noteTitle }) => [noteId, quoteName(noteTitle)]))
  const notes = translateText(listOf([...titles.values()], namedQueriesMax))
  const warning = t(
    'Check the {count, plural, one {query} other {queries}} in {notes}, where a filter may find something else now.',
    { count: queries.length, notes },
  )
  return `${done} ${warning}`
}

/** Runs the device's `undo`, with what the window must do before and after it. */
type AroundUndo = (undo: () => Promise<ErrorMessage>) => Promise<ErrorMessage>

/** Says what was done and in how many notes links were updated, with one Undo for all of it. `about` names the note, if `done` does not. `id` null: a file. */
export function announceRename(
  bridge: Pick<WindowBridge, 'call'>,
  notices: Notices,
  id: NoteId | null,
  done: string,
  { updated, undo, unchangedQueries }: Renamed,
  about: readonly NoteId[] = [],
  around: AroundUndo = (run) => run(),
): void {
  const summary = withUpdatedLinks(done, updated)
  const text = withUnchangedQueries(summary, unchangedQueries)
  if (undo === null) return notices.notify(text, null, about)
  const titleNow = (): Promise<string | undefined> =>
    bridge.call('notes/summaries', { ids: id === null ? [] : [id] }).then(
      ([note]) => note?.title,
      () => undefined,
    )
  const given = titleNow()
  // A title that was changed again, here or on another device, stays.
  const run = async (): Promise<string | null> => {
    if ((await given) !== (await titleNow())) return changedSince(1, 1)
    return errorMessageOf(bridge.call('links/undo', { undo }))
  }
  notices.notify(
    text,
    undoAction(() => around(run), summary),
    about,
  )
}
