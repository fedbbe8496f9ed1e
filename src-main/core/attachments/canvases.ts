/** What the canvases among the attachments hold: their words, and the files that they show. */

import type { DataNotesOption } from '../../../src-shared/base/data-kind.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { fromUtf8 } from '../../../src-shared/base/utf8.ts'
import { canvasLengthMax, readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { markdownOf, wordsOf } from '../../../src-shared/canvas/cards.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { type FileNames, homeOf, linksIn } from '../../../src-shared/files/links.ts'
import { isCanvas } from '../../../src-shared/files/media.ts'
import { isFormerContent } from '../../../src-shared/files/replacing.ts'
import type { LinkHome } from '../../../src-shared/markdown/paths.ts'
import type { Contents } from '../../storage/contents/contents.ts'

interface Ports {
  readonly contents: Pick<Contents, 'read'>
  records(): Iterable<FileRecord>
  names(): FileNames
}

interface Facts {
  /** Of each card, group and edge. */
  readonly texts: readonly string[]
  /** As `fileLinkOf` writes them. */
  links(): readonly string[]
}

export interface ReadCanvas extends Facts {
  readonly record: FileRecord
}

/** A UTF-16 unit takes at most three bytes. */
const canvasBytesMax = 3 * canvasLengthMax

/** Null: the content is not on this device, is too large, or is no text. */
export async function canvasText(
  contents: Ports['contents'],
  hash: string,
  size = canvasBytesMax + 1,
): Promise<string | null> {
  const bytes = await contents.read(hash, 0, size)
  const text = bytes === null || bytes.length > canvasBytesMax ? null : fromUtf8(bytes)
  return text !== null && text.length <= canvasLengthMax ? text : null
}

export class Canvases {
  readonly #ports: Ports
  /** By hash, for the contents that the last call of `all` has listed. */
  #known = new Map<string, Facts>()

  constructor(ports: Ports) {
    this.#ports = ports
  }

  /** Those whose bytes are here, also in the trash, but without the copies that saving leaves there. */
  async all(): Promise<readonly ReadCanvas[]> {
    const { contents, records } = this.#ports
    const known = new Map<string, Facts>()
    const canvases: ReadCanvas[] = []
    for (const record of [...records()].filter(isCanvas)) {
      if (isFormerContent(record) || record.size > canvasBytesMax) continue
      const facts =
        this.#known.get(record.hash) ??
        factsOf(await canvasText(contents, record.hash, record.size))
      if (facts === null) continue
      known.set(record.hash, facts)
      canvases.push({ ...facts, record })
    }
    this.#known = known
    return canvases
  }

  /** For the path of each file that is on a canvas: the paths of those canvases. With `dataNotes`, only of those that are no notes. */
  async uses(
    noteHome: (id: NoteId) => LinkHome,
    { dataNotes }: DataNotesOption,
  ): Promise<ReadonlyMap<string, readonly string[]>> {
    const uses = new Map<string, string[]>()
    for (const { record, links } of await this.all()) {
      const { source, path: own, note } = record
      if (dataNotes && note !== undefined) continue
      const home = note === undefined ? homeOf(source, own) : noteHome(note)
      const files = links().flatMap((link) => this.#ports.names().find(link, home) ?? [])
      for (const path of new Set(files.map(addressOf))) {
        if (path !== addressOf(record))
          uses.set(path, [...(uses.get(path) ?? []), addressOf(record)])
      }
    }
    return uses
  }
}

function factsOf(text: string | null): Facts | null {
  if (text === null) return null
  const { nodes = [], edges = [] } = readCanvas(text) ?? {}
  let links: readonly string[] | undefined
  return {
    texts: [...nodes, ...edges].map(wordsOf),
    links: () => {
      links ??= nodes.flatMap((node) => linksIn(markdownOf(node)))
      return links
    },
  }
}
