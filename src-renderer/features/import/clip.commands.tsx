import { useEffect, useState } from 'react'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { typedPageAddress } from '../../../src-shared/ipc/clips.ts'
import { errorMessage, useBridge } from '../../bridge/bridge.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { ConfirmActions, Dialog, type DialogProps, first } from '../../ui/dialog.tsx'
import { Form } from '../../ui/form.tsx'
import type { Services } from '../../workspace/services.ts'
import '../../notes/name-dialog.css'
import './clip.css'

export function commands(services: Services): CommandTable {
  return {
    'note.clip': () =>
      services.dialogs.open(({ onClose }) => (
        <ClipDialog onClose={onClose} clip={(url) => clipAndOpen(services, url, onClose)} />
      )),
  }
}

/** Resolves to the error message, or to null. */
async function clipAndOpen(
  { bridge, browse, layout, router, notices }: Services,
  url: string,
  closeDialog: () => void,
): Promise<string | null> {
  const { filter } = browse.get()
  const notebook = filter.kind === 'notebook' ? filter.notebook : null
  const clipped = await bridge.call('clips/create', { url, notebook })
  if (!clipped.ok) return errorText(clipped.error)
  const { id, skipped, hasBadBytes } = clipped.value
  closeDialog()
  if (notebook === null) browse.show({ kind: 'all' })
  browse.search('')
  layout.showNotes('main')
  router.open(id, 'text')
  if (hasBadBytes)
    notices.notify(
      t('Clipped the page, but some of its characters were damaged. They show as “�”.'),
    )
  if (skipped > 0)
    notices.notify(
      t(
        'Clipped the page, but {count, plural, one {# image} other {# images}} couldn’t be saved.',
        { count: skipped },
      ),
    )
  return null
}

interface ClipProps extends DialogProps {
  readonly clip: (url: string) => Promise<string | null>
}

function ClipDialog({ clip, onClose }: ClipProps) {
  const bridge = useBridge()
  const [typed, setTyped] = useState('')
  const [isClipping, setClipping] = useState(false)
  const [problem, setProblem] = useState<string | null>(null)
  // Closing the dialog cancels the clip. A lost connection has done so already.
  useEffect(() => () => void bridge.call('clips/cancel', null).catch(() => undefined), [bridge])
  const submit = async (): Promise<void> => {
    const url = typedPageAddress(typed)
    if (url === null) return setProblem(t('Enter the address of a web page.'))
    setProblem(null)
    setClipping(true)
    const error = await clip(url).catch(errorMessage)
    setClipping(false)
    setProblem(error)
  }
  return (
    <Dialog title={t('Clip a web page')} onClose={onClose}>
      <Form onSubmit={() => !isClipping && submit()}>
        <div className="dialog-body">
          <label className="name-field">
            {t('Web address')}
            <input
              value={typed}
              inputMode="url"
              placeholder="https://"
              spellCheck={false}
              readOnly={isClipping}
              {...first}
              onChange={(event) => setTyped(event.target.value)}
            />
          </label>
          {problem === null ? (
            <p key="status" className="clip-state" role="status">
              {isClipping
                ? t('Downloading the page and its images…')
                : t('Quire downloads the page and saves its article as a note, with its images.')}
            </p>
          ) : (
            <p key="problem" className="clip-state" role="alert">
              {problem}
            </p>
          )}
        </div>
        <ConfirmActions
          label={isClipping ? t('Clipping…') : t('Clip')}
          blocked={isClipping ? t('Clipping…') : null}
          onCancel={onClose}
        />
      </Form>
    </Dialog>
  )
}
