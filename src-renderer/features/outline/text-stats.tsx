import { TableOfContents } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { showsOutline } from '../../editor/view-settings.ts'
import { IconButton } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import { usePane } from '../../workspace/workspace.ts'
import { WordCount } from './word-count.tsx'

/** The word count and the outline's button, under the editor. */
export function TextStats() {
  const { editor } = usePane()
  const view = useStore(editor)
  const isVisible = useStore(showsOutline)
  return (
    <>
      {view === null ? null : <WordCount view={view} />}
      <IconButton
        label={t('Outline')}
        className="outline-toggle"
        pressed={isVisible}
        onClick={() => showsOutline.set(!isVisible)}
      >
        <TableOfContents size={15} aria-hidden />
      </IconButton>
    </>
  )
}
