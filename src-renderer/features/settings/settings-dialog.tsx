import { Tabs } from '@base-ui/react/tabs'
import {
  AppWindow,
  Archive,
  FolderSync,
  Keyboard,
  Languages,
  type LucideIcon,
  Palette,
  PenLine,
} from 'lucide-react'
import { type ReactNode, useSyncExternalStore } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { BackupSettings } from '../backup/backup-settings.tsx'
import { MirrorSettings } from '../backup/mirror-settings.tsx'
import { useStatus } from '../status/status-store.ts'
import { AppearancePage } from './appearance-page.tsx'
import { DesktopPage } from './desktop-page.tsx'
import { EditorPage } from './editor-page.tsx'
import { LanguagePage } from './language-page.tsx'
import type { SettingsPage } from './pages.ts'
import { ShortcutsPage } from './shortcuts-page.tsx'
import './settings.css'

interface SettingsDialogProps {
  readonly bridge: WindowBridge
  readonly page: SettingsPage
  readonly onPage: (page: SettingsPage) => void
  /** Called before a note is opened, to reveal the note pane. */
  readonly onNote: () => void
  readonly onClose: () => void
}

type Page = readonly [id: SettingsPage, title: string, icon: LucideIcon, content: ReactNode]

/** Must agree with settings.css. */
const narrow = matchMedia('(width < 620px)')

function subscribeToWidth(listener: () => void): () => void {
  narrow.addEventListener('change', listener)
  return () => narrow.removeEventListener('change', listener)
}

export function SettingsDialog({ bridge, page, onPage, onNote, onClose }: SettingsDialogProps) {
  const leave = (): void => {
    onClose()
    onNote()
  }
  const isNarrow = useSyncExternalStore(subscribeToWidth, () => narrow.matches)
  const pages: Page[] = [
    ['appearance', t('Appearance'), Palette, <AppearancePage key="page" />],
    ['editor', t('Editor'), PenLine, <EditorPage key="page" onLeave={leave} />],
    ['language', t('Language'), Languages, <LanguagePage key="page" bridge={bridge} />],
    ['shortcuts', t('Keyboard shortcuts'), Keyboard, <ShortcutsPage key="page" bridge={bridge} />],
    ['backups', t('Backups'), Archive, <Backups key="page" bridge={bridge} />],
    ['mirror', t('Mirror'), FolderSync, <Mirror key="page" bridge={bridge} />],
  ]
  const { desktop } = bridge
  if (desktop !== null) {
    pages.push([
      'desktop',
      t('Desktop app'),
      AppWindow,
      <DesktopPage key="page" desktop={desktop} />,
    ])
  }
  return (
    <Dialog title={t('Settings')} placement="wide" onClose={onClose}>
      <Tabs.Root
        className="settings"
        value={page}
        onValueChange={onPage}
        orientation={isNarrow ? 'horizontal' : 'vertical'}
      >
        <Tabs.List className="settings-tabs" aria-label={t('Settings')} activateOnFocus>
          {pages.map(([id, title, Icon]) => (
            <Tabs.Tab key={id} value={id} data-first={id === page ? '' : undefined}>
              <Icon size={16} aria-hidden /> {title}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        {pages.map(([id, , , content]) => (
          <Tabs.Panel key={id} value={id} className="dialog-body settings-page">
            {content}
          </Tabs.Panel>
        ))}
      </Tabs.Root>
    </Dialog>
  )
}

function Backups({ bridge }: { readonly bridge: WindowBridge }) {
  const status = useStatus()?.backup
  return status === undefined ? (
    <p>{t('Loading…')}</p>
  ) : (
    <BackupSettings bridge={bridge} status={status} />
  )
}

function Mirror({ bridge }: { readonly bridge: WindowBridge }) {
  const status = useStatus()
  return status === null ? (
    <p>{t('Loading…')}</p>
  ) : (
    <MirrorSettings bridge={bridge} status={status.mirror ?? null} />
  )
}
