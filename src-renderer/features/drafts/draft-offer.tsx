import { useEffect } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Draft, DraftField } from '../../../src-shared/ipc/drafts.ts'
import { copyText } from '../../bridge/clipboard.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import type { DialogProps } from '../../ui/dialog.tsx'
import { OfferDialog, type OfferedText, OfferNotice } from '../../ui/offer.tsx'
import { useStore } from '../../ui/store.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import type { Services } from '../../workspace/services.ts'
import { isPlaceless, type SavePorts, saveDraft } from './save-draft.ts'

interface OfferProps {
  readonly ports: SavePorts & Pick<Services, 'drafts' | 'dialogs'>
}

/** Stays until each offered draft is saved or discarded. */
export function DraftOffer({ ports }: OfferProps) {
  const [draft, ...more] = useStore(ports.drafts.offered)
  if (draft === undefined) return null
  const show = () => ports.dialogs.open((props) => <DraftsDialog {...props} ports={ports} />)
  const summary =
    more.length === 0
      ? t('Unsaved draft: “{text}”', { text: escapeBidi(draft.text) })
      : t('{count, number} unsaved drafts', { count: more.length + 1 })
  return <OfferNotice summary={summary} onShow={show} />
}

function DraftsDialog({ ports, onClose }: OfferProps & DialogProps) {
  const offered = useStore(ports.drafts.offered)
  const { byId } = useStore(ports.store)
  const isDone = offered.length === 0
  useEffect(() => {
    if (isDone) onClose()
  }, [isDone, onClose])
  return (
    <OfferDialog
      title={t('Unsaved drafts')}
      explanation={t('You typed this, but it isn’t in your notes yet.')}
      texts={offered.map((draft) => offerOf(ports, draft, byId.get(draft.note ?? '')?.title))}
      onClose={onClose}
    />
  )
}

function offerOf(ports: OfferProps['ports'], draft: Draft, title: string | undefined): OfferedText {
  const { drafts } = ports
  return {
    id: draft.id,
    origin: {
      field: escapeBidi(labelOf(draft.field)),
      note: title === undefined ? null : displayTitle(title),
    },
    text: draft.text,
    error: draft.error,
    savesAsNewNote: isPlaceless(draft),
    revise: (text) => drafts.revise({ ...draft, text, error: null }),
    save: async () => {
      const refusal = await saveDraft(ports, draft)
      if (refusal === null) drafts.remove(draft.id)
      return refusal
    },
    copy: () => copyText(draft.text),
    discard: () => drafts.remove(draft.id),
  }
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
