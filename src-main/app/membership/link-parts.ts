/** Creates and wires the parts of a membership that deal with links. */

import { type NoteId, newNoteId } from '../../../src-shared/base/ids.ts'
import type { LinksChanged } from '../../../src-shared/ipc/links.ts'
import { splitEnding } from '../../../src-shared/links/note-names.ts'
import type { BacklinkPorts } from '../../links/backlinks.ts'
import { LinkIndex } from '../../links/link-index.ts'
import { createNoteReader } from '../../links/note-reader.ts'
import { RenameJournal } from '../../links/rename-journal.ts'
import { Renames, type RenamesPorts } from '../../links/renames.ts'
import { TagRenames } from '../../links/tag-renames.ts'
import { TypedTitles } from '../../links/typed-titles.ts'
import { timeSlices } from '../../links/work-queue.ts'
import { homeOfNote } from '../../notes/note-home.ts'
import { refusalOf, writesOf } from '../api/access.ts'
import type { Inside } from './context.ts'
import type { Member } from './membership.ts'

export interface Links extends BacklinkPorts, Pick<RenamesPorts, 'write' | 'isFile'> {
  readonly renames: Renames
  readonly titles: TypedTitles
  readonly tags: TagRenames
  /** Starts the background work, once the membership is the device's own. */
  start(emit: (event: LinksChanged) => void): void
}

/** How long one wait for the group lasts before it is renewed, in ms. */
const commitWaitMs = 3_600_000

export function makeLinks(member: Member, inside: Inside): Links {
  const { clock, offload, log, disk, random, events } = inside.options
  const { machine, documents, texts, conditions } = member
  const warn = (error: unknown) => log.warn(`app: links: ${String(error)}`)
  const notes = createNoteReader({
    state: () => machine.state,
    documents,
    load: (note) => texts.whole(note),
  })
  const retagged = (id: NoteId) => {
    member.view.searchIndex.changed(id)
    events.notes([id])
  }
  const index = new LinkIndex({ notes, clock, offload, retagged, failed: warn })
  const isCommitted = (id: NoteId) => (documents.get(id)?.pending.commands.length ?? 0) === 0
  const ports: RenamesPorts = {
    index,
    notes,
    warn,
    journal: new RenameJournal(disk),
    slices: () => timeSlices(clock, () => offload.pause()),
    now: () => clock.wall(),
    newToken: () => newNoteId(random),
    refusal: () => refusalOf(member),
    indexOf: (id) => member.byIndex.indexOf(id),
    isFile: (link, origin) =>
      splitEnding(link.path).ending === '' &&
      member.attachments.names.resolve(link, homeOfNote(origin)) !== null,
    write: (id, edit) => writesOf(member, clock).change(id, edit, { ms: 0 }),
    ownReviews: async (id) => {
      if (!machine.state.notes.get(id)?.receipts.length) return []
      const reviews = await member.past.reviews(id)
      return reviews.ok ? reviews.value.filter(({ deviceId }) => deviceId === member.selfId) : []
    },
    resolve: async (id, review, places) => {
      const note = await texts.note(id)
      const past = note && (await member.past.forReview(note))
      return (
        past && writesOf(member, clock).resolve(past, { review, as: 'mine', places }, { ms: 0 })
      )
    },
    committed: async (ids) => {
      while (!member.isClosed) {
        if (await conditions.until(() => ids.every(isCommitted), commitWaitMs)) return true
      }
      return false
    },
  }
  const renames = new Renames(ports)
  const { slices, write, isFile } = ports
  return {
    ...{ index, notes, offload, slices, write, isFile, renames },
    tags: new TagRenames(ports),
    titles: new TypedTitles(ports, renames),
    start: (emit) => {
      index.start(emit)
      renames.resume()
    },
  }
}
