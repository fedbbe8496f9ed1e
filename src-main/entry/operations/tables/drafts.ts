/** What is typed into a window's fields, and is not in a note yet. */

import { draftSchema } from '../../../features/drafts/draft-file.ts'
import { guest, nothing } from '../operation.ts'

export const draftOperations = [
  guest.call('drafts/list', nothing, (_, { drafts }) => drafts.list()),
  // These two respond with whether the change is durable.
  guest.call('drafts/put', draftSchema, (draft, { drafts }, { window }) =>
    drafts.put(draft, window),
  ),
  guest.call('drafts/remove', draftSchema.pick({ id: true }), ({ id }, { drafts }) =>
    drafts.remove(id),
  ),
  // A new page says this first: after a reload or a crash, its window may have kept its id.
  guest.call('drafts/release', nothing, (_, { drafts }, { window }) => drafts.release(window)),
] as const
