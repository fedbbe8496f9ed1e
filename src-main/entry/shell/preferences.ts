import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { app, globalShortcut, nativeTheme } from 'electron'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import type { LanguageSetting } from '../../../src-shared/i18n/languages.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type {
  ChangedShortcuts,
  DesktopOptionName,
  DesktopOptions,
} from '../../../src-shared/ipc/desktop.ts'
import { appVersion } from '../../app/version.ts'
import { channels } from './channels.ts'
import { type Colors, SettingsFile } from './desktop-settings.ts'
import { applyLanguage } from './language.ts'
import { canMinimize, hasGlobalShortcuts, isWayland } from './linux-session.ts'
import { isLoginItemStale, openAtLogin, opensAtLogin } from './login-item.ts'
import { menuTemplate } from './menu.ts'
import { openPath } from './outside.ts'
import { ownCollection, quickNoteCollection } from './own-collection.ts'
import { checkSpelling } from './pages.ts'
import { notice, type Question, showQuestion } from './question.ts'
import { quickNoteShortcut } from './quick-note-shortcut.ts'
import { WindowMenus } from './window-menus.ts'
import type { Windows } from './windows.ts'

export interface PreferencesPorts {
  readonly settings: SettingsFile
  readonly windows: Windows
  /** The folder of the notes. */
  readonly notes: string
  /** The folder of the built files. */
  readonly built: string
  languageChanged(): void
  openQuickNote(): void
}

const { platform } = process
const quickNote = quickNoteShortcut(platform)
/** The collection that had the shortcut lets go of it when it has read the list. These are the pauses before each try, in ms. */
const takeOverWaitsMs = [0, 1_500, 3_000, 10_000]

/** The user's desktop settings and the menus that change them. */
export class Preferences {
  readonly menus: WindowMenus
  readonly #ports: PreferencesPorts
  #isApplied = false

  constructor(ports: PreferencesPorts) {
    this.#ports = ports
    this.menus = new WindowMenus({
      front: () => ports.windows.front,
      shortcuts: () => ports.settings.get().shortcuts,
      spellingSwitch: () =>
        this.options.spelling === false ? () => void this.turn('spelling', true) : null,
    })
    const { colours, spelling } = ports.settings.get()
    nativeTheme.themeSource = colours
    checkSpelling(platform, spelling)
  }

  /** Sets up what a hidden window does not need yet: the menu bar, the shortcut and the start at login. Only the first call acts. */
  apply(): void {
    if (this.#isApplied) return
    this.#isApplied = true
    // On Wayland the desktop answers later. Before Electron had this event, `register` gave the answer.
    globalShortcut.on?.('registration-resolved', (_accelerator, isBound) => {
      if (!isBound && this.#wantsShortcut) void this.#giveUpShortcut()
    })
    if (this.#wantsShortcut) this.#registerShortcut()
    if (isLoginItemStale(platform)) void this.#openAtLogin(true)
    this.#showMenu()
  }

  get #wantsShortcut(): boolean {
    return this.#ports.settings.get().quickNoteKeys && quickNoteCollection() === null
  }

  /** The shortcut moves with the quick notes. `before`: the folder of the collection that took them until now. */
  async followCollections(before: string): Promise<void> {
    const isMoved = before !== ownCollection().list.quickNote
    const isHere = quickNoteCollection() === null
    if (!isHere) globalShortcut.unregister(quickNote.accelerator)
    else if (isMoved && ownCollection().isListed) {
      const { quickNoteKeys } = new SettingsFile(`${before}-window`).get()
      this.#ports.settings.change({ quickNoteKeys })
    }
    this.#publishOptions()
    if (isMoved) await this.#takeShortcutOver()
  }

  async #takeShortcutOver(): Promise<void> {
    for (const ms of takeOverWaitsMs) {
      await wait(ms, null, { ref: false })
      if (!this.#wantsShortcut || globalShortcut.isRegistered(quickNote.accelerator)) return
      this.#registerShortcut()
    }
  }

  async #giveUpShortcut(): Promise<void> {
    await this.turn('quickNoteKeys', false)
    await showQuestion(shortcutUnavailable(), this.#ports.windows.front)
  }

  get options(): DesktopOptions {
    const { keepsRunning, asksBeforeQuitting, quickNoteKeys, reminders, spelling } =
      this.#ports.settings.get()
    const isMac = platform === 'darwin'
    return {
      keepsRunning: isMac ? null : keepsRunning === 'yes',
      asksBeforeQuitting,
      atLogin: opensAtLogin(platform),
      quickNoteKeys: quickNoteCollection() === null ? quickNoteKeys : null,
      reminders,
      spelling: isMac ? null : spelling,
      quickNoteKeysLabel: quickNote.label,
    }
  }

  choose(colours: Colors): void {
    this.#ports.settings.change({ colours })
    nativeTheme.themeSource = colours
  }

  async setLanguage(language: LanguageSetting): Promise<void> {
    const { settings, languageChanged } = this.#ports
    if (language === settings.get().language) return
    settings.change({ language })
    await applyLanguage(language)
    this.#showMenu()
    languageChanged()
  }

  setShortcuts(shortcuts: ChangedShortcuts): void {
    const { settings } = this.#ports
    if (JSON.stringify(shortcuts) === JSON.stringify(settings.get().shortcuts)) return
    settings.change({ shortcuts })
    this.#showMenu()
  }

  async turn(name: DesktopOptionName, on: boolean): Promise<void> {
    const { settings, windows } = this.#ports
    switch (name) {
      case 'keepsRunning':
        settings.change({ keepsRunning: on ? 'yes' : 'no' })
        break
      case 'atLogin':
        await this.#openAtLogin(on)
        break
      case 'quickNoteKeys':
        globalShortcut.unregister(quickNote.accelerator)
        settings.change({
          quickNoteKeys: on && (await hasGlobalShortcuts()) && this.#registerShortcut(),
        })
        if (on && !settings.get().quickNoteKeys)
          await showQuestion(shortcutUnavailable(), windows.front)
        break
      case 'asksBeforeQuitting':
      case 'reminders':
        settings.change({ [name]: on })
        break
      case 'spelling': {
        const isEnabled =
          on && (await showQuestion(dictionariesQuestion(), windows.front)) === 'download'
        settings.change({ spelling: isEnabled })
        checkSpelling(platform, isEnabled)
      }
    }
    this.#publishOptions()
  }

  #publishOptions(): void {
    this.#showMenu()
    const { options } = this
    for (const { webContents } of this.#ports.windows.all)
      webContents.send(channels.optionsChanged, options)
  }

  async #openAtLogin(on: boolean): Promise<void> {
    try {
      openAtLogin(platform, on)
    } catch (error) {
      const failure = notice(t('Couldn’t change “Start at login”'), errorText(error))
      await showQuestion(failure, this.#ports.windows.front)
    }
  }

  /** False: another app may have the shortcut; Electron gives no reason. On Wayland, true means only that the desktop was asked. */
  #registerShortcut(): boolean {
    return globalShortcut.register(quickNote.accelerator, () => this.#ports.windows.openQuick())
  }

  #showMenu(): void {
    const { settings, windows, notes, built, openQuickNote } = this.#ports
    app.setAboutPanelOptions({
      applicationName: 'Quire',
      applicationVersion: appVersion,
      copyright: t('© The Quire authors. MIT license.'),
      iconPath: app.isPackaged ? besideArchive('icon.png') : join(built, 'icons/icon.png'),
    })
    const licenses = app.isPackaged ? besideArchive('licences.txt') : join(built, 'licences.txt')
    const state = {
      options: this.options,
      shortcuts: settings.get().shortcuts,
      canMinimize: canMinimize(),
    }
    const template = menuTemplate(platform, state, {
      run: (id) => windows.run(id),
      turn: (name, on) => void this.turn(name, on),
      quickNote: openQuickNote,
      about: () => app.showAboutPanel(),
      licenses: () => void openPath(licenses),
      notesFolder: () => void openPath(notes),
    })
    this.menus.setBar(template)
  }
}

/** GTK and other programs cannot read inside the app's archive, so electron-builder.yml puts their files next to it. */
function besideArchive(name: string): string {
  return join(process.resourcesPath, name)
}

function dictionariesQuestion(): Question<'download' | 'no'> {
  return {
    message: t('Download dictionaries to check spelling?'),
    detail: t(
      'Quire downloads one dictionary for each of your languages from Google (redirector.gvt1.com). Your notes are not sent anywhere.',
    ),
    choices: [
      [t('Download'), 'download'],
      [t('Not now'), 'no'],
    ],
    usual: 'download',
    cancel: 'no',
  }
}

function shortcutUnavailable(): Question<'ok'> {
  const command = 'quire --quick-note'
  return notice(
    t('Couldn’t set the quick note shortcut'),
    isWayland()
      ? t(
          'On this desktop, assign a shortcut in the system settings, with this command: {command}',
          { command },
        )
      : t(
          'Another app may be using it. You can assign your own shortcut in the system settings, with this command: {command}',
          { command },
        ),
  )
}
