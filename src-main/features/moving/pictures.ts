/** [MV10] Sends pictures without their metadata, and finds those that would keep it. */
import { createHash } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import { dataIn } from '../../../src-shared/basics/data-address.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { parseDrawing } from '../../../src-shared/drawings/stored.ts'
import type { FileRecord, NamedFile } from '../../../src-shared/files/file.ts'
import { typeOf } from '../../../src-shared/files/media.ts'
import {
  keepsMetadata,
  withBarePictures,
  withoutMetadata,
} from '../../../src-shared/files/picture-metadata.ts'
import { TextError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { MoveRequest } from '../../../src-shared/ipc/moves.ts'
import type { Departure } from './departure.ts'
import type { MovingParts } from './parts.ts'

/** A picture is cleaned in memory. */
export const cleanedBytesMax = 256 * 1024 * 1024
const svgType = 'image/svg+xml'
/** The metadata of such a PNG is the drawing that its editor opens. A suffix may follow the editor's name. */
const editableDrawingName = /\.(?:excalidraw|drawio)\b[^/]*\.png$/i

export interface Pictures {
  readonly cleanable: ReadonlySet<FileRecord>
  /** The names of the files that would keep a location, and the titles of the notes with such a picture in their text. */
  readonly uncleanable: readonly string[]
}

export interface SentFile {
  readonly bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>
  readonly hash: string
}

/** A phone notes the location in its films too. */
export function cleaningOf(
  file: Pick<NamedFile, 'path' | 'type' | 'size'>,
): 'needless' | 'possible' | 'impossible' {
  if (keepsMetadata(file) || file.type === 'video/mp4') return 'impossible'
  if (editableDrawingName.test(file.path)) return 'impossible'
  if (!file.type.startsWith('image/')) return 'needless'
  return file.size <= cleanedBytesMax ? 'possible' : 'impossible'
}

/** Of the attachments, it reads only the SVGs, whose type does not tell which photos they hold. */
export async function picturesOf(parts: MovingParts, departure: Departure): Promise<Pictures> {
  const { stream } = parts.attachments.forExport
  const cleanable = new Set<FileRecord>()
  const uncleanable: string[] = []
  const slice = parts.links.slices()
  for (const file of departure.files) {
    let cleaning = cleaningOf(file)
    const isRead = cleaning === 'possible' && file.type === svgType
    if (isRead && cleaned(await buffer(stream(file)), svgType) === null) cleaning = 'impossible'
    if (cleaning === 'possible') cleanable.add(file)
    if (cleaning === 'impossible') uncleanable.push(fileNameOf(file.path))
    await slice()
  }
  for (const { note, text } of departure.notes) {
    if (holdsMetadata(text)) uncleanable.push(note.title)
    await slice()
  }
  return { cleanable, uncleanable: uncleanable.sort() }
}

/** The same file always gives the same bytes, so a repeated move finds them in the target. */
export async function fileToSend(
  parts: MovingParts,
  file: FileRecord,
  { cleanable }: Pictures,
  request: Pick<MoveRequest, 'keepsMetadata'>,
): Promise<SentFile> {
  const stream = parts.attachments.forExport.stream(file)
  if (request.keepsMetadata || !cleanable.has(file)) return { bytes: stream, hash: file.hash }
  const original = await buffer(stream)
  // The target's hash can no longer show that the original was read intact.
  const bytes = hashOf(original) === file.hash ? cleaned(original, file.type) : null
  if (bytes !== null) return { bytes: [bytes], hash: hashOf(bytes) }
  const name = fileNameOf(file.path)
  throw new TextError(message('move.damaged', 'The picture “{name}” is damaged.', { name }))
}

function hashOf(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex')
}

/** An SVG is a document that may be edited further, so only its photos change. Null: metadata would stay. */
function cleaned(bytes: Uint8Array, type: string): Uint8Array | null {
  if (type !== svgType) return withoutMetadata(bytes, type)
  const svg = withBarePictures(Buffer.from(bytes).toString('latin1'))
  return svg === null ? null : Buffer.from(svg, 'latin1')
}

const pictureAddress = /data:image\/[\w.+-]+;base64,[\w+/=%-]+/gi

/** A text arrives as it is written [MV2], so the pictures in its `data:` addresses are not cleaned. */
function holdsMetadata(text: string): boolean {
  const drawing = isDrawing(text) ? parseDrawing(text) : null
  // A scene may be compressed.
  const scene = drawing?.ok ? JSON.stringify(drawing.value.fields) : ''
  return `${text} ${scene}`.matchAll(pictureAddress).some(([address]) => {
    const { bytes } = dataIn(address)
    const type = typeOf(bytes)
    const bare = cleaned(bytes, type)
    return bare === null || Buffer.compare(bare, bytes) !== 0
  })
}
