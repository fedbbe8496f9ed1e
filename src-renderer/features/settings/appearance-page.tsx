import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { Choices } from '../../ui/setting-controls.tsx'
import { useStore } from '../../ui/store.ts'
import { appearance, wasDarkAtStart } from './appearance.ts'
import { isInstalled } from './named-font.ts'
import { SnippetField } from './snippet/snippet-field.tsx'

export function AppearancePage() {
  const isLinuxApp = useBridge().shell === 'desktop' && navigator.userAgent.includes('Linux')
  const { theme, face, fontName, size, width, accent } = useStore(appearance)
  return (
    <>
      <Choices
        label={t('Theme')}
        options={{ system: t('System'), light: tIn('theme', 'Light'), dark: tIn('theme', 'Dark') }}
        value={theme}
        onChange={(next) => appearance.merge({ theme: next })}
      />
      {isLinuxApp && wasDarkAtStart !== (theme === 'dark') ? (
        <p className="appearance-hint" role="status">
          {t('Restart Quire to apply this theme to the menu bar too.')}
        </p>
      ) : null}
      <div className="accents">
        <Choices
          label={t('Accent color')}
          options={{
            green: t('Green'),
            blue: t('Blue'),
            purple: t('Purple'),
            pink: t('Pink'),
            graphite: t('Graphite'),
          }}
          value={accent}
          onChange={(next) => appearance.merge({ accent: next })}
        />
      </div>
      <Choices
        label={t('Font')}
        options={{
          serif: t('Serif'),
          sans: t('Sans serif'),
          mono: t('Monospace'),
          named: tIn('font', 'Other'),
        }}
        value={face}
        onChange={(next) => appearance.merge({ face: next })}
      />
      {face === 'named' ? <FontName name={fontName} /> : null}
      <Choices
        label={t('Text size')}
        options={{ small: t('Small'), usual: t('Default'), large: t('Large'), larger: t('Larger') }}
        value={size}
        onChange={(next) => appearance.merge({ size: next })}
      />
      <div className="line-widths">
        <Choices
          label={t('Line width')}
          options={{
            narrow: t('Narrow'),
            usual: t('Medium'),
            wide: t('Wide'),
            full: t('Full width'),
          }}
          value={width}
          onChange={(next) => appearance.merge({ width: next })}
        />
      </div>
      <p className="appearance-sample">{t('This is how the text of your notes will look.')}</p>
      <SnippetField />
    </>
  )
}

function FontName({ name }: { readonly name: string }) {
  const isMissing = name.trim() !== '' && !isInstalled(name)
  return (
    <div className="font-name">
      <input
        className="appearance-field"
        aria-label={t('Font name')}
        placeholder={t('Name of an installed font')}
        spellCheck={false}
        autoComplete="off"
        value={name}
        onChange={({ target }) => appearance.merge({ fontName: target.value })}
      />
      <p role="status">{isMissing ? t('No font of this name was found on this device.') : null}</p>
    </div>
  )
}
