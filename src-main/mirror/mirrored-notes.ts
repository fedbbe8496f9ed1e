/** The mirror's port on a membership. Loaded on first use, because it needs the importers' text handling. */
import { posix } from 'node:path'
import type { Clock } from '../../src-shared/base/clock.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { Outcome } from '../../src-shared/base/outcome.ts'
import { causeOf } from '../../src-shared/i18n/fields.ts'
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
  /** Null: there is no such note. */
  isTrashed(id: NoteId): boolean | null
}

export function mirroredNotes(ports: NotesPorts): MirroredNotes {
  const { writes, attachments, renames, clock } = ports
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
      if (base === text) return true
      if (isTrashed) accepted(await writes.editMetadata(id, { kind: 'restore' }, saved))
      accepted(await writes.mergeText(id, { base, body: text }, saved))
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

function accepted<T>(outcome: Outcome<T, ApiError>): T {
  if (!outcome.ok) throw new MirrorError(causeOf(outcome.error))
  return outcome.value
}
