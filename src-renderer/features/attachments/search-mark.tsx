import { SearchX } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Searchability, UnreadReason } from '../../../src-shared/ipc/files.ts'

const reasons: Readonly<Record<UnreadReason, () => string>> = {
  damaged: () => t('The PDF is damaged'),
  encrypted: () => t('It needs a password'),
  scanned: () => t('It’s a scan without text'),
  'too-large': () => t('It’s too large to read'),
  'too-slow': () => t('It takes too long to read'),
  failed: () => t('Quire couldn’t read it'),
}

/** On a PDF's tile: that a search misses its words, and why. */
export function SearchMark({ search }: { readonly search: Searchability | undefined }) {
  if (search === undefined || !('reason' in search)) return null
  return (
    <div className="file-search-mark">
      <b>
        <SearchX size={12} aria-hidden />
        {search.state === 'partial' ? t('Partly searchable') : t('Not searchable')}
      </b>{' '}
      {reasons[search.reason]()}
    </div>
  )
}
