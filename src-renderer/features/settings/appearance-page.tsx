import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { Choices } from '../../ui/setting-controls.tsx'
import { useStore } from '../../ui/store.ts'
import { appearance, wasDarkAtStart } from './appearance.ts'

export function AppearancePage() {
  const isLinuxApp = useBridge().shell === 'desktop' && navigator.userAgent.includes('Linux')
  const { theme, face, size, width, accent } = useStore(appearance)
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
        options={{ serif: t('Serif'), sans: t('Sans serif'), mono: t('Monospace') }}
        value={face}
        onChange={(next) => appearance.merge({ face: next })}
      />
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
    </>
  )
}
