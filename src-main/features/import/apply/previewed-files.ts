/** The attachments of a preview. It stores nothing, and reads only the canvases and view specs, to count those that will be notes. */
import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import { type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { originalPathOf } from '../../../../src-shared/files/replacing.ts'
import {
  dataBytesMax,
  decodeData,
  isReadableFile,
} from '../../../core/attachments/data-notes/file-identity.ts'
import type { Content } from '../../../storage/contents/contents.ts'
import { type InputAttachment, Unreadable } from '../importer.ts'
import type { ImporterPorts } from './note-importer.ts'

type Files = ImporterPorts['files']

export class PreviewedFiles implements Files {
  readonly dataPaths: string[] = []
  readonly newDataFiles = []
  readonly dataUpdates = []

  async store(file: InputAttachment): Promise<Outcome<Content, never>> {
    const { path } = file
    if (originalPathOf(path) === null && isReadableFile(path, await readData(file)))
      this.dataPaths.push(path)
    return ok({ hash: '', size: 0, type: '' })
  }

  readonly name: Files['name'] = async () => ok(null)
  readonly rewrite: Files['rewrite'] = async (content) => content
  readonly asDataNote: Files['asDataNote'] = async () => null
  readonly isTaken: Files['isTaken'] = () => false
  readonly findMoved: Files['findMoved'] = () => []
  readonly records: Files['records'] = () => []
  readonly drop: Files['drop'] = () => undefined
  readonly settle: Files['settle'] = async () => undefined
}

/** Null for any other file, and for one that is damaged, too large or not UTF-8. */
async function readData({ path, bytes }: InputAttachment): Promise<string | null> {
  const kind = dataKindOfPath(path)
  if (kind === null) return null
  const chunks: Uint8Array[] = []
  let size = 0
  try {
    for await (const chunk of bytes) {
      size += chunk.length
      if (size <= dataBytesMax(kind)) chunks.push(chunk)
    }
  } catch (cause) {
    if (cause instanceof Unreadable) return null
    throw cause
  }
  return size > dataBytesMax(kind) ? null : decodeData(kind, Buffer.concat(chunks))
}
