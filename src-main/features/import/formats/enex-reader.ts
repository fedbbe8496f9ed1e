/**
 * Streams the notes of an ENEX file. Nearly all of its bytes are CDATA and base64, which bypass the XML parser: it looks at
 * every character, and would need minutes for a gigabyte.
 */
import { createHash } from 'node:crypto'
import sax from 'sax'
import { sentences } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { formatNames } from '../../../core/note-files/reading/report-lines.ts'
import { chunksOf, type Scratch } from '../containers/scratch.ts'
import { type InputAttachment, Unreadable } from '../importer.ts'
import { documentBytesMax } from '../limits.ts'
import { beginStep } from '../steps.ts'
import type { EnexText } from './enex-text.ts'

/** The texts of an element's descendants, by their names. */
export type EnexFields = Map<string, string>

interface EnexResource {
  readonly fields: EnexFields
  /** MD5 in hex, by which the note refers to it. */
  readonly hash: string
  /** Valid until the next note is requested. */
  readonly bytes: InputAttachment['bytes']
}

export interface EnexNote {
  readonly fields: EnexFields
  readonly tags: string[]
  readonly tasks: EnexFields[]
  readonly resources: EnexResource[]
  error: 'encrypted' | 'too-long' | null
  hasNul: boolean
  /** One of its texts has U+FFFD. */
  hasReplacement: boolean
}

/** A note's resources stay in memory up to this size; the rest goes to the scratch file. */
const heldBytesMax = 4 * 1024 * 1024
const tagLengthMax = 1024
const bypassed = /<!\[CDATA\[|<!--|<data(?:\s[^<>]*)?(?<!\/)>/

/** Without `scratch`, resources are skipped. Rejects with `Unreadable` where the file is cut off. */
export async function* readEnex(text: EnexText, scratch: Scratch | null): AsyncGenerator<EnexNote> {
  const builder = new NoteBuilder(scratch)
  const start = scratch?.size ?? 0
  let mode: 'markup' | 'cdata' | 'comment' | 'data' = 'markup'
  let rest = ''
  await beginStep(text.entry.path)
  for await (const chunk of text.chunks()) {
    rest += chunk
    for (let isMore = true; isMore;) {
      if (mode === 'markup') {
        const found = bypassed.exec(rest)
        const open = rest.lastIndexOf('<')
        const isInTag = open >= 0 && rest.length - open < tagLengthMax && !rest.includes('>', open)
        const end = found?.index ?? (isInTag ? open : rest.length)
        const mark = found?.[0] ?? ''
        builder.markup(rest.slice(0, end) + (mark.startsWith('<d') ? mark : ''))
        rest = rest.slice(end + mark.length)
        if (builder.finished.length > 0) {
          yield* builder.finished.splice(0)
          scratch?.rewind(start)
          await beginStep(text.entry.path)
        }
        if (found === null) isMore = false
        else mode = mark === '<!--' ? 'comment' : mark.startsWith('<d') ? 'data' : 'cdata'
      } else {
        const closer: string = { cdata: ']]>', comment: '-->', data: '<' }[mode]
        const at = rest.indexOf(closer)
        const end = at >= 0 ? at : Math.max(0, rest.length - closer.length + 1)
        if (mode !== 'comment') await builder.content(rest.slice(0, end))
        rest = rest.slice(at < 0 || mode === 'data' ? end : end + closer.length)
        if (at < 0) isMore = false
        else mode = 'markup'
      }
    }
  }
  if (builder.isComplete) return
  const title = builder.note?.fields.get('title')
  const cut = title
    ? message('import.cut-off-in', 'It is incomplete: it ends in the note {title}.', {
        title: formatNames([title]),
      })
    : message('import.cut-off', 'It is incomplete.')
  throw new Unreadable(
    sentences(
      cut,
      message(
        'import.first-notes',
        'The notes before that were imported; export it again for the rest.',
      ),
    ),
  )
}

class NoteBuilder {
  readonly finished: EnexNote[] = []
  note: EnexNote | null = null
  isComplete = false
  readonly #parser = sax.parser(true, { position: false })
  readonly #scratch: Scratch | null
  /** Where the text of an element goes: the note, or its open resource or task. */
  #fields: EnexFields = new Map()
  #text = ''
  #isInData = false
  #data: Base64File | null = null
  #heldBytes = 0

  constructor(scratch: Scratch | null) {
    this.#scratch = scratch
    // Exports hold stray ampersands and undeclared entities, which the parser then keeps as text.
    this.#parser.onerror = () => void this.#parser.resume()
    this.#parser.onopentag = ({ name, attributes }) => this.#open(name, String(attributes.encoding))
    this.#parser.onclosetag = (name) => this.#close(name)
    this.#parser.ontext = (text) => this.#add(text)
  }

  markup(xml: string): void {
    this.#parser.write(xml).flush()
  }

  async content(text: string): Promise<void> {
    if (this.#isInData) await this.#data?.write(text)
    else this.#add(text)
  }

  #add(text: string): void {
    if (this.#text.length + text.length <= documentBytesMax) this.#text += text
    else if (this.note !== null) this.note.error = 'too-long'
  }

  #open(name: string, encoding: string): void {
    this.#text = ''
    if (name === 'en-export') this.isComplete = false
    if (name === 'note' || name === 'resource' || name === 'task') this.#fields = new Map()
    if (name === 'note') {
      this.note = {
        fields: this.#fields,
        tags: [],
        tasks: [],
        resources: [],
        error: null,
        hasNul: false,
        hasReplacement: false,
      }
      this.#heldBytes = 0
    }
    if (name === 'content' && encoding.includes('aes') && this.note) this.note.error = 'encrypted'
    this.#isInData = name === 'data'
    if (name === 'resource') this.#data = null
    if (this.#isInData && this.#scratch)
      this.#data = new Base64File(this.#scratch, heldBytesMax - this.#heldBytes)
  }

  #close(name: string): void {
    const { note } = this
    // A copy, because a slice would keep its whole chunk in memory.
    const text = Buffer.from(this.#text.trim()).toString()
    this.#text = ''
    this.#isInData = false
    if (name === 'en-export') this.isComplete = true
    if (note === null) return
    note.hasNul ||= text.includes('\0')
    note.hasReplacement ||= text.includes('\ufffd')
    if (name === 'note') {
      this.finished.push(note)
      this.note = null
    } else if (name === 'tag') note.tags.push(text)
    else if (name === 'task' || name === 'resource') {
      if (name === 'task') note.tasks.push(this.#fields)
      else
        note.resources.push({
          fields: this.#fields,
          ...(this.#data?.end() ?? { hash: '', bytes: [] }),
        })
      this.#heldBytes += this.#data?.heldBytes ?? 0
      this.#data = null
      this.#fields = note.fields
    } else if (!this.#fields.has(name)) this.#fields.set(name, text)
  }
}

class Base64File {
  heldBytes = 0
  readonly #scratch: Scratch
  readonly #start: number
  readonly #heldBytesMax: number
  readonly #hash = createHash('md5')
  readonly #held: Uint8Array[] = []
  #rest = ''

  constructor(scratch: Scratch, heldBytesMax: number) {
    this.#scratch = scratch
    this.#start = scratch.size
    this.#heldBytesMax = heldBytesMax
  }

  async write(base64: string): Promise<void> {
    let text = (this.#rest + base64).replaceAll('\n', '')
    if (/[\s&]/.test(text)) text = text.replace(/\s+|&#?\w{1,8};/g, '')
    const reference = text.indexOf('&', text.length - 10)
    const usable = reference < 0 ? text.length : reference
    const end = usable - (usable % 4)
    this.#rest = text.slice(end)
    const bytes = Buffer.from(text.slice(0, end), 'base64')
    this.#hash.update(bytes)
    if (this.#scratch.size > this.#start || this.heldBytes + bytes.length > this.#heldBytesMax) {
      return this.#scratch.append(bytes)
    }
    this.#held.push(bytes)
    this.heldBytes += bytes.length
  }

  /** The hash is "" if there were no bytes. */
  end(): Pick<EnexResource, 'hash' | 'bytes'> {
    const unpadded = Buffer.from(this.#rest, 'base64')
    const held = this.#held
    const spilled = this.#scratch.since(this.#start)
    const isEmpty = this.heldBytes + spilled.size + unpadded.length === 0
    async function* bytes(): AsyncGenerator<Uint8Array> {
      yield* held
      yield* chunksOf(spilled)
      if (unpadded.length > 0) yield unpadded
    }
    return { hash: isEmpty ? '' : this.#hash.update(unpadded).digest('hex'), bytes: bytes() }
  }
}
