/** Finds the view spec or the query that `quire view` is asked for. */
import { createReadStream, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { fromUtf8 } from '../../../src-shared/basics/utf8.ts'
import { isViewSpec } from '../../../src-shared/files/media.ts'
import { baseLengthMax } from '../../../src-shared/ipc/views.ts'
import { decodePercents } from '../../../src-shared/markdown/destination.ts'
import { viewFencesIn, viewSpecFencesIn } from '../../../src-shared/markdown/view-fences.ts'
import type { ApiClient } from '../serve/api-client.ts'
import { CommandError, type Context } from './command.ts'
import { findNote, readNote } from './notes.ts'
import { formatCount, printableField, quoteTitle } from './printable.ts'

interface FoundViewSpec {
  readonly source: string
  readonly view?: string | undefined
  readonly this?: string
}

const wikiEmbed = /!\[\[([^[\]#|]+\.base)(?:#([^[\]|]+?))?\\?[\]|]/i
const markdownEmbed = /!\[[^[\]]*\]\(<?([^<>#\n]{1,1024}?\.base)(?:#([^<>()\n]+))?[>)]/i

/** An attachment, or the first view of a note. */
export async function findViewSpec(api: ApiClient, name: string): Promise<FoundViewSpec> {
  if (isViewSpec({ path: name })) return { source: await readAttachment(api, name) }
  const { id, title, body } = await readNote(api, (await findNote(api, name)).id)
  const [fence] = viewSpecFencesIn(body)
  const embed = firstEmbed(body.slice(0, fence?.from))
  if (embed !== undefined)
    return { source: await readAttachment(api, embed.path, id), view: embed.view, this: id }
  if (fence === undefined) throw new CommandError(`${quoteTitle(title)} has no view.`)
  return { source: fence.yaml, this: id }
}

/** The first query of a note in this language. */
export async function findQuery(
  api: ApiClient,
  name: string,
  language: 'dataview' | 'tasks',
): Promise<FoundViewSpec> {
  const { id, title, body } = await readNote(api, (await findNote(api, name)).id)
  const fence = viewFencesIn(body).find((each) => each.language === language)
  const kind = language === 'tasks' ? 'tasks' : 'Dataview'
  if (fence === undefined) throw new CommandError(`${quoteTitle(title)} has no ${kind} query.`)
  return { source: fence.yaml, this: id }
}

function firstEmbed(text: string): { path: string; view: string | undefined } | undefined {
  const wiki = wikiEmbed.exec(text)
  const markdown = markdownEmbed.exec(text.slice(0, wiki?.index))
  const [, path, view] = markdown?.map((part) => part && decodePercents(part)) ?? wiki ?? []
  return path === undefined ? undefined : { path: path.replace(/^(?:\.{0,2}\/)+/, ''), view }
}

/** Null: there is no such file on this computer. */
export async function readLocal(context: Context, file: string): Promise<string | null> {
  if (file === '-') return readViewSpec(context.stdin(), 'The input')
  const path = resolve(context.cwd, file)
  const found = statSync(path, { throwIfNoEntry: false })
  if (found?.isDirectory())
    throw new CommandError(`${quoteTitle(file)} is a folder, not a .base file.`)
  return found === undefined ? null : readViewSpec(createReadStream(path), quoteTitle(file))
}

/** With a `note`, only the files that it links to count. */
async function readAttachment(api: ApiClient, name: string, note?: string): Promise<string> {
  const { files } = await api.call('GET /v1/files', note === undefined ? {} : { note })
  const fold = (path: string) => `/${path.normalize().toLowerCase()}`
  const found = files.filter(({ path, trashed }) => !trashed && fold(path).endsWith(fold(name)))
  const exact = found.filter(({ path }) => fold(path) === fold(name))
  const [file, other] = exact.length > 0 ? exact : found
  if (file === undefined)
    throw new CommandError(`There is no file or attachment ${quoteTitle(name)}.`)
  if (other !== undefined) {
    const paths = found.slice(0, 10).map(({ path }) => `\n  ${printableField(path)}`)
    throw new CommandError(
      `${found.length} attachments match ${quoteTitle(name)}:${paths.join('')}`,
    )
  }
  return readViewSpec(
    await api.stream('GET', `/v1/files/${encodeURIComponent(file.path)}`),
    quoteTitle(name),
  )
}

async function readViewSpec(bytes: AsyncIterable<Uint8Array>, name: string): Promise<string> {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of bytes) {
    size += chunk.length
    // No text within the limit has more bytes.
    if (size > 3 * baseLengthMax)
      throw new CommandError(`${name} has more than ${formatCount(baseLengthMax, 'character')}.`)
    chunks.push(chunk)
  }
  const text = fromUtf8(Buffer.concat(chunks))
  if (text === null) throw new CommandError(`${name} isn’t UTF-8 text.`)
  return text
}
