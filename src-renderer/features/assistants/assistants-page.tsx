import { Check, Copy, TriangleAlert } from 'lucide-react'
import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { McpLaunch } from '../../../src-shared/ipc/assistants.ts'
import { copyText } from '../../bridge/clipboard.ts'
import { useCall } from '../../bridge/use-call.ts'
import { Button } from '../../ui/button.tsx'
import { Toggle } from '../../ui/setting-controls.tsx'
import { type Access, type ClientId, clientLines, clients } from './client-lines.ts'
import { NotebookLimit } from './notebook-limit.tsx'
import './assistants.css'

/** Composes the lines for a client. Nothing is stored: what an assistant may do stands in its client's configuration. */
export function AssistantsPage() {
  const { data: launch, error } = useCall('assistants/launch', null)
  const [mayWrite, setMayWrite] = useState(false)
  const [notebooks, setNotebooks] = useState<readonly string[]>([])
  return (
    <div className="assistants">
      <p>
        {t(
          'Let an assistant on this computer, such as Claude Desktop, search and read your notes over MCP. Quire itself sends nothing anywhere.',
        )}
      </p>
      <p className="assistants-warning">
        <TriangleAlert size={16} aria-hidden />
        {t(
          'What an assistant reads goes to its provider. A note can hold instructions that mislead it. These limits bind Quire’s tools, not other programs that run as you.',
        )}
      </p>
      <div>
        <Toggle
          label={t('Allow changes')}
          hint={t('You can review and undo them in Activity.')}
          isOn={mayWrite}
          onChange={setMayWrite}
        />
        <NotebookLimit chosen={notebooks} onChange={setNotebooks} />
      </div>
      {launch === null ? (
        <p>{error ?? t('Loading…')}</p>
      ) : (
        <Lines launch={launch} access={{ mayWrite, notebooks }} />
      )}
    </div>
  )
}

function Lines({ launch, access }: { readonly launch: McpLaunch; readonly access: Access }) {
  const [client, setClient] = useState<ClientId>('claude-desktop')
  const [lastCopy, setLastCopy] = useState<{ lines: string; isDone: boolean } | null>(null)
  const lines = clientLines(launch, access, client)
  const copied = lastCopy?.lines === lines ? lastCopy : null
  const copy = (): void => {
    copyText(lines).then(
      () => setLastCopy({ lines, isDone: true }),
      () => setLastCopy({ lines, isDone: false }),
    )
  }
  return (
    <div className="assistants-setup">
      {launch.program === null ? (
        <p>
          <strong>
            {t(
              'On this system, first install the quire command from the npm package. Then open this page again.',
            )}
          </strong>
        </p>
      ) : null}
      <div className="assistants-tools">
        <label>
          {t('Assistant')}
          <select value={client} onChange={(event) => setClient(event.target.value as ClientId)}>
            {Object.entries(clients).map(([id, { name }]) => (
              <option key={id} value={id} translate={typeof name === 'string' ? 'no' : undefined}>
                {typeof name === 'string' ? name : name()}
              </option>
            ))}
          </select>
        </label>
        <span role="status">{copied && (copied.isDone ? t('Copied') : t('Couldn’t copy'))}</span>
        <Button variant="main" onClick={copy}>
          {copied?.isDone ? <Check size={15} aria-hidden /> : <Copy size={15} aria-hidden />}
          {t('Copy')}
        </Button>
      </div>
      <p>
        {clients[client].hint(launch.platform)}{' '}
        {launch.collectionName
          ? t('It reaches only the collection “{name}”.', { name: launch.collectionName })
          : null}
      </p>
      <pre translate="no" dir="ltr">
        {lines}
      </pre>
      <p>
        {t('Then restart the assistant. The choices above take effect only through these lines.')}
      </p>
    </div>
  )
}
