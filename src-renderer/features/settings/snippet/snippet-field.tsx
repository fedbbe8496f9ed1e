import { useId, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { Toggle } from '../../../ui/setting-controls.tsx'
import { useStore } from '../../../ui/store.ts'
import { withoutLoads } from './local-css.ts'
import { snippet, snippetLengthMax } from './stored-snippet.ts'

export function SnippetField() {
  const { css, isOn } = useStore(snippet)
  const [tooLong, setTooLong] = useState<string | null>(null)
  const id = useId()
  const change = (next: string): void => {
    const fits = next.length <= snippetLengthMax
    setTooLong(fits ? null : next)
    if (fits) snippet.merge({ css: next })
  }
  return (
    <div className="snippet">
      <Toggle
        label={t('Use a CSS snippet')}
        hint={t('Only on this device. It takes effect when you close Settings.')}
        isOn={isOn}
        onChange={(next) => snippet.merge({ isOn: next })}
      />
      <textarea
        translate="no"
        className="appearance-field"
        aria-label={t('CSS snippet')}
        aria-describedby={id}
        aria-invalid={tooLong !== null}
        placeholder={':root {\n  --accent: teal;\n  --text-leading: 1.8;\n}'}
        rows={6}
        dir="ltr"
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
        value={tooLong ?? css}
        onChange={({ target }) => change(target.value)}
      />
      <div id={id} role="status">
        {tooLong === null ? null : (
          <p className="settings-error">
            {t('Not saved. A snippet can have up to {max, number} characters.', {
              max: snippetLengthMax,
            })}
          </p>
        )}
        {withoutLoads(css) === css ? null : (
          <p>{t('A snippet can’t load files, so @import and url() are skipped.')}</p>
        )}
      </div>
    </div>
  )
}
