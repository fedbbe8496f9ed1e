/** Shows one side of a conflict in the review dialog, with the words that differ highlighted. */

import { t } from '../../../src-shared/i18n/translate.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import { differingWords, newWordsOfMerge, type TextPart } from './differing-words.ts'

/** In UTF-16 units. A side can be megabytes on one line, which would hold up the window. */
const visibleLengthMax = 8_192

function truncate(label: string): string {
  if (label.length <= visibleLengthMax) return label
  return `${label.slice(0, visibleLengthMax - Number(isInsidePair(label, visibleLengthMax)))}…`
}

interface HighlightedVersions {
  readonly original: readonly TextPart[] | null
  readonly versions: readonly (readonly TextPart[])[]
  readonly current: readonly TextPart[]
}

/** Each version is compared with the original, or with the other versions if there is none. */
export function highlightVersions(
  originalText: string | undefined,
  texts: readonly string[],
  now: string,
): HighlightedVersions {
  const versions = texts.map(truncate)
  const original = originalText === undefined ? null : truncate(originalText)
  return {
    original: original === null ? null : differingWords(original, versions),
    versions: versions.map((text, at) =>
      differingWords(text, original === null ? versions.toSpliced(at, 1) : [original]),
    ),
    current: newWordsOfMerge(truncate(now), original ?? versions.at(-1) ?? '', versions),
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
