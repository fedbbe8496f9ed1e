import { useState } from 'react'
import { type PictureLanguage, pictureLanguages } from '../../../src-shared/files/picture-text.ts'
import { currentLocale, t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage, useBridge } from '../../bridge/bridge.ts'
import { useQueries } from '../../bridge/use-call.ts'
import { PictureProgress, usePictureStatus } from '../../notes/picture-progress.tsx'
import { Toggle } from '../../ui/setting-controls.tsx'
import './picture-text.css'

/** Each in its own language, as on the Language page. */
const names: Readonly<Record<PictureLanguage, readonly [locale: string, name: string]>> = {
  eng: ['en', 'English'],
  deu: ['de', 'Deutsch'],
  chi_sim: ['zh', '简体中文'],
}

/** English, and the window's language. */
function defaultLanguages(): readonly PictureLanguage[] {
  return pictureLanguages.filter(
    (each) => each === 'eng' || currentLocale().startsWith(names[each][0]),
  )
}

/** The page of Settings. */
export function PictureTextPage() {
  const bridge = useBridge()
  const { refresh } = useQueries()
  const status = usePictureStatus()
  /** The choice that is on its way to the device. */
  const [requested, setRequested] = useState<readonly PictureLanguage[] | null>(null)
  const [error, setError] = useState<string | null>(null)
  if (status === null) return <p>{t('Loading…')}</p>
  const languages = requested ?? status.languages
  const choose = (next: readonly PictureLanguage[]): void => {
    setRequested(next)
    setError(null)
    bridge
      .call('pictures/choose', { languages: [...next] })
      .then(() => refresh('pictures/status'))
      .catch((cause: unknown) => setError(errorMessage(cause)))
      .finally(() => setRequested((latest) => (latest === next ? null : latest)))
  }
  return (
    <div className="picture-text">
      <Toggle
        label={t('Read text in images')}
        hint={t(
          'Search then finds the words in screenshots, photos and scanned PDFs. This device reads them itself, which takes a few seconds for each.',
        )}
        isOn={languages.length > 0}
        onChange={(isOn) => choose(isOn ? defaultLanguages() : [])}
      />
      {languages.length === 0 ? null : (
        <>
          <LanguageChoice languages={languages} onChange={choose} />
          <PictureProgress status={status} />
        </>
      )}
      {error === null ? null : <p role="alert">{error}</p>}
    </div>
  )
}

interface LanguageChoiceProps {
  readonly languages: readonly PictureLanguage[]
  readonly onChange: (languages: readonly PictureLanguage[]) => void
}

function LanguageChoice({ languages, onChange }: LanguageChoiceProps) {
  return (
    <fieldset>
      <legend>{t('Languages')}</legend>
      {pictureLanguages.map((language) => {
        const [locale, name] = names[language]
        const isChosen = languages.includes(language)
        const others = languages.filter((each) => each !== language)
        return (
          <label key={language} lang={locale}>
            <input
              type="checkbox"
              checked={isChosen}
              disabled={others.length === 0}
              onChange={() => onChange(isChosen ? others : [...others, language])}
            />
            {name}
          </label>
        )
      })}
      <p>{t('More languages take longer. After a change, all images are read again.')}</p>
    </fieldset>
  )
}
