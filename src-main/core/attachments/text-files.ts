/** Creates canvases and view specs, and reads and replaces them as text, whether they are data notes or still attachments. */

import {
  type DataKind,
  dataKindField,
  dataKindOfPath,
  splitDataEnding,
} from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { fromUtf8, toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { numberUntilFree, portableFileName } from '../../../src-shared/files/choosing.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { isCanvas, isPdf, isViewSpec } from '../../../src-shared/files/media.ts'
import type { FileText } from '../../../src-shared/ipc/files.ts'
import { toStoredFields } from '../../../src-shared/notes/fields.ts'
import { inOrder } from '../../../src-shared/notes/replicated/field-map.ts'
import type { LocalMember } from '../cluster/local-member.ts'
import type { Writes } from '../notes/writes/writes.ts'
import { failWith, type Result } from '../requests/errors.ts'
import type { Attachments } from './attachments.ts'
import { dataBytesMax, dataLengthMax, titleOfName } from './data-notes/file-identity.ts'
import { noSuchFile } from './errors.ts'

interface Parts {
  readonly attachments: Attachments
  readonly self: Pick<LocalMember, 'writeBlocker'>
}

interface CreatingParts extends Parts {
  writes(): Writes
}

interface NewDataFile {
  readonly kind: DataKind
  /** Without the extension. */
  readonly name: string
  readonly text: string
  readonly notebook?: string | null | undefined
}

export interface NewText {
  readonly path: string
  readonly text: string
  /** The content that the writer started from. If the file has changed since, that change is merged, or kept as a conflict copy. */
  readonly baseHash: string
}

function lengthMaxOf(path: string): number {
  return dataLengthMax[dataKindOfPath(path) ?? 'base']
}

/** The paths of the files that open in a tab and are not deleted: view specs, canvases and PDFs. */
export function listOpenable({ attachments }: Parts, withoutNotes = false): readonly string[] {
  return [...attachments.records()]
    .filter(({ state, note }) => state === 'active' && !(withoutNotes && note !== undefined))
    .filter((record) => isPdf(record) || isViewSpec(record) || isCanvas(record))
    .map(addressOf)
}

export async function readText(
  { attachments }: Pick<Parts, 'attachments'>,
  path: string,
): Promise<FileText> {
  const record = attachments.at(path)
  if (record === null) return { kind: 'missing' }
  const { hash, size, state } = record
  if (state === 'trashed') return { kind: 'trashed' }
  if (size > dataBytesMax(dataKindOfPath(path) ?? 'base')) return { kind: 'too-large' }
  const bytes = await attachments.read(hash, 0, size)
  if (bytes === null) return { kind: 'not-here' }
  const text = fromUtf8(bytes)
  if (text === null) return { kind: 'not-text' }
  return text.length > lengthMaxOf(path) ? { kind: 'too-large' } : { kind: 'text', hash, text }
}

/** Returns the texts that `rewrite` changes among the files of one type, without saving them. Skips trashed and unreadable files. */
export async function planTexts(
  attachments: Attachments,
  isOfType: (record: FileRecord) => boolean,
  rewrite: (text: string, record: FileRecord) => string,
  warn: (error: unknown) => void,
): Promise<readonly NewText[]> {
  const texts: NewText[] = []
  const plan = async (record: FileRecord): Promise<void> => {
    const path = addressOf(record)
    const file = await readText({ attachments }, path)
    if (file.kind !== 'text') return
    const text = rewrite(file.text, record)
    if (text !== file.text) texts.push({ path, baseHash: file.hash, text })
  }
  for (const record of [...attachments.records()].filter(isOfType)) {
    if (record.state === 'active') await plan(record).catch(warn)
  }
  return texts
}

/** Resolves when the text is durable on this device. `isConflict`: the file had changed since `baseHash`, and that could not be merged. */
export async function replaceText(
  { attachments, self }: Parts,
  { path, text, baseHash }: NewText,
): Result<{ readonly hash: string; readonly isConflict: boolean }> {
  const error = self.writeBlocker()
  if (error !== null) return fail(error)
  if (text.length > lengthMaxOf(path))
    return failWith('malformed', `The text is longer than ${lengthMaxOf(path)} characters.`)
  const before = attachments.at(path)
  if (before === null) return fail(noSuchFile)
  const replaced = await attachments.replace(path, [toUtf8(text)], { baseHash })
  if (!replaced.ok) return replaced
  const { hash, isMerged } = replaced.value
  return ok({ hash, isConflict: !isMerged && before.hash !== baseHash && before.hash !== hash })
}

/** Creates a canvas or a view spec as a data note, under this name or a similar one. Resolves when it is durable on this device. */
export async function addText(
  { attachments, self, writes }: CreatingParts,
  { kind, name, text, notebook = null }: NewDataFile,
): Result<{ readonly path: string; readonly note: NoteId }> {
  const error = self.writeBlocker()
  if (error !== null) return fail(error)
  const path = portableFileName(`${name}.${kind}`)
  const free = numberUntilFree(path, (tried) => attachments.names.isNameOfOther(tried, ''))
  const title = titleOfName(splitDataEnding(free).stem)
  const fields = inOrder({ ...toStoredFields({ notebook }), [dataKindField]: kind })
  const created = await writes().create(
    { title, fields, body: text, tags: [], origin: null },
    { ms: 0 },
  )
  if (!created.ok) return created
  const file = attachments.dataFiles.of(created.value.id)
  return file === null ? fail(noSuchFile) : ok({ path: addressOf(file), note: file.note })
}
