/** Replaces a file: in one note or canvas, or everywhere. A window's replacement has an Undo, which `links/undo` runs. */

import { type DataKind, dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { foldCase } from '../../../src-shared/basics/fold.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { asMarkdown, sourceEdits } from '../../../src-shared/canvas/projection.ts'
import { freePathBeside, splitName } from '../../../src-shared/files/choosing.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import type { FileNames, LinkHome } from '../../../src-shared/files/links.ts'
import { isPdf, mediaKindOf } from '../../../src-shared/files/media.ts'
import type { FileInfo, ReplacedFile } from '../../../src-shared/ipc/files.ts'
import { fileOfOrigin, type LinkOrigin } from '../../../src-shared/ipc/link-origin.ts'
import type { Renamed } from '../../../src-shared/ipc/links.ts'
import { labelSource } from '../../../src-shared/links/link-spelling.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { escapeForQuote } from '../../../src-shared/markdown/front-matter-links.ts'
import { linksOf, type MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { isDataFile } from '../../core/attachments/data-notes/data-files.ts'
import { noSuchFile, replacingErrors } from '../../core/attachments/errors.ts'
import { readText, replaceText } from '../../core/attachments/text-files.ts'
import type { LocalMember } from '../../core/cluster/local-member.ts'
import type { DerivedCache } from '../../core/derived/derived-cache.ts'
import { fileRespellingEdits } from '../../core/link-keeping/meanings.ts'
import type { NotesView } from '../../core/notes/reading/notes-view.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import { noSuchNote, type Result } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import type { ByteChunks } from '../../storage/contents/contents.ts'
import { homeIn, type LinkNameParts } from './link-names.ts'

export interface ReplacingParts extends LinkNameParts {
  readonly self: Pick<LocalMember, 'writeBlocker'>
  readonly derived: Pick<DerivedCache, 'texts'>
  readonly view: Pick<NotesView, 'summary'>
  readonly links: {
    readonly renames: {
      keepUndo(undo: () => Result<Renamed>): string
      undo(token: string): Result<Renamed>
    }
    readonly fileRenames: {
      rename(address: string, to: string, queue: Wait): Result<ReplacedFile>
    }
  }
  readonly conditions: ConditionWaiter
}

/** `applied`: the name is committed. `saved`: bytes and name are durable on this device, and will be replicated later. */
export interface PutFile {
  readonly info: FileInfo
  readonly state: 'applied' | 'saved' | 'unchanged'
}

const noWait = { ms: 0 }
const undone = ok<Renamed>({ updated: [], undo: null })

/** Gives the name this content. The former one goes to the deleted files. */
export async function replaceFile(
  { attachments, conditions, machine }: ReplacingParts,
  address: string,
  bytes: ByteChunks,
  wait: Wait,
): Result<PutFile> {
  const before = attachments.unchanged.committedAt(address)
  const shown = attachments.at(address)
  const replaced = await attachments.replace(address, bytes)
  if (!replaced.ok) return replaced
  const { hash } = replaced.value
  const isSame =
    replaced.value.state === 'committed' && before?.state === 'active' && before.hash === hash
  // A note has its history, but scripts look for the former content among the deleted files.
  const isNoteReplaced =
    isDataFile(shown) && isDataFile(attachments.at(address)) && shown.hash !== hash
  const former = isNoteReplaced ? await attachments.dataWriter.keepFormer(shown) : ok(null)
  if (!former.ok) return former
  const isFormerTrashed = (): boolean =>
    former.value === null || machine.state.files.get(former.value)?.state === 'trashed'
  const isCommitted = await conditions.until(
    () => attachments.isCommitted(address) && isFormerTrashed(),
    wait.ms,
  )
  const record = attachments.at(address)
  if (record === null) return fail(noSuchFile) // another device has deleted it already
  const state = isSame ? 'unchanged' : isCommitted ? 'applied' : 'saved'
  return ok({ info: attachments.info(record), state })
}

/**
 * Points the links to one file at another, and changes nothing else: sizes, pages and the links to other files stay. A label that is
 * exactly the file's name follows.
 */
export function repointingEdits(
  markdown: string,
  place: { readonly files: FileNames; readonly home: LinkHome },
  before: FileRecord,
  after: FileRecord,
): readonly Edit[] {
  const isMeant = (link: MarkdownLink): boolean => {
    const file = place.files.resolve(link, place.home)
    return file !== null && addressOf(file) === addressOf(before)
  }
  const labels = linksOf(markdown).flatMap((link) => {
    const { kind, label, labelSpan, quote } = link
    const isName = (kind === 'wiki' || kind === 'markdown') && label === fileNameOf(before.path)
    if (!isName || labelSpan === null || !isMeant(link)) return []
    const words = labelSource(kind, fileNameOf(after.path))
    return /[`$<]|%%/.test(words) ? [] : { ...labelSpan, insert: escapeForQuote(words, quote) }
  })
  const paths = fileRespellingEdits(markdown, place, (link) => (isMeant(link) ? after : null))
  return [...labels, ...paths]
}

/** `to`: the path of a file that was added to the note or canvas `from`. Other notes keep the file at `path`. */
export async function replaceHere(
  parts: ReplacingParts,
  writes: Writes,
  { from, path, to }: { readonly from: LinkOrigin; readonly path: string; readonly to: string },
): Result<ReplacedFile> {
  const { attachments, links } = parts
  const stored = await storedText(parts, writes, from)
  if (!stored.ok) return stored
  const home = homeIn(parts, from)
  const before = attachments.at(path)
  const after = attachments.at(addressOf({ source: home.source, path: to }))
  if (before === null || after === null) return fail(noSuchFile)
  const address = addressOf(after)
  if (address === addressOf(before)) return ok({ path: address, undo: null })
  const { kind, text, save } = stored.value
  const place = { files: attachments.names, home }
  const edits = repointingEdits(asMarkdown(kind, text), place, before, after)
  const body = applyEdits(text, sourceEdits(kind, text, edits))
  if (body === text) return fail(replacingErrors.notUsed)
  const saved = await save(text, body)
  if (!saved.ok) return saved
  const undo = links.renames.keepUndo(async () => {
    const restored = await save(body, text)
    return restored.ok ? undone : restored
  })
  return ok({ path: address, undo })
}

interface StoredText {
  readonly kind: DataKind | null
  readonly text: string
  /** Merges the change from `base` to `body` with what has changed since. */
  save(base: string, body: string): Result<unknown>
}

async function storedText(
  parts: ReplacingParts,
  writes: Writes,
  from: LinkOrigin,
): Result<StoredText> {
  const path = fileOfOrigin(from)
  const id = path === null ? (from as NoteId) : parts.attachments.at(path)?.note
  if (id !== undefined) {
    const read = await parts.derived.texts.read(id)
    if (read === null) return fail(noSuchNote)
    const save: StoredText['save'] = async (base, body) =>
      parts.view.summary(id)?.trashed
        ? fail(replacingErrors.inTrash)
        : writes.mergeText(id, { base, body }, noWait)
    return ok({ kind: read.dataKind, text: read.text, save })
  }
  // A canvas that is still an attachment.
  const file = await readText(parts, path as string)
  if (file.kind !== 'text') return fail(noSuchFile)
  let baseHash = file.hash
  const save: StoredText['save'] = async (_base, text) => {
    const saved = await replaceText(parts, { path: path as string, text, baseHash })
    if (saved.ok) baseHash = saved.value.hash
    return saved
  }
  return ok({ kind: 'canvas', text: file.text, save })
}

/**
 * Gives the file the content of the one called `name`. If that is of another type, the file also gets its ending, because other programs
 * go by that in the mirror, an export or a saved copy.
 */
export async function replaceEverywhere(
  parts: ReplacingParts,
  { path, name }: { readonly path: string; readonly name: string },
  bytes: ByteChunks,
): Result<ReplacedFile> {
  const { attachments, links, self } = parts
  const before = attachments.at(path)
  const error = self.writeBlocker()
  if (before === null || error !== null) return fail(error ?? noSuchFile)
  const address = addressOf(before)
  const isOtherKind =
    dataKindOfPath(name) !== dataKindOfPath(address) || (isNoteFile(name) && !isNoteFile(address))
  if (isOtherKind) return fail(replacingErrors.otherKind)
  const replaced = await replaceFile(parts, address, bytes, noWait)
  if (!replaced.ok) return replaced
  const { hash, type } = replaced.value.info
  if (hash === before.hash) return ok({ path: address, undo: null })
  const to = retypedPath(attachments.names, before, { path: name, type })
  // The content is saved by now. If the rename is refused, the file keeps its name, as with `?replace=true`.
  const renamed = await links.fileRenames.rename(address, to, noWait)
  const now = renamed.ok ? renamed.value : { path: address, undo: null }
  const undo = links.renames.keepUndo(async () => {
    await attachments.fetchNow(before.hash)
    if ((await attachments.read(before.hash, 0, 0)) === null) return fail(replacingErrors.gone)
    const file = attachments.at(now.path)
    if (file?.hash !== hash || file.state !== 'active') return fail(replacingErrors.changed)
    const former = attachments.stream(before.hash, 0, before.size)
    const restored = await replaceFile(parts, addressOf(file), former, noWait)
    if (!restored.ok) return restored
    return now.undo === null ? undone : links.renames.undo(now.undo)
  })
  return ok({ path: now.path, undo })
}

/** `.jpg` and `.jpeg` are one type. Documents that are all zips, or of no known type, are told apart only by their endings. */
function retypedPath(
  names: FileNames,
  file: FileRecord,
  other: Pick<FileRecord, 'path' | 'type'>,
): string {
  const own = splitName(fileNameOf(file.path))
  const { ending } = splitName(other.path)
  const isSameMedia = other.type === file.type && (mediaKindOf(file.type) !== null || isPdf(other))
  if (isSameMedia || ending === '' || foldCase(ending) === foldCase(own.ending)) return file.path
  const isOwn = (path: string): boolean => file.formerPaths?.includes(path) === true
  const isTaken = (path: string): boolean =>
    !isOwn(path) && names.isNameOfOther(fileNameOf(path), '')
  return freePathBeside(file.path, own.stem + ending, isTaken)
}
