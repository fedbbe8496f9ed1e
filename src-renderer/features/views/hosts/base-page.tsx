import { useRef } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { Contained } from '../../../ui/contained.tsx'
import type { FileViewProps } from '../../../workspace/file-viewer.ts'
import { useWorkspace } from '../../../workspace/workspace.ts'
import { FileView } from './file-view.tsx'

/** A `.base` file in a tab. */
export function BasePage({ file: { path }, page, before, after }: FileViewProps) {
  const workspace = useWorkspace()
  const { view = '' } = page
  /** The base is drawn anew when a link opens another view, but not when the tab records the user's choice. */
  const opened = useRef({ count: 0, first: view, recorded: view })
  if (view !== opened.current.recorded)
    opened.current = { count: opened.current.count + 1, first: view, recorded: view }
  const record = (name: string): void => {
    opened.current.recorded = name
    workspace.replacePage(page, { ...page, view: name })
  }
  return (
    <>
      <header className="pane-bar page-bar">
        {before}
        {after}
      </header>
      <div className="base-page" tabIndex={-1} data-page-focus>
        <Contained fallback={<p className="base-notice">{t('This view couldn’t be shown.')}</p>}>
          <FileView
            key={opened.current.count}
            path={path}
            firstView={opened.current.first}
            subject={{ file: path }}
            isEmbedded={false}
            onChosen={record}
          />
        </Contained>
      </div>
    </>
  )
}
