/** Reads the words and file links of all canvases, for search and to show where a file is used. Each content is parsed once, on demand. */
import { readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { wordsOf } from '../../../src-shared/canvas/cards.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { linksIn } from '../../../src-shared/files/links.ts'
import { isCanvas } from '../../../src-shared/files/media.ts'
import { isFormerContent } from '../../../src-shared/files/replacing.ts'
import type { Contents } from '../../storage/contents/contents.ts'
import { dataBytesMax, decodeData } from './data-notes/file-identity.ts'

interface Files extends Pick<Contents, 'read'> {
  records(): Iterable<FileRecord>
}

interface CanvasContent {
  /** The text of each card, group and edge. */
  readonly texts: readonly string[]
  /** The links to files, in the form that `fileLinkOf` returns. */
  links(): readonly string[]
}

export interface ParsedCanvas extends CanvasContent {
  /** A canvas is stored as an attachment or as a note. If `record.note` is set, the record only presents that note as a file. */
  readonly record: FileRecord
}

/** Returns null if the content is not on this device, is too large, or is not UTF-8. */
export async function readCanvasText(
  contents: Pick<Contents, 'read'>,
  hash: string,
  size = dataBytesMax('canvas') + 1,
): Promise<string | null> {
  const bytes = await contents.read(hash, 0, size)
  return bytes && decodeData('canvas', bytes)
}

export class Canvases {
  readonly #files: Files
  /** The parsed contents from the last call of `all`, by hash. */
  #cache = new Map<string, CanvasContent>()

  constructor(files: Files) {
    this.#files = files
  }

  /** The canvases whose bytes are on this device. It includes trashed ones, but not the former contents that saving leaves in the trash. */
  async all(): Promise<readonly ParsedCanvas[]> {
    const cache = new Map<string, CanvasContent>()
    const canvases: ParsedCanvas[] = []
    for (const record of [...this.#files.records()].filter(isCanvas)) {
      if (isFormerContent(record) || record.size > dataBytesMax('canvas')) continue
      const content =
        this.#cache.get(record.hash) ??
        parseContent(await readCanvasText(this.#files, record.hash, record.size))
      if (content === null) continue
      cache.set(record.hash, content)
      canvases.push({ ...content, record })
    }
    this.#cache = cache
    return canvases
  }
}

function parseContent(text: string | null): CanvasContent | null {
  if (text === null) return null
  const { nodes = [], edges = [] } = readCanvas(text) ?? {}
  let links: readonly string[] | undefined
  return {
    texts: [...nodes, ...edges].map(wordsOf),
    links: () => {
      links ??= linksIn(asMarkdown('canvas', text))
      return links
    },
  }
}
