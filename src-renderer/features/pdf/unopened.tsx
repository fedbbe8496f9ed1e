import { Lock } from 'lucide-react'
import { type SubmitEvent, useId } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { formatSize } from '../../editor/media/file-widget.ts'
import { Button } from '../../ui/button.tsx'
import { Form } from '../../ui/form.tsx'
import { type Failure, pdfBytesMax } from './documents.ts'
import type { PdfState } from './use-document.ts'

interface UnopenedProps {
  readonly state: Exclude<PdfState, { kind: 'open' }>
  retry(): void
}

/** Stands in for the pages of a PDF that is loading, locked or broken. */
export function Unopened({ state, retry }: UnopenedProps) {
  if (state.kind === 'locked') return <PasswordForm {...state} />
  if (state.kind === 'loading') {
    return (
      <div className="pdf-unopened is-loading" role="status">
        {t('Loading…')}
      </div>
    )
  }
  const [what, advice] = textsOf(state.reason)
  return (
    <div className="pdf-unopened" role="status" tabIndex={-1} data-page-focus>
      <b>{what}</b>
      {advice === undefined ? (
        <Button onClick={retry}>{t('Try again')}</Button>
      ) : (
        <span>{advice}</span>
      )}
    </div>
  )
}

function textsOf(reason: Failure): readonly [what: string, advice?: string] {
  const advice = t('You can save it and try another program.')
  switch (reason) {
    case 'damaged':
      return [t('This PDF is damaged and can’t be shown.'), advice]
    case 'too-large':
      return [t('Quire shows PDFs of up to {size}.', { size: formatSize(pdfBytesMax) }), advice]
    case 'unreadable':
      return [t('Couldn’t load this PDF.')]
  }
}

/** The password goes from the field to the document's worker, and nowhere else. */
function PasswordForm({ wasWrong, unlock }: Extract<PdfState, { kind: 'locked' }>) {
  const problem = useId()
  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    const field = event.currentTarget.querySelector('input')
    if (field === null || field.value === '') return
    unlock(field.value)
    field.value = ''
  }
  return (
    <Form className="pdf-unopened" onSubmit={submit}>
      <Lock size={22} strokeWidth={1.6} aria-hidden />
      <b>{t('This PDF is protected by a password.')}</b>
      <div className="pdf-password">
        <input
          className="find-field"
          type="password"
          autoComplete="off"
          aria-label={t('Password')}
          placeholder={t('Password')}
          aria-invalid={wasWrong}
          aria-describedby={problem}
          data-page-focus
        />
        <Button type="submit" variant="main">
          {t('Unlock')}
        </Button>
      </div>
      <span id={problem} role="status" className={wasWrong ? 'find-problem' : undefined}>
        {wasWrong ? t('That password is wrong.') : t('Quire doesn’t save the password.')}
      </span>
    </Form>
  )
}
