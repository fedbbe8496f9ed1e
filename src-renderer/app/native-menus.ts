/** The page's side of the desktop app's menus: which commands cannot run, what was right-clicked, and when Alt is meant for them. */
import { commands as entries } from '../../src-shared/ipc/commands.ts'
import type { ContextItem, DesktopMenus } from '../../src-shared/ipc/desktop.ts'
import { errorMessage } from '../bridge/bridge.ts'
import { itemsOffered } from '../bridge/context-items.ts'
import { isBehindDialog, isInField } from '../commands/behind-dialog.ts'
import type { Commands } from '../commands/commands.ts'
import { openDialogs } from '../ui/dialog.tsx'
import { manualRequest } from '../workspace/manual-link.tsx'
import type { Services } from '../workspace/services.ts'

export function followNativeMenus(services: Services, commands: Commands): void {
  const { menus } = services.bridge
  if (menus === null) return
  reportDisabled(menus, services, commands)
  describeClicks(menus, services, commands)
  menus.onManual((section) => manualRequest.set({ section }))
  keepAltChords()
}

/**
 * Electron moves the focus to the menu bar when Alt is let go, unless it saw another key in between. It sees none that the page has
 * handled, and no click, so what the user typed next would be lost.
 */
function keepAltChords(): void {
  let isAlone = false
  const isAlt = ({ code }: KeyboardEvent): boolean => code === 'AltLeft' || code === 'AltRight'
  const press = (event: KeyboardEvent | PointerEvent): void => {
    const isBareAlt =
      event instanceof KeyboardEvent && isAlt(event) && !event.shiftKey && !event.ctrlKey
    isAlone = isBareAlt && (isAlone || !event.repeat)
  }
  addEventListener('keydown', press, true)
  addEventListener('pointerdown', press, true)
  addEventListener('keyup', (event) => isAlt(event) && !isAlone && event.preventDefault(), true)
}

function reportDisabled(menus: DesktopMenus, services: Services, commands: Commands): void {
  const { bridge, store, browse, layout, workspace, selection } = services
  let reported: string | null = null
  let isDue = false
  const report = (): void => {
    isDue = false
    const disabled = entries
      .map(({ id }) => id)
      .filter((id) => isBehindDialog(id) || commands.disabledReason(id) !== null)
    if (disabled.join() === reported) return
    reported = disabled.join()
    void menus.setDisabled(disabled)
  }
  const reportSoon = (): void => {
    if (!isDue) setTimeout(report)
    isDue = true
  }
  const { editor } = workspace.editors
  for (const watched of [store, browse, layout, workspace, editor, selection.picked, openDialogs]) {
    watched.subscribe(reportSoon)
  }
  // A feature's own state is in none of these stores. It changes by a command, a click or a shortcut, and matters once the pointer
  // or Alt heads for the menu bar.
  bridge.onCommand(reportSoon)
  bridge.lock?.subscribe(reportSoon)
  for (const name of ['click', 'focusin', 'focusout']) addEventListener(name, reportSoon, true)
  addEventListener('keydown', (event) => hasModifier(event) && reportSoon(), true)
  document.documentElement.addEventListener('pointerleave', reportSoon)
  reportSoon()
}

function hasModifier({ altKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  return altKey || ctrlKey || metaKey
}

function describeClicks(
  menus: DesktopMenus,
  { workspace, notices }: Services,
  commands: Commands,
): void {
  let last: { readonly event: Event; readonly path: readonly EventTarget[] } | null = null
  const remember = (event: Event): void => {
    // The click may move the cursor into a link, whose element is then replaced.
    last = { event, path: event.composedPath() }
  }
  const reportingErrors = (item: ContextItem): ContextItem => ({
    ...item,
    run: () =>
      void Promise.resolve(item.run()).catch((error) => notices.notify(errorMessage(error))),
  })
  addEventListener('contextmenu', remember, true)
  menus.onContextMenu(() => {
    const view = workspace.editors.editor.get()
    const isInText = view !== null && last?.path.includes(view.contentDOM) === true && !isInField()
    return {
      items: last === null ? [] : itemsOffered(last.event).map(reportingErrors),
      isNoteText: isInText && commands.disabledReason('format.bold') === null,
    }
  })
}
