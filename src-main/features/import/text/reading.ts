/** Reading the entries of an export as text or JSON. */
import { jsonIn } from '../../../../src-shared/basics/json.ts'
import { causeOf, sentences } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import {
  decodeAs,
  describeDecoding,
  markedEncodingOf,
  utf8,
} from '../../../core/note-files/reading/encoding.ts'
import { rejectedFile, warning } from '../../../core/note-files/reading/report-lines.ts'
import { DiskFailed } from '../../../storage/disk/disk.ts'
import {
  type ImportInput,
  type ImportItem,
  type InputEntry,
  rejectedEntry,
  Unreadable,
} from '../importer.ts'
import { documentBytesMax } from '../limits.ts'
import { beginStep, StepRefused } from '../steps.ts'

/** Below this size, unpacking a whole file is faster than starting a stream. */
const smallBytesMax = 256 * 1024

/** Rejects with `Unreadable`. */
export async function headBytesOf(entry: InputEntry, size: number): Promise<Uint8Array> {
  if (entry.size <= smallBytesMax) return (await entry.bytes()).subarray(0, size)
  let bytes: Uint8Array = new Uint8Array(0)
  for await (const chunk of entry.stream()) {
    bytes = Buffer.concat([bytes, chunk])
    if (bytes.length >= size) break
  }
  return bytes.subarray(0, size)
}

/** The start of a file, to detect its format; "" if it is damaged. Only its ASCII is reliable. */
export async function headOf(entry: InputEntry, size = 4096): Promise<string> {
  try {
    const head = await headBytesOf(entry, size)
    // A file with NULs goes to the importer of its format too, which names the cause if it refuses it.
    return decodeAs(head, markedEncodingOf(head) ?? utf8).text.replaceAll('\0', '')
  } catch (cause) {
    if (cause instanceof Unreadable) return ''
    throw cause
  }
}

/** The entries with such a name whose start passes the test. The name of a single upload does not matter. */
export async function sniff(
  input: ImportInput,
  names: RegExp,
  test: (head: string) => boolean,
  size?: number,
): Promise<InputEntry[]> {
  const found: InputEntry[] = []
  for (const entry of input.entries) {
    if (!input.isSingleFile && !names.test(entry.path)) continue
    if (test(await headOf(entry, size))) found.push(entry)
  }
  return found
}

export const tooLongToParse = message('import.too-long', 'It is larger than {max}.', {
  max: `${documentBytesMax / 2 ** 20} MiB`,
})

/** A generator that yields lines for the report and returns a value. Use it with `yield*`. */
export type Reporting<T> = AsyncGenerator<ImportItem, T>

/** Null, with the reason in the report, if the file is damaged, too long or not text. */
export async function* readText(
  entry: InputEntry,
  { decoder }: Pick<ImportInput, 'decoder'>,
  declaredIn: (bytes: Uint8Array) => string | null = () => null,
): Reporting<string | null> {
  try {
    if (entry.size > documentBytesMax) throw new Unreadable(tooLongToParse)
    await beginStep(entry.path)
    const bytes = await entry.bytes()
    const decoded = decoder.decode(bytes, declaredIn(bytes))
    if (!decoded.ok) throw new Unreadable(decoded.error)
    for (const reason of describeDecoding(decoded.value)) yield warning(entry.path, reason)
    return decoded.value.text
  } catch (cause) {
    if (!(cause instanceof Unreadable)) throw cause
    yield rejectedEntry(entry, causeOf(cause))
    return null
  }
}

/** For a first pass, whose errors the second pass reports. */
export async function quietly<T>(reading: Reporting<T>): Promise<T> {
  for (;;) {
    const next = await reading.next()
    if (next.done) return next.value
  }
}

/** Runs the conversion of one note, so that a note that we fail on does not end the import. The note is made `from` these files. */
export async function* convertIsolated(
  path: string,
  from: readonly InputEntry[],
  convert: () => Iterable<ImportItem>,
): AsyncGenerator<ImportItem> {
  // Nothing is yielded before the end, so that a step that exceeds a limit leaves nothing behind.
  const items: ImportItem[] = []
  try {
    await beginStep(path)
    for (const item of convert()) items.push(item.kind === 'note' ? { ...item, from } : item)
  } catch (cause) {
    if (cause instanceof DiskFailed || !(cause instanceof Error)) throw cause
    const reason =
      cause instanceof StepRefused
        ? causeOf(cause)
        : message('import.not-converted', 'It couldn’t be converted ({cause}).', {
            cause: cause.message,
          })
    items.push({ ...rejectedFile(path, reason), from })
  }
  yield* items
}

export type JsonObject = Readonly<Record<string, unknown>>

export function asObject(value: unknown): JsonObject {
  return typeof value === 'object' && value !== null ? (value as JsonObject) : {}
}

export function asObjects(value: unknown): JsonObject[] {
  return Array.isArray(value) ? value.map(asObject) : []
}

export function asText(value: unknown): string {
  return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : ''
}

export const badJson = message(
  'import.bad-json',
  'It is incomplete or damaged: it isn’t valid JSON.',
)

/** Of a file that is cut off, returns the records that are whole. `depth`: how many brackets enclose a record. */
export async function* readJson(
  entry: InputEntry,
  input: ImportInput,
  depth = 0,
): Reporting<unknown> {
  const text = yield* readText(entry, input)
  if (text === null) return undefined
  const whole = jsonIn(text)
  if (whole !== undefined) return whole
  const part = depth > 0 ? jsonIn(untilLastRecord(text, depth)) : undefined
  const rest =
    part === undefined ? null : message('import.first-part', 'Only the first part was imported.')
  yield rejectedEntry(entry, sentences(badJson, rest))
  return part
}

function untilLastRecord(text: string, depth: number): string {
  const closers: string[] = []
  let end = 0
  let closing = ''
  let isInString = false
  for (let at = 0; at < text.length; at++) {
    const letter = text[at]
    if (letter === '"') isInString = !isInString
    else if (isInString) at += letter === '\\' ? 1 : 0
    else if (letter === '{' || letter === '[') closers.push(letter === '{' ? '}' : ']')
    else if (letter === '}' || letter === ']') {
      closers.pop()
      if (closers.length <= depth) {
        end = at + 1
        closing = closers.toReversed().join('')
      }
    }
  }
  return text.slice(0, end) + closing
}
