/** A rewrite is nobody's edit. So it does not mark a note in Trash as edited, stop its purge, or bring it back afterwards. */
import { isSameValue } from '../../../../src-shared/basics/json.ts'
import { trashedAsField, trashRecordOf } from '../../../../src-shared/notes/edited-in-trash.ts'
import { fieldsWithDefaults } from '../../../../src-shared/notes/fields.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { nameAfterRename, type Rename } from '../../../../src-shared/notes/replicated/renaming.ts'
import { sortedTags } from '../../replicated/apply.ts'
import { isChangedByOthers, touchedAt } from '../../replicated/purging.ts'
import { type Document, shownNoteOf } from '../document.ts'
import { applyMetadataEdit } from '../metadata-edits.ts'
import { unsealedOf, writesText } from '../queue.ts'
import { isRewrite, withoutRewrites } from './records.ts'

/** Such a note is not carried: release 0.8.0 would rescue a parcel's text if the note was purged meanwhile. */
export function holdsRewriteInTrash(document: Document): boolean {
  return shownNoteOf(document)?.trashed === true && holdsOnlyRewrites(document)
}

function holdsOnlyRewrites({ note, pending }: Document): boolean {
  const commands = unsealedOf(pending)
  return commands.some(writesText) && !withoutRewrites(commands, note?.fields).some(writesText)
}

/** `after` is `before`, brought up to date with the log. If only renames came in between, its purge counts as having seen them [A7]. */
export function keepPurge(before: Document, after: Document, renames: readonly Rename[]): Document {
  const { note, pending, client } = after
  const purge = pending.commands.at(-1)
  if (purge?.kind !== 'note.purge' || before.note === null || note === null) return after
  const isOutdated = (each: Note) => isChangedByOthers(each, client, purge.seen ?? 0)
  if (isOutdated(before.note) || !isOutdated(note)) return after
  if (!isOnlyRewritten(before.note, note) || !isOnlyRenamed(before.note, note, renames))
    return after
  const commands = pending.commands.with(-1, { ...purge, seen: touchedAt(note), chain: note.chain })
  return { ...after, pending: { ...pending, commands }, proposedSeq: 0 }
}

function isOnlyRewritten(before: Note, after: Note): boolean {
  const changes = after.recent.filter(({ rev }) => rev > before.rev)
  return (
    changes.length === after.rev - before.rev &&
    changes.every((change) => isRewrite(change, after.fields))
  )
}

/** Whether all else that a person can change is as it was, apart from renamed notebooks and tags. */
function isOnlyRenamed(before: Note, after: Note, renames: readonly Rename[]): boolean {
  const detailsOf = ({ title, trashed, fields, tags, index }: Note) => {
    const follow = (name: string, what: Rename['what']): string =>
      renames
        .filter((each) => each.what === what && each.index > index)
        .reduce((now, each) => nameAfterRename(now, each), name)
    const values = fieldsWithDefaults(fields)
    const notebook = follow(values.notebook ?? '', 'notebook')
    return [
      title,
      trashed,
      { ...values, notebook },
      sortedTags(tags.map((tag) => follow(tag, 'tag'))),
    ]
  }
  return isSameValue(detailsOf(before), detailsOf(after))
}

/** For the same two documents. Where a rewrite and a trash record were made apart, the device that comes second renews the record. */
export function keepTrashRecord(before: Document, after: Document, at: string): Document {
  const { note, text } = after
  const shown = shownNoteOf(after)
  if (!shown?.trashed || shown.purged || note === null || before.note === null) return after
  const recordOf = (seen: string) => trashRecordOf({ title: shown.title, text: seen })
  const isRecorded = (seen: string) => shown.fields[trashedAsField] === recordOf(seen).value
  const hadCommands = before.pending.commands.length > 0
  const isOnlyOursNew = holdsOnlyRewrites(after) && isRecorded(note.body)
  const isOnlyTheirsNew =
    hadCommands && isRecorded(before.text) && isOnlyRewritten(before.note, note)
  if (!isOnlyOursNew && !isOnlyTheirsNew) return after
  const renewed = applyMetadataEdit(after, { kind: 'set', ...recordOf(text) }, at)
  return renewed.ok ? renewed.value : after
}
