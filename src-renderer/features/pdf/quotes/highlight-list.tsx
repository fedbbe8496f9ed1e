import { t } from '../../../../src-shared/i18n/translate.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { displayTitle } from '../../../workspace/open-button.tsx'
import type { Highlight } from './highlights.ts'

interface HighlightListProps {
  readonly highlights: readonly Highlight[]
  onReveal(highlight: Highlight): void
  onOpen(highlight: Highlight): void
}

export function HighlightList({ highlights, onReveal, onOpen }: HighlightListProps) {
  return (
    <nav className="pdf-highlight-list" aria-label={t('Highlights')}>
      <ul>
        {highlights.map((highlight) => {
          const { note, offset, page, words, color } = highlight
          const title = displayTitle(note.title)
          return (
            <li key={`${note.id} ${offset}`} style={{ borderColor: color }}>
              <button type="button" className="open-button" onClick={() => onReveal(highlight)}>
                <b>{t('Page {page}', { page })}</b>
                <span dir="auto">{escapeBidi(words)}</span>
              </button>
              <button
                type="button"
                className="open-button pdf-highlight-note"
                dir="auto"
                title={t('Open {name}', { name: title })}
                onClick={() => onOpen(highlight)}
              >
                {title}
              </button>
            </li>
          )
        })}
      </ul>
    </nav>
  )
}
