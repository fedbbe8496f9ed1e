/**
 * Imports a canvas or a view spec again without undoing what was changed in Quire. It is a three-way merge, whose base is the content of the
 * previous import. Each import leaves that content in the trash for the next one, and an undo leaves the earlier content there again.
 */

import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import {
  addressOf,
  type FileRecord,
  fileKey,
  type NamedFile,
} from '../../../src-shared/files/file.ts'
import { isCanvas } from '../../../src-shared/files/media.ts'
import { copyKindOf } from '../../../src-shared/files/replacing.ts'
import { merge, mergeCanvas } from '../../../src-shared/merging/merge.ts'
import type { Result } from '../requests/errors.ts'
import type { AttachmentsPorts } from './attachments-ports.ts'
import { readCanvasText } from './canvases.ts'
import { type DataFile, isDataFile } from './data-notes/data-files.ts'
import type { DataWriter, DataWriterParts } from './data-notes/data-writer.ts'
import { isReadableFile } from './data-notes/file-identity.ts'
import { formerContents } from './data-notes/file-versions.ts'
import type { FileWriter } from './file-writer.ts'

type Address = Pick<NamedFile, 'source' | 'path'>

interface Files extends Pick<FileWriter, 'replace' | 'store'>, DataWriterParts {
  readonly dataWriter: DataWriter
  unpin(hash: string): void
  stream(hash: string, from: number, to: number): AsyncIterable<Uint8Array>
}

/** `outdated`: the file has had this content before, so nothing changes. `conflict`: the content was saved as a conflict copy. */
type ReimportKind = 'outdated' | 'replaced' | 'merged' | 'conflict'

export interface Reimported {
  readonly kind: ReimportKind
  readonly update?: DataUpdate
}

/** What an import has changed in a data note. */
export interface DataUpdate {
  readonly id: NoteId
  readonly file: NamedFile
  /** The note's text. */
  readonly before: string
  readonly after: string
  /** The file's text at the import before; null: unknown. */
  readonly base: string | null
}

/** `present` is what this device shows under the file's name. The bytes of `file` must be stored already. */
export async function reimport(
  ports: AttachmentsPorts,
  files: Files,
  file: NamedFile,
  present: FileRecord,
): Result<Reimported> {
  const { naming, replacements } = files.pending
  const all = [...ports.state().files.values(), ...naming.records, ...replacements.records]
  const named = { ...file, source: present.source, path: present.path }
  const first = atFirstPath(files, present, file)
  const addresses = isDataFile(present) ? ownAddressesOf(files, present, first) : [named]
  const isVersion = (record: FileRecord) => (address: Address) =>
    fileKey(record) === fileKey(address) ||
    copyKindOf(addressOf(record), addressOf(address)) !== null
  const versions = all
    .filter((record) => addresses.some(isVersion(record)))
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
  const imports = addresses
    .flatMap((address) =>
      formerContents({ records: () => versions }, address).filter(
        (record) => copyKindOf(addressOf(record), addressOf(address)) === 'imported',
      ),
    )
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
  const isKnown = versions.some(({ hash }) => hash === file.hash)
  let result: Awaited<Result<Reimported>>
  if (isDataFile(present)) {
    const firstHash = await findFirstImportHash(files, first, present, versions)
    const hashes = [firstHash, ...imports.map(({ hash }) => hash)]
    const hasHad = isKnown || (await files.dataWriter.findVersion(present, file.hash)) !== null
    if (hasHad && !isUndone(hashes, file.hash)) return ok({ kind: 'outdated' })
    result = await importIntoNote(files, named, present, hashes.at(-1) ?? null)
  } else {
    if (isKnown) return ok({ kind: 'outdated' })
    const base = imports.at(-1) ?? oldestOf(versions)
    result = await importIntoAttachment(ports, files, named, present, base)
  }
  if (!result.ok) return result
  if (result.value.kind === 'conflict') await files.dataWriter.addCopy(named, 'conflict')
  await keepAsBase(files, first)
  return result
}

/** A data note may be renamed, and another may get its name. So the copies of its imports keep the path that it began with. */
function atFirstPath({ dataWriter }: Files, present: FileRecord, content: NamedFile): NamedFile {
  const origin = isDataFile(present) ? dataWriter.metadataOf(present.note).origin : null
  return { ...content, source: present.source, path: origin?.path ?? present.path }
}

/** Where the note's copies may lie: up to 0.6.0 they had the imported path. One with which another note began is that note's. */
function ownAddressesOf(files: Files, present: DataFile, first: Address): readonly Address[] {
  const later = [present, ...files.dataFiles.formerAddressesOf(present.note)].filter(
    (address) => fileKey(address) !== fileKey(first),
  )
  if (later.length === 0) return [first]
  const firstKeys = new Set(
    Array.from(files.dataFiles.records(), (each) => fileKey(atFirstPath(files, each, each))),
  )
  const own = later.filter((address) => !firstKeys.has(fileKey(address)))
  return [first, ...new Map(own.map((address) => [fileKey(address), address])).values()]
}

/** Takes an update back, and keeps the edits that were made since. */
export async function undoReimport(
  files: Files,
  present: DataFile,
  { file, before, after, base }: DataUpdate & { readonly base: string },
): Result<unknown> {
  const stored = await files.store(file.path, [toUtf8(base)])
  if (!stored.ok) return stored
  try {
    // First, so that the next import never takes the undone changes for deletions that were made in Quire.
    await keepAsBase(files, atFirstPath(files, present, { ...file, ...stored.value }))
  } finally {
    files.unpin(stored.value.hash)
  }
  return mergeIntoNote(files, present, after, before)
}

/** `hashes` are those of the imported contents, oldest first. An undo repeats one that is in effect, and so takes back those after it. */
function isUndone(hashes: readonly (string | null)[], hash: string): boolean {
  const inEffect: (string | null)[] = []
  for (const each of hashes) {
    if (inEffect.includes(each)) inEffect.splice(inEffect.indexOf(each) + 1)
    else inEffect.push(each)
  }
  return hashes.includes(hash) && !inEffect.includes(hash)
}

/** Keeps a stored content as the merge base for the next import. */
async function keepAsBase({ pending, dataWriter }: Files, file: NamedFile): Promise<void> {
  await pending.trash.add([await dataWriter.addCopy(file, 'imported')])
}

async function importIntoNote(
  files: Files,
  file: NamedFile,
  present: DataFile,
  baseHash: string | null,
): Result<Reimported> {
  const { dataWriter } = files
  const text = await dataWriter.readText(file)
  if (text === null || !isReadableFile(file.path, text)) return ok({ kind: 'conflict' })
  const base = baseHash === null ? null : await dataWriter.findBase(present, baseHash)
  const merged = await mergeIntoNote(files, present, base, text)
  if (!merged.ok) return merged
  const update = { id: present.note, file, base, ...merged.value }
  return ok({ kind: base === update.before ? 'replaced' : 'merged', update })
}

async function mergeIntoNote(
  { dataWriter, dataFiles }: Files,
  present: DataFile,
  base: string | null,
  text: string,
): Result<Pick<DataUpdate, 'before' | 'after'>> {
  const readNote = (): string => dataFiles.textOf(dataFiles.of(present.note) ?? present) ?? ''
  const before = readNote()
  // Quire's side wins where both have dragged a card. Only the note's own merge can list a conflict.
  const merged = merge(base ?? '', text, before, dataKindOfPath(present.path))
  const isClean = merged.conflicts.length === 0
  const written = isClean
    ? await dataWriter.merge(present, before, merged.text)
    : await dataWriter.merge(present, base, text)
  return written.ok ? ok({ before, after: isClean ? merged.text : readNote() }) : written
}

/**
 * The hash of the first imported content, or null if it is unknown. That is the text that the note was created from, unless the file had
 * been replaced while it was still an attachment.
 */
async function findFirstImportHash(
  { dataWriter }: Files,
  file: NamedFile,
  present: DataFile,
  versions: readonly FileRecord[],
): Promise<string | null> {
  const earlier: FileRecord[] = []
  for (const copy of versions) {
    if (earlier.length > 1 || copyKindOf(addressOf(copy), addressOf(file)) !== 'replaced') continue
    if ((await dataWriter.findVersion(present, copy.hash)) === null) earlier.push(copy)
  }
  const { origin, createdAt } = dataWriter.metadataOf(present.note)
  if (earlier.length === 0) return origin?.imported.text ?? null
  const first = oldestOf(earlier)
  return first !== null && first.at < createdAt ? first.hash : null
}

async function importIntoAttachment(
  ports: AttachmentsPorts,
  files: Files,
  file: NamedFile,
  present: FileRecord,
  base: FileRecord | null,
): Result<Reimported> {
  const isUnchanged = base?.hash === present.hash
  const merged =
    isUnchanged || base === null ? null : await mergeContents(ports, files, base, file, present)
  if (!isUnchanged && merged === null) return ok({ kind: 'conflict' })
  const bytes = merged === null ? files.stream(file.hash, 0, file.size) : [toUtf8(merged)]
  const done = await files.replace(addressOf(present), bytes, { baseHash: present.hash })
  return done.ok ? ok({ kind: isUnchanged ? 'replaced' : 'merged' }) : done
}

/** The oldest of these sorted versions. Returns null if their order is unknown, because a join gave them new times. */
function oldestOf([first, second]: readonly FileRecord[]): FileRecord | null {
  if (first === undefined || second === undefined) return first ?? null
  const isOlderThanItsCopy = copyKindOf(addressOf(second), addressOf(first)) !== null
  return first.at === second.at || isOlderThanItsCopy ? null : first
}

/** Quire's side wins where both have dragged a card. Returns null if a content is missing or is not a canvas. */
async function mergeContents(
  { contents }: AttachmentsPorts,
  files: Files,
  ...versions: readonly [base: NamedFile, imported: NamedFile, present: NamedFile]
): Promise<string | null> {
  if (!isCanvas(versions[2])) return null
  const [base, theirs, ours] = await Promise.all(
    versions.map(async ({ hash }) => {
      await files.fetchNow(hash)
      return readCanvasText(contents, hash)
    }),
  )
  return base && theirs && ours ? mergeCanvas(base, theirs, ours) : null
}
