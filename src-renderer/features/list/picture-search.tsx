import { useEffect, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useCommands } from '../../commands/commands.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { PictureProgress, usePictureStatus } from '../../notes/picture-progress.tsx'
import { Button } from '../../ui/button.tsx'

/** Under a search without results: the words may be in a picture that is not read. */
export function PictureOffer() {
  const { run } = useCommands()
  const status = usePictureStatus()
  if (status === null || status.languages.length > 0 || status.total === 0) return null
  return (
    <div className="unsearchable-pdfs">
      <p>{t('The text in images isn’t searched on this device.')}</p>
      <Button onClick={() => run('pictures.open')}>{t('Search images too…')}</Button>
    </div>
  )
}

/** Below the results, while pictures are still to come. Repeats the search when reading is turned on or off. */
export function UnreadPictures() {
  const browse = useBrowse()
  const status = usePictureStatus()
  const isOn = status && status.languages.length > 0
  const wasOn = useRef(isOn)
  useEffect(() => {
    if (wasOn.current !== null && wasOn.current !== isOn) browse.search(browse.get().query)
    wasOn.current = isOn
  }, [browse, isOn])
  if (status === null || status.pending === 0) return null
  return (
    <div className="unread-files">
      <PictureProgress status={status} />
    </div>
  )
}
