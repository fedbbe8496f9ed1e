import { t } from '../../../src-shared/i18n/translate.ts'
import { attempt, useBridge, type WindowBridge } from '../../bridge/bridge.ts'
import { useCommands } from '../../commands/commands.ts'
import type { NoteSession } from '../../session/session.ts'
import { replacingText } from '../../session/text-change.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { readable } from './scene-sync.ts'

interface UnreadableProps {
  readonly session: NoteSession
  readonly isWritable: boolean
}

/** How many earlier versions are tried. */
const versionsMax = 500

/** Stands in for the editor, so that nothing is saved over a damaged scene. */
export function Unreadable({ session, isWritable }: UnreadableProps) {
  const bridge = useBridge()
  const notices = useNotices()
  const { run } = useCommands()
  const restore = async (): Promise<void> => {
    const { doc } = session.state
    const text = await lastReadable(bridge, session.id ?? '')
    if (text === null) notices.notify(t('No readable version was found in the history.'))
    else if (session.state.doc === doc) session.change((state) => replacingText(state, text))
  }
  return (
    <div className="no-note drawing-problem" role="status">
      <p>{t('This drawing’s data is damaged.')}</p>
      {isWritable ? (
        <Button variant="main" onClick={() => void restore()}>
          {t('Restore the last readable version')}
        </Button>
      ) : null}
      <Button onClick={() => run('view.source')}>{t('Show Markdown')}</Button>
    </div>
  )
}

async function lastReadable(bridge: WindowBridge, id: string): Promise<string | null> {
  const listed = await attempt(bridge.call('notes/history', { id, cursor: null, pending: true }))
  const newest = listed.ok ? (listed.value.versions[0]?.rev ?? 0) : 0
  for (let rev = newest; rev > Math.max(0, newest - versionsMax); rev--) {
    const version = await attempt(bridge.call('notes/version', { id, rev, pending: true }))
    if (!version.ok) break
    if (readable(version.value.text) !== null) return version.value.text
  }
  return null
}
