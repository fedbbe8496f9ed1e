import type { ReactNode } from 'react'
import { msg, t } from '../../../src-shared/i18n/translate.ts'
import type { ImportFormat, ImportReport, ImportUndone } from '../../../src-shared/ipc/imports.ts'
import { useStatus } from '../../bridge/status.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { Dialog, DialogActions, DoneActions, first } from '../../ui/dialog.tsx'
import { ProgressBar } from '../../ui/progress-bar.tsx'
import { useStore } from '../../ui/store.ts'
import { Slot } from '../../workspace/feature.tsx'
import { ManualLink } from '../../workspace/manual-link.tsx'
import { Counted, FileList, Warnings } from './import-lists.tsx'
import { PreviewDialog } from './import-preview.tsx'
import {
  type ImportState,
  type Imports,
  isKeptByMirror,
  isUndoable,
  useImports,
} from './imports.ts'
import { reportLists } from './report-lists.ts'
import './import.css'

export function ImportDialog() {
  const imports = useImports()
  const state = useStore(imports)
  switch (state.kind) {
    case 'idle':
      return null
    case 'running':
      return <Progress state={state} />
    case 'asking':
      return (
        <Confirm
          title={t('Import this large archive?')}
          confirmLabel={t('Continue')}
          staysOpen
          onConfirm={() => void imports.reread({ confirmed: true })}
          onClose={imports.cancel}
        >
          <p>{escapeBidi(state.question)}</p>
        </Confirm>
      )
    case 'preview':
      return <PreviewDialog preview={state.preview} />
    case 'done':
      return <Report report={state.report} imports={imports} />
    case 'asking-undo':
      return (
        <Confirm
          title={t('Undo the last import?')}
          confirmLabel={t('Undo import')}
          staysOpen
          onConfirm={() => void imports.undo()}
          onClose={imports.cancel}
        >
          <UndoEffects report={state.report} isRest={state.isRest} />
        </Confirm>
      )
    case 'undone': {
      const { trashed, reverted, kept } = state.undone
      return (
        <Result title={undoneTitle(state.undone)}>
          <Counted
            count={trashed}
            text={msg('{count, plural, one {# note was} other {# notes were}} moved to Trash.')}
          />
          <Counted
            count={reverted}
            text={msg('{count, plural, one {# note was} other {# notes were}} reverted.')}
          />
          {trashed + reverted + kept.length === 0 ? (
            <p>{t('The imported notes were already deleted.')}</p>
          ) : null}
          {isKeptByMirror(state.undone) ? (
            <p>
              {t(
                'An undo would remove or change your own files in the mirror folder. Choose Stop mirroring in Settings → Mirror, and then undo the import again.',
              )}
            </p>
          ) : null}
          <FileList
            lines={kept}
            summary={msg('{count, plural, one {# note was kept} other {# notes were kept}}')}
            isOpen
          />
        </Result>
      )
    }
    case 'failed':
      return (
        <Result title={state.title}>
          <p>
            {escapeBidi(state.message)} <ManualLink section={state.remedy} />
          </p>
        </Result>
      )
  }
}

function undoneTitle({ trashed, reverted, kept }: ImportUndone): string {
  if (kept.length === 0) return t('Import undone')
  return trashed + reverted > 0 ? t('Import partly undone') : t('Import not undone')
}

function UndoEffects({
  report,
  isRest,
}: {
  readonly report: ImportReport
  readonly isRest: boolean
}) {
  const isMirroring = Boolean(useStatus()?.mirror)
  const { created, changed } = report.files
  return (
    <>
      {isMirroring ? (
        <p>
          {t(
            'Notes whose original files are in the mirror folder are kept. To undo their import, first choose Stop mirroring in Settings → Mirror.',
          )}
        </p>
      ) : null}
      {isMirroring || isRest ? (
        <p>
          {t(
            'Of the remaining notes, new ones will be moved to Trash, and updated ones will be reverted.',
          )}
        </p>
      ) : (
        <>
          <Counted
            count={created.length + (report.newDataNotes ?? 0)}
            text={msg(
              '{count, plural, one {# new note} other {# new notes}} will be moved to Trash.',
            )}
          />
          <Counted
            count={changed.length + (report.changedDataNotes ?? 0)}
            text={msg(
              '{count, plural, one {# updated note} other {# updated notes}} will be reverted.',
            )}
          />
        </>
      )}
      <p>{t('Notes that you’ve edited since then are kept.')}</p>
    </>
  )
}

const titles = {
  sending: t('Reading files'),
  reading: t('Reading files'),
  importing: t('Importing'),
  undoing: t('Undoing the import'),
}

function Progress({ state }: { readonly state: Extract<ImportState, { kind: 'running' }> }) {
  const onCancel = useImports().cancel
  const { step, done, total } = state
  const message = {
    sending: t('{share, number, percent}', {
      share: Math.floor((done / Math.max(1, total)) * 100) / 100,
    }),
    reading:
      done === 0
        ? t('Looking for notes…')
        : t('{count, plural, one {# item} other {# items}} found…', { count: done }),
    importing:
      total === 0
        ? t('Starting…')
        : t('{done, number} of {count, plural, one {# item} other {# items}}', {
            done,
            count: total,
          }),
    undoing: t('One moment…'),
  }
  return (
    <Dialog title={titles[step]} onClose={onCancel}>
      <div className="dialog-body">
        <p role="status">{message[step]}</p>
        <ProgressBar label={titles[step]} {...(total > 0 ? { value: done, max: total } : {})} />
      </div>
      <DialogActions>
        {step === 'undoing' ? null : <Button onClick={onCancel}>{t('Cancel')}</Button>}
      </DialogActions>
    </Dialog>
  )
}

/** The lists of a report, in their order. */
const summaries = {
  created: msg('{count, plural, one {# note added} other {# notes added}}'),
  changed: msg('{count, plural, one {# note updated} other {# notes updated}}'),
  unchanged: msg('{count, plural, one {# note already in Quire} other {# notes already in Quire}}'),
  trashed: msg(
    '{count, plural, one {# deleted note added to Trash} other {# deleted notes added to Trash}}',
  ),
  dataFiles: msg('{count, plural, one {# canvas or base} other {# canvases and bases}}'),
  unchangedDataFiles: msg(
    '{count, plural, one {# canvas or base} other {# canvases and bases}} already in Quire',
  ),
  attached: msg('{count, plural, one {# attachment} other {# attachments}}'),
  unchangedAttached: msg(
    '{count, plural, one {# attachment} other {# attachments}} already in Quire',
  ),
  refused: msg(
    '{count, plural, one {# item couldn’t be imported} other {# items couldn’t be imported}}',
  ),
}

function Report({ report, imports }: { readonly report: ImportReport; readonly imports: Imports }) {
  const { refused, warnings = [] } = report
  const lists = { ...reportLists(report), refused }
  const formats: readonly ImportFormat[] = report.isCancelled ? [] : (report.formats ?? [])
  const settings = formats.find((format) => format.settings)?.settings ?? []
  const attachmentFolder = formats[0]?.attachmentFolder
  const folder = report.isCancelled ? null : imports.folder()
  const undo = isUndoable(report) ? (
    <Button onClick={() => void imports.undo()}>{t('Undo import')}</Button>
  ) : null
  return (
    <Result title={report.isCancelled ? t('Import canceled') : t('Import complete')} action={undo}>
      {report.isCancelled ? (
        <p>
          {t('The notes imported so far were kept. Import the same files again to add the rest.')}
        </p>
      ) : null}
      {(Object.keys(summaries) as (keyof typeof summaries)[]).map((kind) => (
        <FileList
          key={kind}
          lines={lists[kind]}
          summary={summaries[kind]}
          isOpen={kind === 'refused'}
        />
      ))}
      <Warnings lines={warnings} />
      {folder === null ? null : (
        <Slot name="folderOffer" folder={folder} isWanted={imports.keepsFolder.get()} />
      )}
      {attachmentFolder === undefined ? null : (
        <Slot name="attachmentFolderOffer" folder={attachmentFolder} />
      )}
      {settings.map((vault) => (
        <Slot key={vault.period} name="vaultOffer" vault={vault} into={imports.destination.get()} />
      ))}
    </Result>
  )
}

interface ResultProps {
  readonly title: string
  readonly action?: ReactNode
  readonly children: ReactNode
}

function Result({ title, action = null, children }: ResultProps) {
  const onClose = useImports().cancel
  return (
    <Dialog title={title} onClose={onClose}>
      <div className="dialog-body" role="status">
        {children}
      </div>
      <DoneActions {...first} onClick={onClose}>
        {action}
      </DoneActions>
    </Dialog>
  )
}
