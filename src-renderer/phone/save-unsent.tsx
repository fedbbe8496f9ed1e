import { useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { errorMessage, type WindowBridge } from '../bridge/bridge.ts'
import { Button } from '../ui/button.tsx'
import { sharedFileText, shareFile } from './share-sheet.tsx'

/** Downloads the notes and attachments that may be only on this phone. It deletes nothing. */
export function SaveUnsent({ bridge }: { readonly bridge: WindowBridge }) {
  const [result, setResult] = useState('')
  const save = async (): Promise<string> => {
    const zip = await bridge.call('guest/unsent', null)
    if (zip === null) return t('No unsent notes')
    return sharedFileText(await shareFile(zip.bytes, zip.name))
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
