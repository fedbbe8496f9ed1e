import { useState } from 'react'
import { unknownType } from '../../src-shared/files/media.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { errorMessage, saveBlob, type WindowBridge } from '../bridge/bridge.ts'
import { Button } from '../ui/button.tsx'

/** Downloads the notes and attachments that may be only on this phone. It deletes nothing. */
export function SaveUnsent({ bridge }: { readonly bridge: WindowBridge }) {
  const [result, setResult] = useState('')
  const save = async (): Promise<string> => {
    const zip = await bridge.call('guest/unsent', null)
    if (zip === null) return t('No unsent notes')
    saveBlob(new Blob([zip.bytes], { type: unknownType }), zip.name)
    return t('Look for “{name}” in your downloads.', { name: zip.name })
  }
  return (
    <>
      <Button onClick={() => save().catch(errorMessage).then(setResult)}>
        {t('Save unsent notes as files')}
      </Button>
      <p role="status">{result}</p>
    </>
  )
}
