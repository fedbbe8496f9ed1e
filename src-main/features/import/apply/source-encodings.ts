/** The encodings of an import's sources: chosen with the request, or remembered from an earlier import. */
import { ok } from '../../../../src-shared/basics/outcome.ts'
import type { EncodingOffer, ImportPreview } from '../../../../src-shared/ipc/imports.ts'
import { readChosenEncoding, saveChosenEncoding } from '../../../core/data-dir/chosen-encodings.ts'
import { checkEncoding, offerEncodings } from '../../../core/note-files/reading/encoding-choices.ts'
import { failWith, type Result } from '../../../core/requests/errors.ts'
import { type Disk, DiskFailed } from '../../../storage/disk/disk.ts'
import type { UnpackOptions } from '../containers/unpacking.ts'
import type { ExportReader, ReadExport } from '../reader/export-reader.ts'
import type { Upload } from '../uploads.ts'

/** An export, and the options that it was opened with. */
export interface OpenedSource extends ReadExport {
  /** By which its choices are remembered; "" if it has none. */
  readonly name: string
  readonly options: UnpackOptions
}

export async function openSource(
  disk: Disk,
  reader: ExportReader,
  upload: Upload,
  given: UnpackOptions,
): Result<OpenedSource> {
  const encoding = given.encoding === null ? ok(null) : checkEncoding(given.encoding)
  if (!encoding.ok) return failWith('malformed', encoding.error)
  const files = upload.kind === 'file' ? [upload.file] : upload.files
  // Files that come by themselves have nothing in common with the next ones.
  const name =
    upload.source ||
    files
      .map(({ path }) => path)
      .sort()
      .join('\n')
  const options = {
    ...given,
    encoding: encoding.value ?? (await readChosenEncoding(disk, ['texts', name])),
    codePage: given.codePage ?? (await readChosenEncoding(disk, ['names', name])),
  }
  const opened = await reader.open(upload, options)
  return opened.ok ? ok({ ...opened.value, name, options }) : opened
}

/** Only the choices that the sources needed. Call it after they were read. */
export async function rememberChoices(disk: Disk, sources: readonly OpenedSource[]): Promise<void> {
  await saveChoices(disk, sources).catch((cause: unknown) => {
    // The notes are imported, and the worst is that the user is asked again.
    if (!(cause instanceof DiskFailed)) throw cause
  })
}

async function saveChoices(disk: Disk, sources: readonly OpenedSource[]): Promise<void> {
  for (const { name, options, textExcerpts, nameExcerpts } of sources) {
    if (name === '') continue
    if (options.encoding !== null && textExcerpts().length > 0)
      await saveChosenEncoding(disk, ['texts', name], options.encoding)
    if (options.codePage !== null && nameExcerpts.length > 0)
      await saveChosenEncoding(disk, ['names', name], options.codePage)
  }
}

/** Call it after the sources were read. */
export function offersFor(
  sources: readonly OpenedSource[],
): Pick<ImportPreview, 'encoding' | 'codePage'> {
  return {
    encoding: offerFor(sources, 'texts'),
    codePage: offerFor(sources, 'names'),
  }
}

/** Of several sources that were chosen together, this many show their samples. */
const sampledSourcesMax = 5

function offerFor(sources: readonly OpenedSource[], use: 'texts' | 'names'): EncodingOffer | null {
  const needing = sources
    .map(({ options, textExcerpts, nameExcerpts }) => ({
      language: options.language,
      chosen: use === 'texts' ? options.encoding : options.codePage,
      excerpts: use === 'texts' ? textExcerpts() : nameExcerpts,
    }))
    .filter(({ excerpts }) => excerpts.length > 0)
  const [first] = needing
  if (first === undefined) return null
  const excerpts = needing.slice(0, sampledSourcesMax).flatMap((each) => each.excerpts)
  const isCommon = needing.every(({ chosen }) => chosen === first.chosen)
  return offerEncodings(use, excerpts, first.language, isCommon ? first.chosen : null)
}
