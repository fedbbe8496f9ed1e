import { useState } from 'react'
import { errorText, fieldText, readField } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { MirrorStatus } from '../../../src-shared/ipc/backups.ts'
import type { EncodingOffer } from '../../../src-shared/ipc/imports.ts'
import { unlessLost, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { Button, classes } from '../../ui/button.tsx'
import { Form } from '../../ui/form.tsx'
import { EncodingChoice } from '../../workspace/encoding-choice.tsx'
import { Explained } from '../../workspace/manual-link.tsx'
import '../../ui/record-list.css'
import { DeletedFiles } from './deleted-files.tsx'
import { FolderField } from './folder-field.tsx'
import { useMirrorStart } from './mirror-question.tsx'
import './backup.css'

export function MirrorPage() {
  const status = useStatus()
  return status ? <MirrorSettings status={status.mirror ?? null} /> : <p>{t('Loading…')}</p>
}

function MirrorSettings({ status }: { readonly status: MirrorStatus | null }) {
  const bridge = useBridge()
  const [folder, setFolder] = useState(status?.folder ?? '')
  const [rejection, setRejection] = useState<string | null>(null)
  const { start: startAt, question } = useMirrorStart(setRejection)
  const path = folder.trim()
  const isOn = status !== null && (path === status.folder || path === '')
  const choose = (request: {
    folder: string | null
    confirm?: boolean
    encoding?: string
  }): void => {
    bridge
      .call('mirror/choose', request)
      .then((chosen) => setRejection(chosen.ok ? null : errorText(chosen.error)), unlessLost)
  }
  const start = (): void => startAt(path)
  return (
    <div className="backups">
      <p className={classes('backup-summary', Boolean(status?.error) && 'attention')} role="status">
        {summaryOf(status)}
      </p>
      <p className="mirror-pause" role="status">
        <Explained text={status && readField(status, 'error')} />
      </p>
      <p className="mirror-pause attention" role="status">
        {status && fieldText(status, 'warning')}
      </p>
      {status?.unconfirmed === undefined ? null : (
        <div className="backup-actions">
          <Button variant="main" onClick={() => choose({ folder: status.folder, confirm: true })}>
            {t('Import the changes')}
          </Button>
        </div>
      )}
      <p className={classes(Boolean(status?.error ?? status?.warning) && 'backup-section')}>
        {t(
          'Quire keeps a copy of your notes in this folder as Markdown files, for use with other apps or Git. Files that you add or edit there are imported. Deleting a file doesn’t delete its note.',
        )}
      </p>
      <Form onSubmit={() => !isOn && path !== '' && start()}>
        <FolderField label={t('Mirror folder')} value={folder} onChange={setFolder} />
      </Form>
      <div className="backup-actions">
        <Button
          variant={isOn ? 'plain' : 'main'}
          blocked={isOn || path !== '' ? null : t('Choose a folder first.')}
          onClick={isOn ? () => choose({ folder: null }) : start}
        >
          {isOn ? t('Stop mirroring') : t('Start mirroring')}
        </Button>
      </div>
      <p className="backup-message attention" role="status">
        {rejection}
      </p>
      {question}
      {status?.deleted && <DeletedFiles files={status.deleted} onError={setRejection} />}
      {status?.encoding === undefined ? null : (
        <FolderEncoding
          offer={status.encoding}
          onChoose={(encoding) => choose({ folder: status.folder, encoding })}
        />
      )}
      {status === null || status.skipped.length === 0 ? null : (
        <ul className="record-list" aria-label={t('Skipped files')}>
          {status.skipped.map((file) => (
            <li key={file.path}>
              <div>
                <bdi>{file.path}</bdi>
                <small>{t('Skipped: {reason}', { reason: fieldText(file, 'reason') })}</small>
              </div>
            </li>
          ))}
        </ul>
      )}
    </div>
  )
}

interface FolderEncodingProps {
  readonly offer: EncodingOffer
  onChoose(encoding: string): void
}

/** Selecting only shows the samples, because the files are converted as soon as the choice is made. */
function FolderEncoding({ offer: { used, choices }, onChoose }: FolderEncodingProps) {
  const [selected, setSelected] = useState<string | null>(null)
  const value = choices.find(({ name }) => name === selected)?.name ?? used
  return (
    <>
      <EncodingChoice
        label={t('Encoding of the files that aren’t UTF-8')}
        choices={choices}
        value={value}
        onChange={setSelected}
      />
      <div className="backup-actions">
        {value === used ? null : (
          <Button variant="main" onClick={() => onChoose(value)}>
            {t('Convert the files to UTF-8')}
          </Button>
        )}
        {used === '' ? null : (
          <Button
            onClick={() => {
              setSelected(null)
              onChoose('utf-8')
            }}
          >
            {t('Ask again next time')}
          </Button>
        )}
      </div>
    </>
  )
}

function summaryOf(status: MirrorStatus | null): string {
  if (status === null) return t('Mirroring is off')
  if (status.error !== null) return t('The mirror is paused')
  if (!status.isUpToDate && status.skipped.length > 0) return t('The mirror skipped some files')
  return status.isUpToDate ? t('The mirror is up to date') : t('Updating the mirror…')
}
