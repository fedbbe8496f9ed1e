import { t } from '../../../../src-shared/i18n/translate.ts'
import type { FileViewProps } from '../../../workspace/file-viewer.ts'
import { Contained } from './contained.tsx'
import { FileView } from './file-view.tsx'

/** A `.base` file in a tab. */
export function BasePage({ file: { path }, page: { view = '' }, before, after }: FileViewProps) {
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        {after}
      </header>
      <div className="base-page" tabIndex={-1} data-page-focus>
        <Contained fallback={<p className="base-notice">{t('This view couldn’t be shown.')}</p>}>
          <FileView
            key={view}
            path={path}
            firstView={view}
            subject={{ file: path }}
            isEmbedded={false}
            memoryKey={`${path}#${view}`}
          />
        </Contained>
      </div>
    </>
  )
}
