/** The mirror's port on a membership. Loaded on first use, because it needs the importers' text handling. */
import { posix } from 'node:path'
import type { Clock } from '../../src-shared/base/clock.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { Offload } from '../../src-shared/base/offload.ts'
import { type Outcome, ok } from '../../src-shared/base/outcome.ts'
import { causeOf } from '../../src-shared/i18n/fields.ts'
import type { Document } from '../../src-shared/notes/editing/document.ts'
import { rebased } from '../../src-shared/notes/editing/rebase.ts'
import { toStoredFields } from '../../src-shared/notes/fields.ts'
import { notebookOfPath } from '../../src-shared/notes/file-names.ts'
import { textHash } from '../../src-shared/notes/replicated/forgetting.ts'
import type { Attachments } from '../attachments/attachments.ts'
import { decodedMarkdown } from '../export/markdown-file.ts'
import { capture, type NoteSource } from '../export/note-outlines.ts'
import { validMetadata } from '../import/apply/note-metadata.ts'
import { decodeText, wideEncodingOf } from '../import/text/encoding.ts'
import { datesOf, frontMatterMetadataOf } from '../import/text/front-matter-metadata.ts'
import type { Renames } from '../links/renames.ts'
import { pushed, textAt } from '../notes/writes/based-edit.ts'
import { offloaded } from '../notes/writes/planned-edit.ts'
import type { Writes } from '../notes/writes/writes.ts'
import type { ApiError } from '../requests/errors.ts'
import { MirrorError } from './folder.ts'
import type { MirroredNotes } from './ports.ts'

/** The import source of the notes and attachments that were added in the folder. */
const source = 'Mirror'
const saved = { ms: 0 }

export interface NotesPorts {
  readonly source: NoteSource
  readonly writes: Writes
  readonly attachments: Pick<Attachments, 'out' | 'put'>
  readonly renames: Pick<Renames, 'change'>
  readonly clock: Clock
  readonly offload: Offload
  /** Null: there is no such note. */
  isTrashed(id: NoteId): boolean | null
}

export function mirroredNotes(ports: NotesPorts): MirroredNotes {
  const { writes, attachments, renames, clock, offload } = ports
  return {
    ids: ports.source.ids,
    read: (id) => capture(ports.source, id)(),
    files: () => attachments.out,
    decode: (bytes) => {
      const utf8 = decodedMarkdown(bytes)
      if (utf8.ok && wideEncodingOf(bytes) === null) return utf8.value
      const other = decodeText(bytes, Intl.DateTimeFormat().resolvedOptions().locale)
      if (other?.encoding) return { text: other.text, bom: false }
      if (utf8.ok) return utf8.value
      throw new MirrorError(utf8.error)
    },
    create: async (path, { text, bom }, modifiedAt) => {
      const metadata = frontMatterMetadataOf(text)
      const { tags = [] } = validMetadata({ path, title: null, text, tags: metadata.tags })
      const note = {
        title: null,
        body: text,
        tags,
        fields: toStoredFields({ notebook: notebookOfPath(path) }),
        origin: { path, bom, imported: { source, text: textHash(text), rev: 1 } },
        ...datesOf(metadata, { modifiedAt }, clock.wall()),
      }
      return accepted(await writes.create(note, saved)).id
    },
    merge: async (id, base, text) => {
      const isTrashed = ports.isTrashed(id)
      if (isTrashed === null) return false
      if (base.text === text) return true
      if (isTrashed) accepted(await writes.editMetadata(id, { kind: 'restore' }, saved))
      accepted(
        await writes.change(
          id,
          offloaded(offload, (document) => ok(planMerge(document, base, text))),
          saved,
        ),
      )
      return true
    },
    move: async (id, from, to) => {
      if (ports.isTrashed(id) !== false) return
      const notebook = notebookOfPath(to)
      const [before, name] = [posix.parse(from).name, posix.parse(to).name]
      if (notebook !== notebookOfPath(from)) accepted(await renames.change([{ id, notebook }]))
      if (name !== before)
        accepted(await renames.change([{ id, naming: { title: name, isRenamed: true } }]))
    },
    addFile: async (path, bytes) => void accepted(await attachments.put({ source, path }, bytes)),
  }
}

/** By words, like an offline edit. A conflict gets a receipt if both of its sides are revisions that a review can show. */
function planMerge(
  { text: screen, note }: Document,
  base: { text: string; rev: number },
  text: string,
) {
  const { rev } = base
  const isCommitted =
    note?.body === screen && rev > 0 && rev < note.rev && textAt(note, rev) === base.text
  const revs = { base: rev, over: [rev + 1, note?.rev ?? 0] as const }
  // A merge by words compares texts, and needs no changes.
  const since = { base: base.text, changes: [[]] as const, kind: 'apart', revs } as const
  return {
    work: rebased,
    args: [screen, text, screen === base.text ? null : since] as Parameters<typeof rebased>,
    length: Math.max(text.length, screen.length),
    finish: (document: Document, { changes, merged }: ReturnType<typeof rebased>, at: string) =>
      pushed(document, { changes, merged: isCommitted ? merged : undefined }, at),
  }
}

function accepted<T>(outcome: Outcome<T, ApiError>): T {
  if (!outcome.ok) throw new MirrorError(causeOf(outcome.error))
  return outcome.value
}
