import { ChevronDown, ChevronUp, X } from 'lucide-react'
import { type KeyboardEvent, useEffect, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { IconButton } from '../../ui/button.tsx'
import { formatShortcut } from '../../ui/keys.ts'
import { useSelected } from '../../ui/store.ts'
import type { Query, Reader, ReaderState } from './reader.ts'

export interface Search {
  /** What the field shows. */
  readonly text: string
  readonly query: Query
  /** The field takes the focus whenever this grows. */
  readonly focusRequests: number
}

interface FindBarProps {
  readonly reader: Reader
  readonly search: Search
  onChange(search: Search): void
  onClose(): void
}

export function FindBar({ reader, search, onChange, onClose }: FindBarProps) {
  const { text, query, focusRequests } = search
  const matches = useSelected(reader, (state) => state.matches)
  const lacksText = useSelected(reader, (state) => state.lacksText)
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => reader.find(query), [reader, query])
  useEffect(() => reader.endFind, [reader])
  useEffect(() => {
    if (focusRequests === 0) return
    field.current?.focus()
    field.current?.select()
  }, [focusRequests])
  const keys = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return
    event.preventDefault()
    reader.find(query, event.shiftKey ? -1 : 1)
  }
  return (
    <div className="find">
      <div className="find-line">
        <input
          ref={field}
          className="find-field"
          aria-label={t('Find in this PDF')}
          placeholder={t('Find')}
          value={text}
          spellCheck={false}
          onChange={({ target }) =>
            onChange({ ...search, text: target.value, query: target.value })
          }
          onKeyDown={keys}
        />
        <span className="find-count" role="status">
          {text.trim() === '' ? '' : countLabel(matches, lacksText)}
        </span>
        <IconButton
          label={t('Previous match')}
          keys={formatShortcut('Shift+Enter')}
          onClick={() => reader.find(query, -1)}
        >
          <ChevronUp size={17} aria-hidden />
        </IconButton>
        <IconButton
          label={t('Next match')}
          keys={formatShortcut('Enter')}
          onClick={() => reader.find(query, 1)}
        >
          <ChevronDown size={17} aria-hidden />
        </IconButton>
        <IconButton label={t('Close')} keys={formatShortcut('Escape')} onClick={onClose}>
          <X size={17} aria-hidden />
        </IconButton>
      </div>
    </div>
  )
}

function countLabel(matches: ReaderState['matches'], lacksText: boolean): string {
  if (lacksText) return t('This PDF has no text')
  if (matches === null) return t('Searching…')
  return matches.total === 0 ? t('No matches') : t('{current} of {total}', matches)
}
