/** Questions to the history: where a text came from, and which notes once held it. */

import { z } from 'zod'
import { deletedMatch } from '../../../../src-shared/ipc/history.ts'
import { tracedLengthMax } from '../../../../src-shared/ipc/history-limits.ts'
import { boolean, int, object, string } from '../../../../src-shared/ipc/public-schema.ts'
import { readDeletedQuery } from '../../../../src-shared/notes/deleted-query.ts'
import { queryLengthMax } from '../../../../src-shared/notes/query.ts'
import { previewPutBack, putBack } from '../../../features/history/deleted/put-back.ts'
import {
  deletedMatchesDefault,
  deletedMatchesMax,
} from '../../../features/history/deleted/search.ts'
import { textOrigins } from '../../../features/history/text-origins.ts'
import { nothing, onMember, route } from '../operation.ts'
import { flag, flagOn, integer, invalid, makeRequired, parameter } from '../parameters.ts'
import { dataNotesField, oneNote, pendingField } from '../shared-schemas.ts'

const selection = oneNote.extend({
  from: int.min(0),
  text: string.min(1).max(tracedLengthMax),
  ...pendingField,
})
const words = { query: string.max(queryLengthMax), ...pendingField }
const query = parameter({ type: 'string', maxLength: queryLengthMax }, (text, name) =>
  text !== null && text.length <= queryLengthMax && readDeletedQuery(text) !== null
    ? text
    : invalid(name, `words to search for, at most ${queryLengthMax} characters`),
)

export const historySearchOperations = [
  onMember.fallible('history/origins', selection, ({ id, ...selected }, member) =>
    textOrigins(member, id, selected),
  ),
  route('GET /v1/history/search', 'Find text that was deleted from notes', {
    params: {
      query: makeRequired(query),
      limit: integer(1, deletedMatchesMax, deletedMatchesDefault),
      dataNotes: flag,
      pending: flagOn,
    },
    output: object(() => ({ matches: z.array(deletedMatch), hasMore: boolean, complete: boolean })),
    run: async ({ query, limit, ...option }, device, { http }) => {
      const { deletedSearches } = await device.member()
      const found = await deletedSearches.search(query, limit, http.req.raw.signal, option)
      return { ...found, complete: found.isComplete && found.state === 'done' }
    },
  }),
  onMember.call(
    'history/search',
    z.strictObject({ ...words, ...dataNotesField }),
    ({ query, ...option }, member, { window }) =>
      member.deletedSearches.start(window, query, option),
  ),
  onMember.call('history/search-progress', nothing, (_, member, { window }) =>
    member.deletedSearches.progress(window),
  ),
  onMember.call('history/search-cancel', nothing, (_, member, { window }) =>
    member.deletedSearches.cancel(window),
  ),
  onMember.call('history/search-end', nothing, (_, member, { window }) =>
    member.deletedSearches.end(window),
  ),
  onMember.fallible(
    'history/put-back-preview',
    oneNote.extend(words),
    ({ id, query, pending }, member) => previewPutBack(member, id, query, { pending }),
  ),
  onMember.fallible(
    'history/put-back',
    oneNote.extend(words),
    ({ id, query, pending }, member, { window }) =>
      putBack(member, member.writes(window), id, query, { pending }),
  ),
] as const
