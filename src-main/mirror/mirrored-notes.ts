/** The notes, as the mirror reads and writes them. Loaded on first use, because it needs the importers' text handling. */
import { posix } from 'node:path'
import type { Clock } from '../../src-shared/base/clock.ts'
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { Outcome } from '../../src-shared/base/outcome.ts'
import { addressOf, type FileRecord } from '../../src-shared/files/file.ts'
import { causeOf, type Text } from '../../src-shared/i18n/fields.ts'
import { toStoredFields } from '../../src-shared/notes/fields.ts'
import { notebookOfPath } from '../../src-shared/notes/file-names.ts'
import { textHash } from '../../src-shared/notes/replicated/forgetting.ts'
import type { Attachments } from '../attachments/attachments.ts'
import type { FilesOut } from '../attachments/exported-files.ts'
import type { ExportedNote } from '../export/export-paths.ts'
import { decodedMarkdown, type MarkdownText } from '../export/markdown-file.ts'
import { capture, type NoteSource } from '../export/note-outlines.ts'
import { validMetadata } from '../import/apply/note-metadata.ts'
import { decodeText, systemLanguage, wideEncodingOf } from '../import/text/encoding.ts'
import { datesOf, frontMatterMetadataOf } from '../import/text/front-matter-metadata.ts'
import type { Links } from '../links/links.ts'
import type { NotesView } from '../notes/reading/notes-view.ts'
import type { Writes } from '../notes/writes/writes.ts'
import type { ApiError } from '../requests/errors.ts'
import { MirrorError } from './folder.ts'
import type { Move } from './moves.ts'

/** The import source of the notes and attachments that were added in the folder. */
const source = 'Mirror'
const saved = { ms: 0 }

/** What the mirror needs of the current membership. */
export interface MirrorParts {
  readonly source: NoteSource
  readonly attachments: Pick<Attachments, 'out' | 'put' | 'replace' | 'pendingReplacement'>
  readonly view: Pick<NotesView, 'summary'>
  readonly links: Pick<Links, 'renames' | 'watchCreation'>
  writes(): Writes
}

/** A write resolves when it is durable, and otherwise rejects with `MirrorError`. */
export type MirroredNotes = ReturnType<typeof mirroredNotes>

export function mirroredNotes(member: MirrorParts, clock: Clock) {
  const { attachments, view } = member
  const { renames } = member.links
  const writes = member.writes()
  return {
    ids: member.source.ids,
    /** With pending edits; null if the note is in the trash or purged. */
    read: (id: NoteId): Promise<ExportedNote | null> => capture(member.source, id)(),
    exists: (id: NoteId): boolean => view.summary(id) !== null,
    files: (): FilesOut => attachments.out,
    /** Throws if the bytes are not text. */
    decode(bytes: Uint8Array): MarkdownText {
      const utf8 = decodedMarkdown(bytes)
      if (utf8.ok && wideEncodingOf(bytes) === null) return utf8.value
      const other = decodeText(bytes, systemLanguage())
      if (other?.encoding) return { text: other.text, bom: false }
      if (utf8.ok) return utf8.value
      throw new MirrorError(utf8.error)
    },
    async create(path: string, { text, bom }: MarkdownText, modifiedAt: string): Promise<NoteId> {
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
      const created = member.links.watchCreation()
      const { id } = accepted(await writes.create(note, saved))
      created([id])
      return id
    },
    /** Merges the change from `base` to `text`, and takes the note out of the trash. False: it was deleted permanently. */
    async merge(id: NoteId, base: string, text: string): Promise<boolean> {
      const note = view.summary(id)
      if (note === null) return false
      if (base === text) return true
      if (note.trashed) accepted(await writes.editMetadata(id, { kind: 'restore' }, saved))
      accepted(await writes.mergeText(id, { base, body: text }, saved))
      return true
    },
    /** One change, so that links among the moved notes stay as they are. */
    async move(moves: readonly (Move & { readonly id: NoteId })[]): Promise<void> {
      const requests = moves.flatMap(({ id, from, to }) => {
        const [notebook, title] = [notebookOfPath(to), posix.parse(to).name]
        const request = {
          ...(notebook === notebookOfPath(from) ? {} : { notebook }),
          ...(title === posix.parse(from).name ? {} : { naming: { title, isRenamed: true } }),
        }
        const isChange = Object.keys(request).length > 0 && view.summary(id)?.trashed === false
        return isChange ? [{ id, ...request }] : []
      })
      if (requests.length > 0) accepted(await renames.change(requests))
    },
    /** `baseHash`: the content that the other program started from. */
    async replaceFile(
      file: FileRecord,
      baseHash: string,
      bytes: AsyncIterable<Uint8Array>,
    ): Promise<void> {
      accepted(await attachments.replace(addressOf(file), bytes, { baseHash }))
    },
    /** Why the group does not have the attachment's new content yet, or null. */
    pendingReason: (file: FileRecord): Text | null =>
      attachments.pendingReplacement(addressOf(file))?.reason ?? null,
    async addFile(path: string, bytes: AsyncIterable<Uint8Array>): Promise<void> {
      accepted(await attachments.put({ source, path }, bytes))
    },
  }
}

function accepted<T>(outcome: Outcome<T, ApiError>): T {
  if (!outcome.ok) throw new MirrorError(causeOf(outcome.error))
  return outcome.value
}
