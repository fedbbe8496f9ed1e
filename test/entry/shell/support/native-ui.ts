/** Works the app's menus and file dialogs with the keyboard and the mouse. The main process is only asked what they hold. */
import type { Locator } from '@playwright/test'
import { noteHash } from '../../../../src-shared/ipc/note-address.ts'
import type { XWindow } from './display.ts'
import type { Machine } from './machine.ts'
import { Shell } from './shell.ts'
import { until } from './until.ts'

export class NativeUi {
  readonly shell: Shell
  readonly window: XWindow
  readonly #machine: Machine

  private constructor(machine: Machine, shell: Shell, window: XWindow) {
    this.#machine = machine
    this.shell = shell
    this.window = window
  }

  /** Starts the app and opens a new note with this text, without any input to the page. */
  static async withNote(machine: Machine, body: string): Promise<NativeUi & { noteId: string }> {
    const shell = Shell.start(machine)
    const window = await machine.display.window('Quire')
    await machine.display.drawn(window)
    const { id } = await (await shell.app.api()).call('POST /v1/notes', {}, { body })
    const ui = Object.assign(new NativeUi(machine, shell, window), { noteId: id })
    await ui.inPage(`location.hash = '${noteHash(id)}'`)
    await ui.enabled('note.link')
    await machine.display.focus(window)
    return ui
  }

  /** Unlike Playwright's `evaluate`, this is no gesture. */
  inPage(script: string): Promise<unknown> {
    return this.shell.run(
      ({ windows }, source) => windows()[0]?.webContents.executeJavaScript(source, false),
      script,
    )
  }

  async shows(text: string): Promise<void> {
    const script = `document.body.innerText.includes(${JSON.stringify(text)})`
    await this.shell.app.until(`the page to show ${text}`, () => this.inPage(script))
  }

  clipboard(): Promise<string> {
    return this.shell.run(({ electron }) => electron.clipboard.readText())
  }

  isEnabled(id: string): Promise<boolean | undefined> {
    return this.shell.run(
      ({ electron, findItem }, name) => findItem(electron.Menu.getApplicationMenu(), name)?.enabled,
      id,
    )
  }

  async enabled(id: string): Promise<void> {
    await this.shell.app.until(`${id} to be enabled`, () => this.isEnabled(id))
  }

  /** The X windows of the open menus, oldest first. */
  async menus(): Promise<XWindow[]> {
    const { display } = this.#machine
    const ids = await until('the list of windows', () =>
      // It fails if a window closes meanwhile.
      display.xdotool('search', '--onlyvisible', '--maxdepth', 1, '--name', '').catch(() => null),
    )
    const menus: XWindow[] = []
    for (const id of ids.split('\n').sort((a, b) => Number(a) - Number(b))) {
      const window = { id, title: 'a menu' }
      if ((await display.property(window, '_NET_WM_WINDOW_TYPE')).includes('MENU'))
        menus.push(window)
    }
    return menus
  }

  /** Waits until so many menus are open. */
  menusOpen(count: number): Promise<XWindow[]> {
    return until(`${count} open menus`, async () => {
      const menus = await this.menus()
      return menus.length === count && menus
    })
  }

  /** Chooses a command in the menu bar. Only Alt reaches the page, which is no gesture. */
  async choose(id: string): Promise<void> {
    const { display } = this.#machine
    await this.enabled(id)
    const [top, ...rows] = await this.#pathTo('bar', id)
    await display.focus(this.window)
    await this.#pageFocusIs(true)
    await display.keys('alt')
    await this.#pageFocusIs(false)
    await display.keys(...Array(top?.index).fill('Right'), 'Down')
    await this.#press(rows.map(({ key }) => key))
  }

  async #pageFocusIs(hasFocus: boolean): Promise<void> {
    await this.shell.app.until(
      `the page to ${hasFocus ? 'get' : 'lose'} the focus`,
      async () => (await this.inPage('document.hasFocus()')) === hasFocus,
    )
  }

  /** Returns the labels of the menu that opens. */
  async rightClick(target: Locator): Promise<string[]> {
    const { display } = this.#machine
    await target.waitFor()
    const box = await target.evaluate((element) => {
      const { left, top, width, height } = element.getBoundingClientRect()
      return { x: left + width / 2, y: top + height / 2, pageHeight: innerHeight }
    })
    const barHeight = (await display.bounds(this.window)).height - box.pageHeight
    await display.click(this.window, box.x, box.y + barHeight, 3)
    return this.contextLabels()
  }

  async contextLabels(): Promise<string[]> {
    await this.menusOpen(1)
    return this.shell.run(({ seen }) =>
      (seen.popupMenu?.items ?? []).flatMap(({ label }) => label.replace('&', '') || []),
    )
  }

  /** Chooses an item of the open context menu, by its id or label. */
  async chooseInContext(name: string): Promise<void> {
    await this.#press((await this.#pathTo('context', name)).map(({ key }) => key))
  }

  async closeMenu(): Promise<void> {
    await this.#machine.display.keys('Escape')
    await this.menusOpen(0)
  }

  async #press(keys: readonly string[]): Promise<void> {
    for (const [depth, key] of keys.entries()) {
      await this.menusOpen(depth + 1)
      await this.#machine.display.keys(key)
    }
    await this.menusOpen(0)
  }

  /** The position and the mnemonic of the row in each menu on the way. */
  async #pathTo(menu: 'bar' | 'context', name: string): Promise<{ index: number; key: string }[]> {
    const path = await this.shell.run(
      ({ electron, seen, findItem }, [which, wanted]) => {
        const steps = []
        let at = which === 'bar' ? electron.Menu.getApplicationMenu() : seen.popupMenu
        const found = findItem(at, wanted)
        while (found !== null && at) {
          const index = at.items.findIndex((row) => row === found || findItem(row.submenu, wanted))
          const row = at.items[index]
          steps.push({ index, key: /&(.)/.exec(row.label)[1].toLowerCase() })
          at = row.submenu
        }
        return steps
      },
      [menu, name] as const,
    )
    if (path.length === 0) throw new Error(`The menu has no item ${name}`)
    return path
  }

  /** Answers the file dialog with this title. Without a path, accepts what it proposes. */
  async answerFileDialog(title: string, path?: string): Promise<void> {
    const { display } = this.#machine
    const dialog = await this.fileDialog(title)
    if (path !== undefined) {
      await display.keys(title === 'Save' ? 'ctrl+a' : 'ctrl+l')
      await display.type(path)
    }
    await display.clickAccept(dialog)
  }

  async fileDialog(title: string): Promise<XWindow> {
    const { display } = this.#machine
    const dialog = await display.window(title)
    await display.drawn(dialog)
    await display.focus(dialog)
    return dialog
  }
}
