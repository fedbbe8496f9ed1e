import { useCallback } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { highlightMatches } from '../../notes/highlighted.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import { type Hit, type Section, searchManual, sectionsOf } from './manual-search.ts'
import type { ManualPage } from './pages.ts'

interface SearchDialogProps extends DialogProps {
  readonly pages: readonly ManualPage[]
  readonly onChoose: (hit: Hit) => void
}

let sections: readonly Section[] | undefined
/** If its hit was not the answer, the next one is a key away. */
let lastQuery = ''

/** Lists the pages, and once the user types, the sections that match. */
export function SearchDialog({ pages, onChoose, onClose }: SearchDialogProps) {
  const choices = useCallback(
    (typed: string): readonly PickerItem[] => {
      sections ??= pages.flatMap(sectionsOf)
      const hits =
        typed.trim() === ''
          ? sections
              .filter(({ heading }) => heading === 0)
              .map((section) => ({ section, excerpt: section.text, patterns: [], isTopic: true }))
          : searchManual(sections, typed)
      return hits.map((hit) => ({
        key: `${hit.section.page.file} ${hit.section.heading}`,
        label: <HitLabel {...hit} />,
        run: () => {
          lastQuery = typed
          onChoose(hit)
        },
      }))
    },
    [pages, onChoose],
  )
  return (
    <Picker
      title={t('Search the manual')}
      placeholder={t('Search the manual')}
      initial={lastQuery}
      choices={choices}
      nothing={(typed) =>
        t('No results for “{query}”. The manual is in English.', { query: typed.trim() })
      }
      onClose={onClose}
    />
  )
}

function HitLabel({ section: { title, page, heading }, excerpt, patterns }: Hit) {
  return (
    <span className="manual-hit" lang="en">
      <span>
        {highlightMatches(title, patterns)}
        {heading === 0 ? null : <small> · {page.title}</small>}
      </span>{' '}
      <small>{highlightMatches(excerpt, patterns)}</small>
    </span>
  )
}
