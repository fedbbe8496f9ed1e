/** Shows one side of a conflict in the review dialog, with the words that differ highlighted. */

import { t } from '../../../src-shared/i18n/translate.ts'
import type { ReviewConflict } from '../../../src-shared/ipc/history.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import { differingWords, newWordsOfMerge, type TextPart } from './differing-words.ts'

/** In UTF-16 units. A side can be megabytes on one line, which would hold up the window. */
const visibleLengthMax = 8_192

function truncate(label: string): string {
  if (label.length <= visibleLengthMax) return label
  return `${label.slice(0, visibleLengthMax - Number(isInsidePair(label, visibleLengthMax)))}…`
}

export interface HighlightedSides {
  readonly original: readonly TextPart[] | null
  readonly mine: readonly TextPart[]
  readonly theirs: readonly TextPart[]
  readonly both: readonly TextPart[]
}

/** Each version is compared with the original, or with the other version if there is none. */
export function highlightSides(
  conflict: Pick<ReviewConflict, 'original' | 'mine' | 'theirs' | 'now'>,
): HighlightedSides {
  const mine = truncate(conflict.mine)
  const theirs = truncate(conflict.theirs)
  const original = conflict.original === undefined ? null : truncate(conflict.original)
  return {
    original: original === null ? null : differingWords(original, [mine, theirs]),
    mine: differingWords(mine, [original ?? theirs]),
    theirs: differingWords(theirs, [original ?? mine]),
    both: newWordsOfMerge(truncate(conflict.now), original ?? theirs, [mine, theirs]),
  }
}

interface SideProps {
  readonly name: string
  readonly parts: readonly TextPart[]
  readonly before?: string
  readonly after?: string
}

/** One version of a conflict, between the unchanged text of its lines. */
export function Side({ name, parts, before = '', after = '' }: SideProps) {
  return (
    <span className="review-side">
      <span className="review-name">{name}</span>
      <span className="review-text" dir="auto">
        {before}
        {before + after === '' && parts.length === 0 ? <i>{t('Empty')}</i> : null}
        <span className="review-passage">
          {parts.map(({ text, isDifferent }, at) =>
            // biome-ignore lint/suspicious/noArrayIndexKey: parts have no other name.
            isDifferent ? <mark key={at}>{text}</mark> : text,
          )}
        </span>
        {after}
      </span>
    </span>
  )
}
