import { t } from '../../../src-shared/i18n/translate.ts'
import { useCommands } from '../../commands/commands.ts'
import { attachmentFilter } from '../../notes/attachment-filter.ts'
import { Button } from '../../ui/button.tsx'
import './file-hits.css'

/** After a search that found nothing: the words may be in a scan or an encrypted PDF. */
export function UnsearchablePdfs({ count }: { readonly count: number }) {
  const { run } = useCommands()
  if (count === 0) return null
  const show = (): void => {
    attachmentFilter.set({ choice: 'unsearchable', query: '' })
    run('files.list')
  }
  return (
    <div className="unsearchable-pdfs">
      <p>
        {t('{count, plural, one {# PDF isn’t} other {# PDFs aren’t}} fully searchable.', { count })}
      </p>
      <Button onClick={show}>{t('Show in Attachments')}</Button>
    </div>
  )
}
