import { Tabs } from '@base-ui/react/tabs'
import { AppWindow, Keyboard, Languages, type LucideIcon, Palette, PenLine } from 'lucide-react'
import { type ReactNode, useLayoutEffect, useSyncExternalStore } from 'react'
import type { ManualSection } from '../../../src-shared/i18n/manual-sections.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { useCommands } from '../../commands/commands.ts'
import { Dialog, type DialogProps } from '../../ui/dialog.tsx'
import { type Store, useStore } from '../../ui/store.ts'
import type { SettingsPage } from '../../workspace/feature.tsx'
import { useLayout } from '../../workspace/layout-store.ts'
import { ManualLink } from '../../workspace/manual-link.tsx'
import { AppearancePage } from './appearance-page.tsx'
import { DesktopPage } from './desktop-page.tsx'
import { EditorPage } from './editor-page.tsx'
import { LanguagePage } from './language-page.tsx'
import { ShortcutsPage } from './shortcuts-page.tsx'
import { isSnippetPaused } from './snippet/stored-snippet.ts'
import { usePageSearch } from './use-page-search.ts'
import './settings.css'

interface SettingsDialogProps extends DialogProps {
  /** The id of the page that is shown. */
  readonly shown: Store<string>
  /** The pages of other features. */
  readonly others: readonly SettingsPage[]
}

type Page = readonly [
  id: string,
  title: string,
  icon: LucideIcon,
  content: ReactNode,
  section: ManualSection,
]

/** Must agree with settings.css. */
const narrow = matchMedia('(width < 620px)')

function subscribeToWidth(listener: () => void): () => void {
  narrow.addEventListener('change', listener)
  return () => narrow.removeEventListener('change', listener)
}

export function SettingsDialog({ shown, others, onClose }: SettingsDialogProps) {
  const bridge = useBridge()
  const { has } = useCommands()
  const layout = useLayout()
  const page = useStore(shown)
  const { root, field, query, setQuery, found, onKeyDown } = usePageSearch(shown)
  useLayoutEffect(() => {
    isSnippetPaused.set(true)
    return () => isSnippetPaused.set(false)
  }, [])
  const leave = (): void => {
    onClose()
    layout.showNotes('main')
  }
  const isNarrow = useSyncExternalStore(subscribeToWidth, () => narrow.matches)
  const shortcuts: Page = [
    'shortcuts',
    t('Keyboard shortcuts'),
    Keyboard,
    <ShortcutsPage key="page" bridge={bridge} />,
    'shortcuts',
  ]
  const pages: Page[] = [
    ['appearance', t('Appearance'), Palette, <AppearancePage key="page" />, 'appearance'],
    ['editor', t('Editor'), PenLine, <EditorPage key="page" onLeave={leave} />, 'editor'],
    ['language', t('Language'), Languages, <LanguagePage key="page" bridge={bridge} />, 'language'],
    ...(has('settings.shortcuts') ? [shortcuts] : []),
    ...others.map(
      ({ command, title, icon, Content, section }): Page => [
        command,
        title,
        icon,
        <Content key="page" />,
        section,
      ],
    ),
  ]
  const { desktop } = bridge
  const ofDesktop = desktop && <DesktopPage key="page" desktop={desktop} />
  if (ofDesktop) pages.push(['desktop', t('Desktop app'), AppWindow, ofDesktop, 'desktop'])
  const listed = pages.filter(([id]) => found?.includes(id) ?? true)
  const [, , , , section = null] = pages.find(([id]) => id === page) ?? []
  return (
    <Dialog title={t('Settings')} placement="wide" fillsPhone onClose={onClose}>
      <Tabs.Root
        ref={root}
        className="settings"
        onKeyDown={onKeyDown}
        value={listed.length === 0 ? null : page}
        onValueChange={(id) => shown.set(id)}
        orientation={isNarrow ? 'horizontal' : 'vertical'}
      >
        <div className="settings-side">
          <input
            ref={field}
            className="settings-search"
            type="search"
            aria-label={t('Search settings')}
            placeholder={t('Search settings')}
            value={query}
            spellCheck={false}
            onChange={(event) => setQuery(event.target.value)}
          />
          <Tabs.List className="settings-tabs" aria-label={t('Settings')} activateOnFocus>
            {listed.map(([id, title, Icon]) => (
              <Tabs.Tab
                key={id}
                value={id}
                data-first={id === page ? '' : undefined}
                // The dialog focuses this tab before it knows its index, and the arrow keys would start from the top.
                onFocus={(event) => id === page && event.preventBaseUIHandler()}
              >
                <Icon size={16} aria-hidden /> {title}
              </Tabs.Tab>
            ))}
          </Tabs.List>
        </div>
        <p className="settings-none" role="status">
          {listed.length === 0 ? t('No results for “{query}”', { query: query.trim() }) : null}
        </p>
        {pages.map(([id, title, , content]) => (
          <Tabs.Panel
            key={id}
            value={id}
            className="dialog-body settings-page"
            keepMounted={query !== ''}
            data-page={id}
            data-title={title}
          >
            {content}
          </Tabs.Panel>
        ))}
      </Tabs.Root>
      <ManualLink section={section} label={t('Read about this page in the manual')} />
    </Dialog>
  )
}
