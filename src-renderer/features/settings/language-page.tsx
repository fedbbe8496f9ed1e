import { useState } from 'react'
import {
  chooseLanguage,
  type LanguageSetting,
  languageNames,
} from '../../../src-shared/i18n/languages.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import { useUnconfirmed } from '../../session/unconfirmed.ts'
import { Radio } from '../../ui/form.tsx'
import { languageSetting } from '../../ui/language.ts'
import { changeLanguage } from './language-change.ts'

type Offered = keyof typeof languageNames

export function LanguagePage({ bridge }: { readonly bridge: WindowBridge }) {
  const unconfirmed = useUnconfirmed()
  const [setting, setSetting] = useState(languageSetting)
  const [hasFailed, setFailed] = useState(false)
  const choose = async (next: LanguageSetting): Promise<void> => {
    setSetting(next)
    setFailed(false)
    if (await changeLanguage(next, bridge, unconfirmed)) return
    setSetting(languageSetting())
    setFailed(true)
  }
  const radio = (value: LanguageSetting) => ({
    name: 'language',
    checked: value === setting,
    onChange: () => void choose(value),
  })
  const system = chooseLanguage('system', navigator.languages) as Offered
  return (
    <>
      <fieldset className="choices languages">
        <legend>{t('Language')}</legend>
        <Radio {...radio('system')}>
          {t('System')}
          <small lang={system} translate="no">
            {languageNames[system]}
          </small>
        </Radio>
        {(Object.keys(languageNames) as Offered[]).map((language) => (
          <Radio key={language} {...radio(language)}>
            <span lang={language} translate="no">
              {languageNames[language]}
            </span>
            {language === 'en' ? null : <small>{t('Machine-translated')}</small>}
          </Radio>
        ))}
      </fieldset>
      <p>
        {t('Quire reloads this window when you change the language. Your notes aren’t translated.')}
      </p>
      <p className="settings-error" role="alert">
        {hasFailed
          ? t(
              'Couldn’t change the language while Quire is saving or reconnecting. Try again in a moment.',
            )
          : null}
      </p>
    </>
  )
}
