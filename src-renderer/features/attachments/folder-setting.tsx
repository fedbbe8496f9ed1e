import { useId, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { parseAttachmentFolder } from '../../../src-shared/notes/attachment-folder.ts'
import { unlessLost, useBridge } from '../../bridge/bridge.ts'
import { useCall, useQueries } from '../../bridge/use-call.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { DialogOffer } from '../../ui/dialog-offer.tsx'
import './folder-setting.css'

/** The stored folder, null while it is loading, and the function that changes it. */
function useAttachmentFolder(): readonly [string | null, (folder: string) => void] {
  const bridge = useBridge()
  const { refresh } = useQueries()
  const { data } = useCall('files/folder', null)
  const choose = (folder: string): void => {
    bridge.call('files/choose-folder', { folder }).then(() => refresh('files/folder'), unlessLost)
  }
  return [data, choose]
}

/** The row in Settings. A valid name is stored as it is typed, so closing the dialog loses nothing. */
export function AttachmentFolderSetting() {
  const id = useId()
  const [stored, choose] = useAttachmentFolder()
  const [typed, setTyped] = useState<string | null>(null)
  const isInvalid = typed !== null && parseAttachmentFolder(typed) === null
  const change = (text: string): void => {
    setTyped(text)
    if (parseAttachmentFolder(text) !== null) choose(text)
  }
  return (
    <div className="setting attachment-folder">
      <div>
        <label htmlFor={id}>{t('Folder for new attachments')}</label>
        <p id={`${id}-hint`} role={isInvalid ? 'alert' : undefined}>
          {isInvalid
            ? t('A folder can’t have this name, so it isn’t saved.')
            : t('Such as Attachments, or ./Files for a folder beside each note.')}
        </p>
      </div>
      <input
        id={id}
        value={typed ?? stored ?? ''}
        placeholder={t('Beside the note')}
        spellCheck={false}
        aria-invalid={isInvalid}
        aria-describedby={`${id}-hint`}
        onChange={(event) => change(event.currentTarget.value)}
      />
    </div>
  )
}

/** Offers the folder that an imported vault has for attachments. */
export function AttachmentFolderOffer({ folder }: { readonly folder: string }) {
  const [stored, choose] = useAttachmentFolder()
  const inUse = stored === folder ? t('Folder in use') : null
  const action = (
    <Button blocked={inUse} onClick={() => choose(folder)}>
      {inUse ?? t('Use this folder')}
    </Button>
  )
  return (
    <DialogOffer title={t('This vault’s folder for new attachments')} action={action}>
      <p>{folder === '' ? t('Beside the note') : escapeBidi(folder)}</p>
    </DialogOffer>
  )
}
