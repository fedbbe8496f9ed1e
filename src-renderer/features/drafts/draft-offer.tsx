import { useEffect, useId, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Draft, DraftField } from '../../../src-shared/ipc/drafts.ts'
import { copyText } from '../../bridge/clipboard.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, type DialogProps } from '../../ui/dialog.tsx'
import { useSelected, useStore } from '../../ui/store.ts'
import { useTextHeight } from '../../ui/use-text-height.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import type { Services } from '../../workspace/services.ts'
import { isPlaceless, type SavePorts, saveDraft } from './save-draft.ts'
import './draft-offer.css'

interface OfferProps {
  readonly ports: SavePorts & Pick<Services, 'drafts' | 'dialogs'>
}

/** Stays until each offered draft is saved or discarded. It takes no focus, because the user may be typing. */
export function DraftOffer({ ports }: OfferProps) {
  const [draft, ...more] = useStore(ports.drafts.offered)
  if (draft === undefined) return null
  const show = () => ports.dialogs.open((props) => <DraftsDialog {...props} ports={ports} />)
  return (
    <div className="draft-offer">
      <span className="notice-text">
        {more.length === 0
          ? t('Unsaved draft: “{text}”', { text: escapeBidi(draft.text) })
          : t('{count, number} unsaved drafts', { count: more.length + 1 })}
      </span>
      <Button variant="quiet" onClick={show}>
        {t('Show')}
      </Button>
    </div>
  )
}

function DraftsDialog({ ports, onClose }: OfferProps & DialogProps) {
  const offered = useStore(ports.drafts.offered)
  const isDone = offered.length === 0
  useEffect(() => {
    if (isDone) onClose()
  }, [isDone, onClose])
  return (
    <Dialog title={t('Unsaved drafts')} onClose={onClose}>
      <div className="dialog-body">
        <p>{t('You typed this, but it isn’t in your notes yet.')}</p>
        {offered.map((draft) => (
          <OfferedDraft key={draft.id} ports={ports} draft={draft} />
        ))}
      </div>
    </Dialog>
  )
}

function labelOf(field: DraftField): string {
  switch (field.kind) {
    case 'title':
      return t('Title')
    case 'tag':
      return t('New tag')
    case 'property-name':
      return field.name === ''
        ? t('Name of the new property')
        : t('Name of {property}', { property: field.name })
    case 'property-value':
    case 'property-items':
      return field.name
    case 'card':
      return t('Title of the new card')
    case 'other':
      return field.label
  }
}

function OfferedDraft({ ports, draft }: OfferProps & { readonly draft: Draft }) {
  const { drafts, store, notices } = ports
  const label = useId()
  const title = useSelected(store, ({ byId }) => byId.get(draft.note ?? '')?.title)
  const [isSaving, setSaving] = useState(false)
  const [error, setError] = useState(draft.error)
  const save = async (): Promise<void> => {
    if (isSaving) return
    setSaving(true)
    const refusal = await saveDraft(ports, draft)
    setSaving(false)
    setError(refusal)
    if (refusal === null) drafts.remove(draft.id)
  }
  const copy = (): void => void copyText(draft.text).catch(() => notices.notify(t('Couldn’t copy')))
  const field = useRef<HTMLTextAreaElement>(null)
  useTextHeight(field)
  return (
    <fieldset className="offered-draft">
      <legend id={label}>
        <strong>{escapeBidi(labelOf(draft.field))}</strong>
        {title === undefined ? null : ` · ${displayTitle(title)}`}
      </legend>
      <textarea
        ref={field}
        aria-labelledby={label}
        dir="auto"
        value={draft.text}
        readOnly={isSaving}
        onChange={({ target }) => {
          setError(null)
          drafts.revise({ ...draft, text: target.value, error: null })
        }}
      />
      {error === null ? null : <p role="alert">{error}</p>}
      <div className="offered-draft-actions">
        <Button onClick={() => drafts.remove(draft.id)}>{t('Discard')}</Button>
        <Button onClick={copy}>{t('Copy')}</Button>
        <Button variant="main" onClick={() => void save()}>
          {isPlaceless(draft) ? t('Save as a new note') : t('Save')}
        </Button>
      </div>
    </fieldset>
  )
}
