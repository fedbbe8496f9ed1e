/** Downloads an article's pictures within the limits of one clip, and writes them into its text. */
import { dataIn } from '../../../../src-shared/basics/data-address.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { mediaKindOf, typeOf } from '../../../../src-shared/files/media.ts'
import { escapeMarkdown, linkDestination } from '../../../../src-shared/html/escape.ts'
import { causeOf, type Text } from '../../../../src-shared/i18n/fields.ts'
import { isPageAddress } from '../../../../src-shared/ipc/clips.ts'
import type { Result } from '../../../core/requests/errors.ts'
import { withExtension } from '../text/note-paths.ts'
import type { Article, Picture } from './article.ts'

export interface PictureLimits {
  readonly countMax: number
  /** Of all that is received for them, also in vain. */
  readonly bytesMax: number
  readonly totalMsMax: number
}

export const pictureLimits: PictureLimits = {
  countMax: 200,
  bytesMax: 100 * 1024 * 1024,
  totalMsMax: 120_000,
}
const downloadsAtOnceMax = 4

export interface OpenedPicture {
  readonly type: string
  readonly name: string
  readonly bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>
}

interface Download {
  readonly name: string
  readonly chunks: readonly Uint8Array[]
}

type OpenPicture = (address: string, totalMsMax: number) => Result<OpenedPicture>

/** For each distinct address, in the article's order: the picture, or the reason why there is none. */
export async function downloadPictures(
  { parts }: Article,
  open: OpenPicture,
  { countMax, bytesMax, totalMsMax }: PictureLimits,
): Promise<ReadonlyMap<string, Outcome<Download, Text>>> {
  const addresses = parts.flatMap((part) => (typeof part === 'string' ? [] : part.address))
  const tooMany = fail(`The page has more than ${countMax} images.`)
  const tooLarge = fail(`The page’s images are larger than ${bytesMax / 2 ** 20} MiB together.`)
  const results = new Map<string, Outcome<Download, Text>>(addresses.map((each) => [each, tooMany]))
  const deadline = performance.now() + totalMsMax
  let size = 0
  const download = async (address: string): Promise<Outcome<Download, Text>> => {
    const msLeft = deadline - performance.now()
    if (size > bytesMax) return tooLarge
    if (msLeft <= 0) return fail('Downloading the page’s images took too long.')
    const opened = address.startsWith('data:') ? openEmbedded(address) : await open(address, msLeft)
    if (!opened.ok) return fail(causeOf(opened.error))
    const chunks: Uint8Array[] = []
    for await (const chunk of opened.value.bytes) {
      size += chunk.length
      if (size > bytesMax) return tooLarge
      chunks.push(chunk)
    }
    return ok({ name: fileNameFor(opened.value), chunks })
  }
  const waiting = [...results.keys()].slice(0, countMax).values()
  const work = async (): Promise<void> => {
    for (const address of waiting)
      results.set(address, await download(address).catch(() => fail('The download broke off.')))
  }
  await Promise.all(Array.from({ length: downloadsAtOnceMax }, work))
  return results
}

function openEmbedded(address: string): Outcome<OpenedPicture, string> {
  const { bytes } = dataIn(address)
  const type = typeOf(bytes)
  if (mediaKindOf(type) !== 'picture') return fail('It isn’t an image.')
  return ok({ type, name: 'image', bytes: [bytes] })
}

/** The ending follows from the content: an address may end in `.php`, or in nothing. */
function fileNameFor({ name, type }: OpenedPicture): string {
  return (name.replace(/\.\w{1,5}$/, '') || 'image') + withExtension('', type)
}

/** `links`: the attachment for each address. Any other picture becomes a link, so that the note never offers to load it. */
export function textOf({ parts }: Article, links: ReadonlyMap<string, string>): string {
  const written = parts
    .map((part) =>
      typeof part === 'string' ? part : pictureAsMarkdown(part, links.get(part.address)),
    )
    .filter((text) => text !== '')
  // An exclamation mark before a link would make it a picture again.
  return written
    .map((text, at) => (written[at + 1]?.startsWith('[') ? text.replace(/!$/, '\\!') : text))
    .join('')
}

function pictureAsMarkdown({ address, label, isInLink }: Picture, link?: string): string {
  if (link !== undefined) return `![${label}](${link})`
  if (!isPageAddress(address) || !URL.canParse(address)) return label
  const words = label || escapeMarkdown(new URL(address).hostname)
  return isInLink ? words : `[${words}](${linkDestination(address).replaceAll('|', '%7C')})`
}
