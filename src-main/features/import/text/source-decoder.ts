import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { Message } from '../../../../src-shared/i18n/message.ts'
import { type DecodedText, decodeText } from '../../../core/note-files/reading/encoding.ts'
import { excerptOf, isNewExcerpt } from '../../../core/note-files/reading/encoding-choices.ts'

/** Decodes the texts of one export with the user's choice, and keeps excerpts of those that depend on it. */
export class SourceDecoder {
  readonly excerpts: Uint8Array[] = []
  readonly #chosen: string | null

  constructor(chosen: string | null = null) {
    this.#chosen = chosen
  }

  decode(bytes: Uint8Array, declared: string | null = null): Outcome<DecodedText, Message> {
    const unaided = decodeText(bytes, { declared })
    if (unaided.ok) return unaided
    const excerpt = excerptOf(bytes)
    if (excerpt !== null && isNewExcerpt(this.excerpts, excerpt)) this.excerpts.push(excerpt)
    return decodeText(bytes, { declared, chosen: this.#chosen })
  }
}
