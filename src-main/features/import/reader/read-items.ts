/** The items of an export as the device gets them: Markdown files are decoded, and a Quire export's manifest is applied. */
import { isUtf8 } from 'node:buffer'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import { canvasLengthMax } from '../../../../src-shared/canvas/canvas.ts'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import { manifestName } from '../../../../src-shared/notes/file-names.ts'
import { normalizePath } from '../../../../src-shared/notes/file-path.ts'
import { withNoteLinks } from '../../../core/note-files/canvas-links.ts'
import type { ChangedLink } from '../../../core/note-files/export-links.ts'
import {
  damagedManifest,
  type ListedFile,
  type Manifest,
  type ManifestEntry,
  newerManifest,
  noManifest,
  readManifest,
} from '../../../core/note-files/manifest.ts'
import { kindOfFile } from '../../../core/note-files/markdown-file.ts'
import { type Converted, metadataIn } from '../../../core/note-files/reading/note-metadata.ts'
import {
  type Reason,
  rejectedFile,
  warning,
} from '../../../core/note-files/reading/report-lines.ts'
import type { ImportItem, InputAttachment, InputFile } from '../importer.ts'
import { beginStep, StepRefused } from '../steps.ts'
import type { SourceDecoder } from '../text/source-decoder.ts'
import { type DecodedFile, decodeFile } from './decoded-file.ts'

export type NoteItem = Extract<ImportItem, { kind: 'note' }>

export interface TextItem extends Pick<InputFile, 'path' | 'modifiedAt'> {
  readonly kind: 'text'
  readonly entry: ManifestEntry | null
  readonly decoded: Outcome<DecodedFile, Reason>
  /** What the text says about itself. Absent: it was not read. */
  readonly metadata?: Converted | undefined
  readonly isRereadable: boolean
  /** Gives the text again, so that it need not be kept. */
  readonly reread?: (() => Promise<string>) | undefined
}

export type AttachmentItem = Extract<ImportItem, { kind: 'attachment' }> & {
  /** Its name in the manifest. */
  readonly exported?: ListedFile | undefined
}

export type ReadItem =
  Exclude<ImportItem, { kind: 'file' | 'attachment' }> | AttachmentItem | TextItem

export async function* readItems(
  items: AsyncIterable<ImportItem>,
  decoder: SourceDecoder,
): AsyncGenerator<ReadItem> {
  let manifest = noManifest
  for await (const item of items) {
    if (item.kind === 'attachment') yield asListed(item, manifest)
    else if (item.kind !== 'file') yield item
    else {
      const { path, bytes } = item.file
      try {
        await beginStep(path)
      } catch (cause) {
        if (!(cause instanceof StepRefused)) throw cause
        yield rejectedFile(path, causeOf(cause))
        continue
      }
      const read = path === manifestName ? readManifest(bytes) : null
      if (read?.ok && read.value.isDamaged) yield warning(path, damagedManifest)
      if (read?.ok) manifest = read.value
      else if (read?.error.kind === 'newer') yield rejectedFile(path, newerManifest)
      else yield readFile(item.file, manifest, decoder)
    }
  }
}

function asListed(item: AttachmentItem, manifest: Manifest): AttachmentItem {
  const listed = manifest.files.get(normalizeIfValid(item.file.path))
  if (listed === undefined) return item
  const { links, ...exported } = listed
  const bytes = links === undefined ? item.file.bytes : originalDataFile(item.file, links)
  return { ...item, file: { ...item.file, bytes }, exported }
}

/** Undoes the export's changes of links. A file that has become too large for a canvas, or is no UTF-8, stays as it is. */
async function* originalDataFile(
  { path, bytes }: InputAttachment,
  links: readonly ChangedLink[],
): AsyncGenerator<Uint8Array> {
  const held: Uint8Array[] = []
  let size = 0
  for await (const chunk of bytes) {
    held.push(chunk)
    size += chunk.length
    // A UTF-16 unit takes at most three bytes.
    if (size > 3 * canvasLengthMax) yield* held.splice(0)
  }
  if (held.length === 0) return
  const whole = Buffer.concat(held)
  yield isUtf8(whole) ? Buffer.from(withNoteLinks(path, whole.toString(), links)) : whole
}

function readFile(file: InputFile, manifest: Manifest, decoder: SourceDecoder): ReadItem {
  const { bytes, modifiedAt } = file
  const path = normalizeIfValid(file.path)
  const kind = kindOfFile(path)
  if (kind === 'attachment') return { kind, file: { path, bytes: [bytes], modifiedAt } }
  if (kind !== 'note') return rejectedFile(path, kind.reason)
  const entry = manifest.notes.get(path) ?? null
  const decoded = decodeFile(bytes, entry, decoder)
  const metadata =
    decoded.ok && entry === null ? metadataIn({ path, text: decoded.value.text }) : undefined
  const isRereadable = file.reread !== undefined
  return { kind: 'text', path: file.path, modifiedAt, entry, decoded, metadata, isRereadable }
}

/** Null for an item without one. */
export function textOfItem(item: ReadItem): string | null {
  if (item.kind === 'note') return item.note.text
  return item.kind === 'text' && item.decoded.ok ? item.decoded.value.text : null
}

function normalizeIfValid(path: string): string {
  const checked = normalizePath(path)
  return checked.ok ? checked.value : path
}
