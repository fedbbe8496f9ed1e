/**
 * Derives what a list row shows of an old version: its title, preview, tags and links to attachments. Parsing the text takes far
 * longer than building the row, so the results are cached.
 */

import { dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import { asMarkdown } from '../../../../src-shared/canvas/projection.ts'
import { linksIn } from '../../../../src-shared/files/links.ts'
import { deepCopy } from '../../../../src-shared/links/note-links.ts'
import { eachLink } from '../../../../src-shared/markdown/links.ts'
import { parseOnce } from '../../../../src-shared/markdown/parse.ts'
import { distinctTags, tagsOf } from '../../../../src-shared/markdown/tags.ts'
import { propertyTagsOf } from '../../../../src-shared/notes/tags-property.ts'
import { type Head, headOf } from '../../../../src-shared/notes/title.ts'
import { deriveText } from '../../../core/derived/derive-text.ts'
import { parseWeight } from '../../../core/derived/derived-cache.ts'
import type { NoteState } from '../../../core/notes/reading/note-state.ts'
import type { Offload } from '../../../logic/scheduling/offload.ts'

/** The size of the cache. Beyond it, the oldest entries are dropped. */
const versionFactsMax = 100_000

export interface FactsPorts {
  readonly offload: Offload
  /** False if the text cannot link to an attachment. */
  mayLinkFiles(text: string): boolean
}

interface TextFacts {
  readonly inlineTags: readonly string[]
  readonly propertyTags: readonly string[]
  readonly fileLinks: readonly string[]
}

export interface Facts extends TextFacts {
  readonly head: Head
}

export class VersionFacts {
  readonly #ports: FactsPorts
  readonly #cache = new Map<string, Facts>()

  constructor(ports: FactsPorts) {
    this.#ports = ports
  }

  get(state: NoteState): Facts | null {
    return this.#cache.get(keyOf(state)) ?? null
  }

  /** Parses the version's text and caches the result. Resolves to null if the text is unknown. */
  async derive(state: NoteState, text: string | null): Promise<Facts | null> {
    if (text === null) return null
    const head = headOf({ ...state, body: text })
    const facts = deepCopy({
      head,
      ...(await this.#parse(asMarkdown(dataKindOf(state.fields), text))),
    })
    this.#cache.set(keyOf(state), facts)
    for (const oldest of this.#cache.keys()) {
      if (this.#cache.size <= versionFactsMax) break
      this.#cache.delete(oldest)
    }
    return facts
  }

  async #parse(text: string): Promise<TextFacts> {
    const { offload, mayLinkFiles } = this.#ports
    if (text.length * parseWeight >= offload.lengthMin) {
      const { facts, fileLinks } = await offload.run(deriveText, text)
      return { inlineTags: facts.tags, propertyTags: facts.propertyTags, fileLinks }
    }
    const parse = parseOnce()
    return {
      inlineTags: distinctTags(tagsOf(text, parse)),
      propertyTags: propertyTagsOf(text),
      fileLinks: mayLinkFiles(text) ? linksIn(text, eachLink(text, parse)) : [],
    }
  }
}

/** The title, or without one the path of the imported file, affects the row and can change without a new revision. */
function keyOf({ id, rev, title, origin }: NoteState): string {
  return `${id} ${rev} ${title === null ? `/${origin?.path}` : `:${title}`}`
}
