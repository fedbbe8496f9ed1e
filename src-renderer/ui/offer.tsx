/** Offers typed text that is in no note: a lasting notice, and a dialog in which to save, copy or discard the text. */
import { X } from 'lucide-react'
import { type FocusEvent, useRef, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { useNotices } from './announce.ts'
import { Button, IconButton } from './button.tsx'
import { Dialog, type DialogProps, first } from './dialog.tsx'
import { useTextHeight } from './use-text-height.ts'
import './offer.css'

export interface OfferedText {
  readonly id: string
  /** Where it was typed, if that is known. */
  readonly origin: { readonly field: string; readonly note: string | null } | null
  readonly text: string
  /** Why it was refused before it was offered. */
  readonly error: string | null
  readonly savesAsNewNote: boolean
  /** The user may still be typing it, so it takes the focus, with the cursor at its end. */
  readonly takesKeys?: boolean
  revise(text: string): void
  /** Resolves to the reason if it is refused. */
  save(): Promise<string | null>
  copy(): Promise<void>
  discard(): void
}

interface OfferNoticeProps {
  readonly summary: string
  readonly onShow: () => void
  readonly onDiscard?: () => void
}

/** The offer may have the only copy of its text, so neither time nor another notice removes it. It takes no focus. */
export function OfferNotice({ summary, onShow, onDiscard }: OfferNoticeProps) {
  return (
    <div className="offer">
      <span className="notice-text">{summary}</span>
      <Button variant="quiet" onClick={onShow}>
        {t('Show')}
      </Button>
      {onDiscard === undefined ? null : (
        <IconButton label={t('Discard')} onClick={onDiscard}>
          <X size={15} aria-hidden />
        </IconButton>
      )}
    </div>
  )
}

interface OfferDialogProps extends DialogProps {
  readonly title: string
  readonly explanation: string
  readonly texts: readonly OfferedText[]
}

export function OfferDialog({ title, explanation, texts, onClose }: OfferDialogProps) {
  return (
    <Dialog title={title} onClose={onClose}>
      <div className="dialog-body">
        <p>{explanation}</p>
        {texts.map((offered) => (
          <OfferedField key={offered.id} offered={offered} defaultLabel={title} />
        ))}
      </div>
    </Dialog>
  )
}

interface OfferedFieldProps {
  readonly offered: OfferedText
  /** For a text without an origin. */
  readonly defaultLabel: string
}

function OfferedField({ offered, defaultLabel }: OfferedFieldProps) {
  const { origin } = offered
  const notices = useNotices()
  const [isSaving, setSaving] = useState(false)
  const [error, setError] = useState(offered.error)
  const field = useRef<HTMLTextAreaElement>(null)
  useTextHeight(field)
  const save = async (): Promise<void> => {
    if (isSaving) return
    setSaving(true)
    setError(await offered.save())
    setSaving(false)
  }
  const copy = (): void => void offered.copy().catch(() => notices.notify(t('Couldn’t copy')))
  const inNote = origin?.note ? ` · ${origin.note}` : ''
  return (
    <fieldset className="offered-text">
      {origin === null ? null : (
        <legend>
          <strong>{origin.field}</strong>
          {inNote}
        </legend>
      )}
      <textarea
        ref={field}
        aria-label={origin === null ? defaultLabel : origin.field + inNote}
        dir="auto"
        value={offered.text}
        readOnly={isSaving}
        onChange={({ target }) => {
          setError(null)
          offered.revise(target.value)
        }}
        {...(offered.takesKeys && { ...first, onFocus: moveCursorToEnd })}
      />
      {error === null ? null : <p role="alert">{error}</p>}
      <div className="offered-text-actions">
        <Button onClick={offered.discard}>{t('Discard')}</Button>
        <Button onClick={copy}>{t('Copy')}</Button>
        <Button variant="main" onClick={() => void save()}>
          {offered.savesAsNewNote ? t('Save as a new note') : t('Save')}
        </Button>
      </div>
    </fieldset>
  )
}

function moveCursorToEnd({ target }: FocusEvent<HTMLTextAreaElement>): void {
  target.setSelectionRange(target.textLength, target.textLength)
}
