/** Everything that is derived from one text, from one parse. */

import { utf8Length } from '../../../src-shared/basics/utf8.ts'
import { withoutDrawingData } from '../../../src-shared/drawings/words.ts'
import {
  deepCopy,
  packLinks,
  type TextInfo,
  textInfoOf,
} from '../../../src-shared/links/note-links.ts'
import { type TextNames, textNamesOf } from '../../../src-shared/links/text-names.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { noteFieldsMax } from '../../../src-shared/markdown/limits.ts'
import { allLinksOf } from '../../../src-shared/markdown/links.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import { fileLinksIn } from '../../../src-shared/notes/evicted-text.ts'
import { TextMemo } from '../../../src-shared/notes/text-memo.ts'
import { type InlineField, inlineFieldsOf } from '../../logic/evaluator/dataview/inline-fields.ts'
import type { QueriedTask } from '../../logic/evaluator/dataview/queried-task.ts'
import { viewLinksIn } from '../../logic/evaluator/view-links.ts'
import { prominentWordsOf } from '../../logic/text/prominent-words.ts'
import { signatureOf } from '../../logic/text/signature.ts'
import { allTasksOf } from './all-tasks.ts'
import { openTasksOf, type TextTask } from './note-tasks.ts'

/**
 * Increment it whenever the data derived from a text may change, also through a change in the Markdown dialect, in titles or in a
 * library. Stored results are then dropped. test/core/derived/rules.test.ts notices most such changes.
 */
export const rulesVersion = 22

/** In UTF-16 units. A longer text gets no signature: it would match nearly every query, and be slow to compute. */
export const signedLengthMax = 256 * 1024

/** In UTF-16 units. A text of this length may take seconds to parse, so lists of links and tasks answer without it meanwhile. */
export const slowLengthMin = 1024 * 1024

export interface TextFacts extends TextInfo, TextNames {
  /** The source of the properties with its two fences, for `frontMatterOf`; "" if there is none. */
  readonly frontMatter: string
  /** Those of `links` that are embedded. */
  readonly embeds: readonly string[]
  /** The names of notes in its view specs and queries, packed like `links`. They are no backlinks. */
  readonly viewLinks: readonly string[]
  /** How many more bytes the text has in UTF-8 than units in UTF-16. */
  readonly extraBytes: number
  /** The open tasks. */
  readonly tasks: readonly TextTask[]
  /** Also those that are done. Null: the text is too long to have them listed in advance. */
  readonly allTasks: readonly QueriedTask[] | null
  readonly fields: readonly InlineField[]
}

interface SignedText {
  /** The signature of the source and of the plain text, joined by line ends. */
  readonly words: string
  /** Those of them that are in a heading or often repeated, joined in the same way. */
  readonly prominentWords: string
  /** What `TextMemo` needs to get the plain text without a parse. */
  readonly markup: string
  /** `is:open-task` finds it. */
  readonly hasOpenTask: boolean
}

export interface DerivedText {
  readonly facts: TextFacts
  /** Null: the text is longer than `signedLengthMax`. */
  readonly signed: SignedText | null
}

export interface ParsedText extends DerivedText {
  /** For the note's `EvictedText`. The cache does not keep them. */
  readonly fileLinks: readonly string[]
}

/** The result keeps no part of the text in memory. */
export function deriveText(text: string): ParsedText {
  const parse = parseOnce()
  const links = allLinksOf(text, parse)
  const info = textInfoOf(text, parse, links)
  const fileLinks = fileLinksIn(text, links)
  const searched = withoutDrawingData(text)
  const parseSearched = searched === text ? parse : parseOnce()
  const isSigned = searched.length <= signedLengthMax
  const fields = inlineFieldsOf(searched, parseSearched, noteFieldsMax + 1)
  const facts: TextFacts = {
    ...info,
    cut: fields.length > noteFieldsMax ? [...info.cut, 'fields'] : info.cut,
    ...deepCopy({
      ...textNamesOf(text),
      frontMatter: text.slice(0, frontMatterOf(text)?.end ?? 0),
      embeds: packLinks(links, ({ isEmbed }) => isEmbed),
      viewLinks: info.hasBase ? packLinks(viewLinksIn(text, null, parse)) : [],
      extraBytes: utf8Length(text) - text.length,
      tasks: info.hasOpenTasks ? openTasksOf(text, parse) : [],
      allTasks: isSigned ? allTasksOf(text, parse) : null,
      fields: fields.slice(0, noteFieldsMax),
    }),
  }
  if (!isSigned) return { facts, signed: null, fileLinks }
  const memo = new TextMemo()
  const plain = memo.plainText(searched, parseSearched)
  const signed = {
    words: signatureOf(plain === searched ? [searched] : [searched, plain]).join('\n'),
    prominentWords: prominentWordsOf(searched, plain).join('\n'),
    markup: memo.markup(searched),
    hasOpenTask: info.hasOpenTasks && memo.hasOpenTask(searched, parseSearched),
  }
  return { facts, signed, fileLinks }
}
