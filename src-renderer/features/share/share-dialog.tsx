/** The Share dialog: the choices, the preview, what is left out, and the saved file. This module loads when it is first asked for. */

import { type ComponentType, useCallback, useMemo, useState } from 'react'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { SavedPlace } from '../../../src-shared/ipc/desktop.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, DoneActions, first } from '../../ui/dialog.tsx'
import { ProgressBar } from '../../ui/progress-bar.tsx'
import { useStore } from '../../ui/store.ts'
import type { Services } from '../../workspace/services.ts'
import { type FormatName, formats, type Save } from './formats.ts'
import type { ChosenNote } from './note-page.ts'
import { type Printers, type SharePorts, sharePorts } from './ports.ts'
import { type AddRemark, type Remark, remarkOf } from './remarks.ts'
import { Choices, choices } from './share-choices.tsx'
import { Attachments, Chapters, Remarks } from './share-lists.tsx'
import { Preview } from './share-preview.tsx'
import { type Job, sharedNotes } from './shared-notes.ts'
import { type Run, useWork } from './use-work.ts'
import './page.css'
import './page-views.css'
import './share-dialog.css'

export interface ShareInput {
  readonly notes: readonly ChosenNote[]
  /** For several notes. */
  readonly title: string
  /** Null: the one that was used last. */
  readonly format: FormatName | null
}

interface Props extends DialogProps {
  readonly input: ShareInput
  readonly services: Pick<Services, 'bridge' | 'notices'>
  readonly ports: SharePorts
}

export function shareDialog(
  input: ShareInput,
  services: Pick<Services, 'bridge' | 'notices' | 'workspace'>,
  printers: Printers,
): ComponentType<DialogProps> {
  const ports = sharePorts(services, printers)
  return (props) => <ShareDialog {...props} input={input} services={services} ports={ports} />
}

function ShareDialog({ input, services, ports, onClose }: Props) {
  const [name, setName] = useState(input.format ?? choices.format.get)
  const [notes, setNotes] = useState(input.notes)
  const [title, setTitle] = useState(input.title)
  const [checkedPaths, setCheckedPaths] = useState<ReadonlySet<string>>(new Set())
  const paper = useStore(choices.paper)
  const hasContents = useStore(choices.contents)
  const hasProperties = useStore(choices.properties)
  const format = formats[name]
  const { layout } = format

  const gathering = useWork(
    useCallback(
      (job: Job) => {
        const request = {
          notes,
          title: title.trim() || t('Notes'),
          layout,
          hasContents,
          hasProperties,
        }
        return sharedNotes(request, ports, job)
      },
      [notes, title, layout, hasContents, hasProperties, ports],
    ),
  )
  const shared = gathering.kind === 'done' ? gathering.result : null
  const checked = useMemo(
    () => new Set(shared?.attachments.filter(({ path }) => checkedPaths.has(path))),
    [shared, checkedPaths],
  )
  const pages = useMemo(() => shared && format.preview(shared, checked), [format, shared, checked])
  const prepare = useCallback(
    async (job: Job) => {
      const remarks: Remark[] = []
      const remark: AddRemark = (kind, subject) => void remarks.push(remarkOf(kind, subject))
      const save = shared && (await format.prepare({ shared, paper, checked, remark, job }))
      return { save, remarks }
    },
    [format, shared, paper, checked],
  )
  const preparing = useWork(shared && prepare)
  const prepared = preparing.kind === 'done' ? preparing.result : null

  const [saving, setSaving] = useState<Run<void> | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  const [savedName, setSavedName] = useState<string | null>(null)
  const written = useWork(saving)
  const saveBy =
    (save: Save) =>
    async (job: Job): Promise<void> => {
      const saved = await save(services, job).catch((error) => {
        job.signal.throwIfAborted()
        return { kind: 'failed', message: errorMessage(error) } as const
      })
      if (saved === null) return onClose()
      setSaving(null)
      if (saved.kind === 'failed') setProblem(errorText(saved))
      else if (saved.kind === 'saved') setSavedName(saved.name)
      else if (saved.kind === 'begun') {
        onClose()
        services.notices.notify(t('Saved as {name}.', { name: saved.name }))
      }
    }
  const startSaving = (): void => {
    if (!prepared?.save) return
    if (name !== 'print') choices.format.set(name)
    const run = saveBy(prepared.save)
    setProblem(null)
    setSaving(() => run)
  }

  if (savedName !== null) return <Saved name={savedName} services={services} onClose={onClose} />
  // Behind a modal dialog the sheet would be inert, and a PDF would get no outline and no tags.
  if (saving !== null && format.isOnPaper) return null
  const work = saving !== null ? written : shared === null ? gathering : preparing
  const failure =
    work.kind === 'failed'
      ? t('Couldn’t make the file: {reason}', { reason: work.message })
      : problem
  const actionText = name === 'print' ? t('Print') : t('Save')
  const busyText = saving === null ? t('Preparing the preview…') : t('Saving…')
  return (
    <Dialog title={t('Share')} placement="wide" onClose={onClose}>
      <div className="share">
        <fieldset className="share-side" disabled={saving !== null}>
          <Choices format={name} onFormat={setName} />
          {input.notes.length > 1 && (
            <Chapters title={title} onTitle={setTitle} notes={notes} onNotes={setNotes} />
          )}
          <Attachments
            attachments={shared?.attachments ?? []}
            checked={layout === 'pages' ? checkedPaths : null}
            onChange={setCheckedPaths}
          />
        </fieldset>
        <div className="share-result">
          <Remarks remarks={[...(shared?.remarks ?? []), ...(prepared?.remarks ?? [])]} />
          {layout === 'pages' && (
            <p className="share-hint">{t('Click a link in the preview to see that page.')}</p>
          )}
          <Preview pages={pages} />
        </div>
      </div>
      <DialogActions>
        <div className="share-state">
          {failure !== null && <p role="alert">{failure}</p>}
          {work.kind === 'running' && <ProgressBar label={busyText} value={work.share} />}
        </div>
        <Button onClick={onClose}>{t('Cancel')}</Button>
        <Button
          {...first}
          variant="main"
          blocked={work.kind === 'running' ? busyText : null}
          onClick={work.kind === 'failed' ? work.retry : startSaving}
        >
          {work.kind === 'failed' ? t('Try again') : actionText}
        </Button>
      </DialogActions>
    </Dialog>
  )
}

function Saved({
  name,
  services,
  onClose,
}: Pick<Props, 'services' | 'onClose'> & { readonly name: string }) {
  const { bridge, notices } = services
  const show = async (where: SavedPlace): Promise<void> => {
    onClose()
    const problem = await bridge.showSaved?.(where)
    if (problem) notices.notify(problem)
  }
  return (
    <Dialog title={t('Share')} onClose={onClose}>
      <div className="dialog-body">
        <p role="status">{t('Saved as {name}.', { name: escapeBidi(name) })}</p>
      </div>
      <DoneActions {...first} onClick={onClose}>
        <Button onClick={() => void show('folder')}>{t('Show in folder')}</Button>
        <Button onClick={() => void show('program')}>{t('Open')}</Button>
      </DoneActions>
    </Dialog>
  )
}
