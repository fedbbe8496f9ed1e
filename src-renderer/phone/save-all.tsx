import { useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { SavedNotes } from '../../src-shared/ipc/guest.ts'
import { errorMessage } from '../bridge/bridge.ts'
import { Button } from '../ui/button.tsx'
import { sharedFileText, shareFile } from './share-sheet.tsx'

/** Without the file, which the browser can then free. */
type Contents = Omit<SavedNotes, 'file' | 'name'>

/** Gives the user all that this phone holds, as an export. It deletes nothing. */
export function SaveAll({ pack }: { readonly pack: () => Promise<SavedNotes | null> }) {
  /** Null while it is at work. */
  const [result, setResult] = useState<string | null>('')
  const [contents, setContents] = useState<Contents | null>(null)
  const save = async (): Promise<string> => {
    setResult(null)
    setContents(null)
    const saved = await pack()
    if (saved === null) return t('Quire found no notes that it can read on this phone.')
    const { file, name, ...rest } = saved
    const shared = await shareFile(file, name)
    if (shared.kind === 'saved' || shared.kind === 'begun') setContents(rest)
    return sharedFileText(shared)
  }
  return (
    <>
      <Button disabled={result === null} onClick={() => save().catch(errorMessage).then(setResult)}>
        {t('Save all notes')}
      </Button>
      <p role="status">{result ?? t('Packing your notes… Keep Quire open.')}</p>
      {contents === null ? null : <ZipContents {...contents} />}
    </>
  )
}

function ZipContents({ notes, lacking, isPartial }: Contents) {
  return (
    <>
      <p>
        {t(
          'It holds {count, plural, one {# note} other {# notes}}. Import it on your computer without unpacking it.',
          { count: notes },
        )}
      </p>
      {isPartial ? (
        <p>{t('Some notes may be missing from it, or out of date. Keep Quire on this phone.')}</p>
      ) : null}
      {lacking.length === 0 ? null : (
        <details className="phone-lacking">
          <summary>
            {t('{count, plural, one {# attachment is} other {# attachments are}} not in it', {
              count: lacking.length,
            })}
          </summary>
          <p>{t('This phone doesn’t have these files, or had no room to pack them.')}</p>
          <ul>
            {lacking.map((name) => (
              <li key={name}>{name}</li>
            ))}
          </ul>
        </details>
      )}
    </>
  )
}
