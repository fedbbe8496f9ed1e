import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { IconButton } from '../../ui/button.tsx'

/** An entry of a PDF's table of contents. It leads to a place, to an address, or nowhere. */
export interface OutlineEntry {
  readonly title: string
  readonly dest: string | unknown[] | null
  readonly url: string | null
  readonly items: readonly OutlineEntry[]
}

interface OutlineProps {
  readonly entries: readonly OutlineEntry[]
  onChoose(entry: OutlineEntry): void
}

export function Outline({ entries, onChoose }: OutlineProps) {
  return (
    <ul>
      {entries.map((entry, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: an outline never changes.
        <Branch key={at} entry={entry} isOnly={entries.length === 1} onChoose={onChoose} />
      ))}
    </ul>
  )
}

interface BranchProps extends Pick<OutlineProps, 'onChoose'> {
  readonly entry: OutlineEntry
  /** An entry without siblings is the document's title, and starts unfolded. */
  readonly isOnly: boolean
}

function Branch({ entry, isOnly, onChoose }: BranchProps) {
  const [isUnfolded, setUnfolded] = useState(isOnly)
  const title = escapeBidi(entry.title.trim()) || t('Untitled')
  return (
    <li>
      <div className="pdf-outline-row">
        {entry.items.length === 0 ? null : (
          <IconButton
            label={t('Sections of {title}', { title })}
            aria-expanded={isUnfolded}
            onClick={() => setUnfolded(!isUnfolded)}
          >
            <ChevronRight size={14} aria-hidden />
          </IconButton>
        )}
        <button type="button" className="open-button" dir="auto" onClick={() => onChoose(entry)}>
          {title}
        </button>
      </div>
      {isUnfolded && entry.items.length > 0 ? (
        <Outline entries={entry.items} onChoose={onChoose} />
      ) : null}
    </li>
  )
}
