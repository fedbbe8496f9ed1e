/**
 * Imports a canvas or a base again without undoing what was changed in Quire. It is a three-way merge, whose base is the content of the
 * previous import. Each import leaves that content in the trash for the next one.
 */

import { dataKindOfPath } from '../../../src-shared/base/data-kind.ts'
import { ok } from '../../../src-shared/base/outcome.ts'
import { toUtf8 } from '../../../src-shared/base/utf8.ts'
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
import type { DataWriter } from './data-notes/data-writer.ts'
import { isReadableFile } from './data-notes/file-identity.ts'
import type { FileWriter } from './file-writer.ts'
import type { Naming } from './naming.ts'

type Ports = Pick<AttachmentsPorts, 'contents' | 'state'>

interface Files extends Pick<FileWriter, 'replace'> {
  readonly naming: Naming
  readonly dataWriter: DataWriter
  fetchNow(hash: string): Promise<void>
  stream(hash: string, from: number, to: number): AsyncIterable<Uint8Array>
}

/** `outdated`: the file has had this content before, so nothing changes. `conflict`: the content was saved as a conflict copy. */
export type Reimported = 'outdated' | 'replaced' | 'merged' | 'conflict'

/** `present` is what this device shows under the file's name. The bytes of `file` must be stored already. */
export async function reimport(
  ports: Ports,
  files: Files,
  file: NamedFile,
  present: FileRecord,
): Result<Reimported> {
  const { naming } = files
  const all = [...ports.state().files.values(), ...naming.records, ...naming.replacements.records]
  // A data note may have been renamed since, but the copies of its former contents keep the imported path.
  const { source, path } = isDataFile(present) ? file : present
  const named = { ...file, source, path }
  const kindOf = (record: FileRecord) => copyKindOf(addressOf(record), addressOf(named))
  const versions = all
    .filter((record) => fileKey(record) === fileKey(named) || kindOf(record) !== null)
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at))
  if (versions.some(({ hash }) => hash === file.hash)) return ok('outdated')

  const last = versions.findLast((record) => kindOf(record) === 'imported')
  const result = isDataFile(present)
    ? await importIntoNote(
        files,
        named,
        present,
        last?.hash ?? (await findFirstImportHash(files, named, present, versions)),
      )
    : await importIntoAttachment(ports, files, named, present, last ?? oldestOf(versions))
  if (!result.ok || result.value === 'outdated') return result
  if (result.value === 'conflict') await files.dataWriter.addCopy(named, 'conflict')
  // Keep the imported content as the merge base for the next import.
  await naming.pendingTrash.add([await files.dataWriter.addCopy(named, 'imported')])
  return result
}

async function importIntoNote(
  { dataWriter }: Files,
  file: NamedFile,
  present: DataFile,
  baseHash: string | null,
): Result<Reimported> {
  if ((await dataWriter.findVersion(present, file.hash)) !== null) return ok('outdated')
  const text = await dataWriter.readText(file)
  if (text === null || !isReadableFile(file.path, text)) return ok('conflict')
  const base = baseHash === null ? null : await dataWriter.findBase(present, baseHash)
  const ours = (await dataWriter.findBase(present, present.hash)) ?? ''
  // Quire's side wins where both have moved a card. Only the note's own merge can list a conflict.
  const merged = merge(base ?? '', text, ours, dataKindOfPath(file.path))
  const written =
    merged.conflicts.length === 0
      ? await dataWriter.merge(present, ours, merged.text)
      : await dataWriter.merge(present, base, text)
  return written.ok ? ok(base === ours ? 'replaced' : 'merged') : written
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
  ports: Ports,
  files: Files,
  file: NamedFile,
  present: FileRecord,
  base: FileRecord | null,
): Result<Reimported> {
  const isUnchanged = base?.hash === present.hash
  const merged =
    isUnchanged || base === null ? null : await mergeContents(ports, files, base, file, present)
  if (!isUnchanged && merged === null) return ok('conflict')
  const bytes = merged === null ? files.stream(file.hash, 0, file.size) : [toUtf8(merged)]
  const done = await files.replace(addressOf(present), bytes, { baseHash: present.hash })
  return done.ok ? ok(isUnchanged ? 'replaced' : 'merged') : done
}

/** The oldest of these sorted versions. Returns null if their order is unknown, because a move to another group gave them new times. */
function oldestOf([first, second]: readonly FileRecord[]): FileRecord | null {
  if (first === undefined || second === undefined) return first ?? null
  const isOlderThanItsCopy = copyKindOf(addressOf(second), addressOf(first)) !== null
  return first.at === second.at || isOlderThanItsCopy ? null : first
}

/** Quire's side wins where both have moved a card. Returns null if a content is missing or is not a canvas. */
async function mergeContents(
  { contents }: Ports,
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
