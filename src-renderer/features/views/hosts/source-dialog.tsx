import { useEffect, useRef, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import { invalidLine, readData } from '../../../../src-shared/views/editing/yaml-data.ts'
import { useFieldDraft } from '../../../session/drafts/field-draft.ts'
import { Button } from '../../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../../ui/dialog.tsx'
import { useSelected } from '../../../ui/store.ts'
import type { FileDraft } from '../../../workspace/text-files/file-draft.ts'

interface SourceDialogProps extends DialogProps {
  readonly name: string
  readonly draft: FileDraft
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
export function SourceDialog({ name, draft, line, onClose }: SourceDialogProps) {
  const field = useRef<HTMLTextAreaElement>(null)
  /** The file that the text started from. */
  const [start, setStart] = useState<{ readonly text: string; readonly hash: string } | null>(null)
  const source = useFieldDraft({
    target: () => ({ note: null, field: { kind: 'other', label: name } }),
    original: start?.text ?? '',
  })
  const typed = source.text
  const [hasTried, setTried] = useState(false)
  const error = useSelected(draft, (state) => state.error)
  useEffect(() => {
    void draft.flush().then(() => {
      const { file } = draft.get()
      if (file?.kind === 'text') setStart(file)
      else onClose()
    })
  }, [draft, onClose])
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
    if (typed !== null) draft.write(lines, start.hash)
    await draft.flush()
    if (draft.get().error === null) close()
    else setTried(true)
  }
  const failure = hasTried ? error : null
  const cancel = (): void => {
    if (failure !== null) draft.discard()
    close()
  }
  const status = (): string | null => {
    if (isTooLarge) return t('This base is too large.')
    if (failure !== null) return t('Couldn’t save “{name}”. {reason}', { name, reason: failure })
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
      <DialogActions>
        <Button onClick={cancel}>{t('Cancel')}</Button>
        <Button
          variant="main"
          blocked={isTooLarge ? t('This base is too large.') : null}
          onClick={save}
        >
          {t('Save')}
        </Button>
      </DialogActions>
    </Dialog>
  )
}
