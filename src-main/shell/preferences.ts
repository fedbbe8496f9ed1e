import { join } from 'node:path'
import { app, clipboard, globalShortcut, Menu, nativeTheme, type WebContents } from 'electron'
import { appVersion } from '../app/version.ts'
import { contextTemplate } from './context-menu.ts'
import type { Colours, SettingsFile } from './desktop-settings.ts'
import { isLoginItemStale, openAtLogin, opensAtLogin } from './login-item.ts'
import { menuTemplate, type Switches } from './menu.ts'
import { openOutside, openPath } from './outside.ts'
import { checkSpelling } from './pages.ts'
import { ask, type Question } from './question.ts'
import type { Windows } from './windows.ts'

export interface PreferencesPorts {
  readonly settings: SettingsFile
  readonly windows: Windows
  /** The folder of the notes. */
  readonly notes: string
  /** The folder of the built files. */
  readonly built: string
}

/** Not used by the three platforms' desktops. Ctrl+Alt is avoided: on Windows it acts as AltGr, which types ń and €. */
export const quickNoteKeys = 'Super+Alt+N'
const { platform } = process

/** The user's desktop settings and the menus that change them. */
export class Preferences {
  readonly #ports: PreferencesPorts

  constructor(ports: PreferencesPorts) {
    this.#ports = ports
    const { colours, spelling, quickNoteKeys: hasKeys } = ports.settings.get()
    app.setAboutPanelOptions({
      applicationName: 'Quire',
      applicationVersion: appVersion,
      copyright: 'MIT licence, the Quire authors. What others wrote: Help, Licences.',
      iconPath: join(ports.built, 'icons/icon.png'),
    })
    nativeTheme.themeSource = colours
    checkSpelling(platform, spelling)
    if (hasKeys) this.#takeKeys()
    if (isLoginItemStale(platform)) void this.#openAtLogin(true)
    this.#showMenu()
  }

  choose(colours: Colours): void {
    this.#ports.settings.change({ colours })
    nativeTheme.themeSource = colours
  }

  async turn(name: keyof Switches, on: boolean): Promise<void> {
    const { settings } = this.#ports
    switch (name) {
      case 'keepsRunning':
        settings.change({ keepsRunning: on ? 'yes' : 'no' })
        break
      case 'atLogin':
        await this.#openAtLogin(on)
        break
      case 'quickNoteKeys':
        globalShortcut.unregister(quickNoteKeys)
        settings.change({ quickNoteKeys: on && this.#takeKeys() })
        if (on && !settings.get().quickNoteKeys) await ask(keysRefused)
        break
      case 'spelling':
        settings.change({ spelling: on && (await ask(dictionariesQuestion)) === 'fetch' })
        checkSpelling(platform, settings.get().spelling)
    }
    this.#showMenu()
  }

  /** Installs the window's context menu. */
  offerMenu(contents: WebContents): void {
    contents.on('context-menu', (_event, params) => {
      const isChecked = platform === 'darwin' || this.#ports.settings.get().spelling
      const template = contextTemplate(params, {
        correct: (word) => contents.replaceMisspelling(word),
        learn: (word) => contents.session.addWordToSpellCheckerDictionary(word),
        copy: (text) => clipboard.writeText(text),
        openLink: (address) => void openOutside(address),
        checkSpelling: isChecked ? null : () => void this.turn('spelling', true),
      })
      if (template.length > 0) Menu.buildFromTemplate(template).popup()
    })
  }

  async #openAtLogin(on: boolean): Promise<void> {
    try {
      openAtLogin(platform, on)
    } catch (error) {
      await ask(loginRefused(error instanceof Error ? error.message : String(error)))
    }
  }

  /** False: another app has the shortcut, or a Wayland desktop cannot identify this app. Electron gives no reason. */
  #takeKeys(): boolean {
    return globalShortcut.register(quickNoteKeys, () => this.#ports.windows.openQuick())
  }

  #showMenu(): void {
    const { settings, windows, notes, built } = this.#ports
    const { keepsRunning, quickNoteKeys: hasKeys, spelling } = settings.get()
    const switches = {
      keepsRunning: keepsRunning === 'yes',
      atLogin: opensAtLogin(platform),
      quickNoteKeys: hasKeys,
      spelling: platform === 'darwin' ? null : spelling,
    }
    const template = menuTemplate(platform, switches, {
      run: (id) => windows.run(id),
      turn: (name, on) => void this.turn(name, on),
      quickNote: () => windows.openQuick(),
      about: () => app.showAboutPanel(),
      licences: () => void openPath(licencesFile(built)),
      notesFolder: () => void openPath(notes),
    })
    Menu.setApplicationMenu(Menu.buildFromTemplate(template))
  }
}

/** Other programs cannot read inside the app's archive, so the file is stored next to it. */
function licencesFile(built: string): string {
  return join(app.isPackaged ? process.resourcesPath : built, 'licences.txt')
}

const dictionariesQuestion: Question<'fetch' | 'no'> = {
  message: 'Fetch dictionaries to check spelling?',
  detail:
    'Quire has none of its own. It would fetch one file for each of your languages, once, from a server of Google’s (redirector.gvt1.com). Nothing of your notes leaves this device.',
  ways: [
    ['Fetch', 'fetch'],
    ['Not now', 'no'],
  ],
  usual: 'fetch',
  cancel: 'no',
}

function loginRefused(why: string): Question<'fine'> {
  return {
    type: 'info',
    message: 'The system’s list of what starts at login could not be changed',
    detail: `${why}\n\nNothing else was changed.`,
    ways: [['OK', 'fine']],
    usual: 'fine',
    cancel: 'fine',
  }
}

const keysRefused: Question<'fine'> = {
  type: 'info',
  message: 'The system did not give Quire these keys',
  detail:
    'Another app may have them. Under Wayland you can set keys of your own in the system’s settings, for this command: quire --quick-note',
  ways: [['OK', 'fine']],
  usual: 'fine',
  cancel: 'fine',
}
