import { useEffect, useRef, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import { invalidLine, readData } from '../../../../src-shared/views/editing/yaml-data.ts'
import { errorMessage, useBridge } from '../../../bridge/bridge.ts'
import { nameOf } from '../../../editor/media/file-store.ts'
import { useFieldDraft } from '../../../session/drafts/field-draft.ts'
import { useNotices } from '../../../ui/announce.ts'
import { Button } from '../../../ui/button.tsx'
import { ConfirmActions, Dialog, type DialogProps, first } from '../../../ui/dialog.tsx'
import type { DataText } from '../../../workspace/data-text/data-text.ts'
import { replaceFile, saveFailure } from '../../../workspace/data-text/use-file-text.ts'

interface SourceDialogProps extends DialogProps {
  readonly path: string
  readonly spec: DataText
  /** Where the cursor starts, counted from 1. */
  readonly line: number
}

function goToLine(field: HTMLTextAreaElement | null, line: number): void {
  if (field === null) return
  const above = field.value.split('\n').slice(0, line - 1)
  const at = above.join('').length + above.length
  field.setSelectionRange(at, at)
  field.focus()
}

/** Edits the YAML of a `.base` file. It stays until the text is saved or given up. */
export function SourceDialog({ path, spec, line, onClose }: SourceDialogProps) {
  const bridge = useBridge()
  const notices = useNotices()
  const name = nameOf({ path })
  const field = useRef<HTMLTextAreaElement>(null)
  /** The file that the text started from. */
  const [start, setStart] = useState<{ readonly text: string; readonly hash: string } | null>(null)
  const source = useFieldDraft({
    target: () => ({ note: null, field: { kind: 'other', label: name } }),
    original: start?.text ?? '',
  })
  const typed = source.text
  const [failure, setFailure] = useState<string | null>(null)
  useEffect(() => {
    const load = async (): Promise<void> => {
      await spec.attached?.flush()
      const file = await bridge.call('files/text', { path })
      if (file.kind === 'text') setStart(file)
      else onClose()
    }
    load().catch((error: unknown) => {
      notices.notify(errorMessage(error))
      onClose()
    })
  }, [bridge, notices, path, spec, onClose])
  useEffect(() => {
    if (start !== null) goToLine(field.current, line)
  }, [start, line])
  if (start === null) return null
  const text = typed ?? start.text
  const isTooLarge = text.length > baseLengthMax
  const isInvalid = !isTooLarge && readData(text) === null
  const faultLine = isInvalid ? invalidLine(text) : null
  const close = (): void => {
    source.discard()
    onClose()
  }
  const save = async (): Promise<void> => {
    // A text area gives its line ends as LF.
    const lines = start.text.includes('\r\n') ? text.replace(/\r?\n/g, '\r\n') : text
    if (typed === null) return close()
    // The text may have been open for long. The device lists a conflict, and takes the view spec out of Trash.
    const saved = await replaceFile(
      { bridge, notices },
      { path, text: lines, baseHash: start.hash },
    )
    if (!saved.ok) return setFailure(saved.error)
    spec.record(start.text, lines)
    close()
  }
  const status = (): string | null => {
    if (isTooLarge) return t('This base is too large.')
    if (failure !== null) return saveFailure(path, failure)
    if (isInvalid) return t('This isn’t valid YAML yet.')
    return typed === null ? null : t('Not saved yet')
  }
  return (
    // A slip of the mouse or of Escape must not throw typed text away.
    <Dialog
      title={name}
      placement="wide"
      onClose={typed === null ? onClose : () => field.current?.focus()}
    >
      <div className="dialog-body base-source">
        <textarea
          {...first}
          ref={field}
          aria-label={t('YAML')}
          spellCheck={false}
          wrap="off"
          value={text}
          onChange={({ target }) => source.type(target.value)}
        />
        <p role="status">
          {status()}
          {faultLine === null ? null : (
            <Button variant="quiet" onClick={() => goToLine(field.current, faultLine)}>
              {t('Go to line {line}', { line: faultLine })}
            </Button>
          )}
        </p>
      </div>
      <ConfirmActions
        label={t('Save')}
        blocked={isTooLarge ? t('This base is too large.') : null}
        onClick={save}
        onCancel={close}
      />
    </Dialog>
  )
}
