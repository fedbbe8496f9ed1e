/** What the user has handed over. The bytes are in the scratch file. */
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { type UserError, userError } from '../../../src-shared/i18n/fields.ts'
import { exportName } from '../../../src-shared/notes/file-path.ts'
import { exportPart, isArchiveName, officeName } from './archive-names.ts'
import type { Scratch } from './containers/scratch.ts'
import { uploadBytesMax, uploadTooLarge } from './limits.ts'

/** Offsets in the scratch file. */
interface Span {
  readonly start: number
  readonly end: number
}

export interface StoredFile extends Span {
  /** That of a single upload may be "". */
  readonly path: string
  readonly modifiedAt?: string | undefined
}

/** One export. */
export type Upload =
  | { readonly kind: 'file'; readonly source: string; readonly file: StoredFile }
  | { readonly kind: 'folder'; readonly source: string; readonly files: readonly StoredFile[] }

/** Copies an upload to the scratch file, because a zip is read from its end and several formats are read twice. */
export async function spool(
  scratch: Scratch,
  chunks: AsyncIterable<Uint8Array>,
): Promise<Outcome<Span, UserError<'too-large'>>> {
  const start = scratch.size
  for await (const chunk of chunks) {
    if (scratch.size - start + chunk.length > uploadBytesMax)
      return fail(userError('too-large', uploadTooLarge))
    await scratch.append(chunk)
  }
  return ok({ start, end: scratch.size })
}

export interface ChosenFile extends StoredFile {
  /** The name of the folder that was chosen; "" for a file by itself. */
  readonly source: string
}

/** Each folder is an export, and so is each archive that was chosen by itself. The other single files are one together, unless all are office documents. */
export function uploadsOf(files: readonly ChosenFile[]): Upload[] {
  const archives: Upload[] = []
  const folders = new Map<string, { kind: 'folder'; source: string; files: StoredFile[] }>()
  const isPart = ({ source, path }: ChosenFile) => source === '' && exportPart.test(path)
  const hasParts = files.filter(isPart).length > 1
  const areDocuments = files.every(
    ({ source, path }) => source !== '' || isArchiveName(path) || officeName.test(path),
  )
  for (const file of files) {
    const { source, path, start, end } = file
    const key = hasParts && isPart(file) ? '/parts' : source
    if (key === '' && isArchiveName(path))
      archives.push({ kind: 'file', source: exportName(path), file: { path, start, end } })
    else if (key === '' && areDocuments) archives.push({ kind: 'file', source, file })
    else {
      const folder = folders.get(key) ?? { kind: 'folder', source, files: [] }
      folder.files.push(file)
      folders.set(key, folder)
    }
  }
  return [...folders.values(), ...archives]
}
