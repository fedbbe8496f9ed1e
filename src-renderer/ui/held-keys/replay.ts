/** Replays a held input on the focused element. Browsers perform no default action for synthetic events, so that is done here. */
import { isApple, matches } from '../keys.ts'
import type { HeldInput, Press } from './held-input.ts'

const likeReal = { bubbles: true, cancelable: true, composed: true } as const

let isBusy = false

/** Some browsers send real events for what a replayed key does. */
export function isReplaying(): boolean {
  return isBusy
}

/** False if the input has text that no element accepted. */
export async function replay(input: HeldInput): Promise<boolean> {
  const { press } = input
  // What the listeners leave for a microtask comes before the browser's part.
  if (press !== null && !(await send(new KeyboardEvent('keydown', { ...press, ...likeReal }))))
    return true
  isBusy = true
  try {
    return perform(input)
  } finally {
    isBusy = false
  }
}

function perform({ press, text, pasted }: HeldInput): boolean {
  if (pasted !== undefined) {
    const paste = new ClipboardEvent('paste', { clipboardData: pasted, ...likeReal })
    return !send(paste) || type(text)
  }
  if (text === ' ' && keyTarget().matches(pressable)) keyTarget().click()
  else if (text !== '') return type(text)
  else if (press !== null) actOn(press)
  return true
}

const pressable = 'button, summary, input[type="checkbox"], input[type="radio"]'

function keyTarget(): HTMLElement {
  const element = document.activeElement
  return element instanceof HTMLElement ? element : document.body
}

/** False: a listener has handled it. */
function send(event: Event): boolean {
  return keyTarget().dispatchEvent(event)
}

function isEditing(): boolean {
  return keyTarget().matches(':read-write')
}

function type(text: string): boolean {
  if (!isEditing()) return false
  const before = new InputEvent('beforeinput', { inputType: 'insertText', data: text, ...likeReal })
  return !send(before) || document.execCommand('insertText', false, text)
}

function actOn(press: Press): void {
  if (press.key === 'Enter') enter()
  else if (press.key === 'Tab') tab(press.shiftKey ? -1 : 1)
  else if (press.key === 'Escape') cancel()
  else if (isEditing()) edit(press)
}

function enter(): void {
  const element = keyTarget()
  if (element instanceof HTMLInputElement) element.form?.requestSubmit()
  else if (isEditing()) document.execCommand('insertLineBreak')
  else if (element.matches('button, summary, a[href]')) element.click()
}

function tab(step: -1 | 1): void {
  const scope = keyTarget().closest('dialog') ?? document.body
  const stops = [...scope.querySelectorAll<HTMLElement>('*')].filter(
    (each) =>
      each === keyTarget() ||
      ((each.tabIndex >= 0 || each.contentEditable === 'true') &&
        !each.matches(':disabled, [inert] *') &&
        each.getClientRects().length > 0),
  )
  const next = stops.at((stops.indexOf(keyTarget()) + step) % stops.length)
  next?.focus()
  if (next instanceof HTMLInputElement) next.select()
}

function cancel(): void {
  const popover = document.querySelector<HTMLElement>('[popover="auto"]:popover-open')
  const dialog = keyTarget().closest('dialog')
  if (popover !== null) popover.hidePopover()
  else dialog?.dispatchEvent(new Event('cancel', { cancelable: true }))
}

const editingCommands = {
  'CmdOrCtrl+A': 'selectAll',
  'CmdOrCtrl+C': 'copy',
  'CmdOrCtrl+X': 'cut',
  'CmdOrCtrl+Z': 'undo',
  'CmdOrCtrl+Shift+Z': 'redo',
}

/** The direction of each key, and how far it goes without a modifier. */
const moves: Readonly<Record<string, readonly [string, string]>> = {
  ArrowLeft: ['left', 'character'],
  ArrowRight: ['right', 'character'],
  ArrowUp: ['backward', 'line'],
  ArrowDown: ['forward', 'line'],
  Home: ['backward', 'lineboundary'],
  End: ['forward', 'lineboundary'],
}

function edit(press: Press): void {
  const isByWord = isApple() ? press.altKey : press.ctrlKey
  const move = moves[press.key]
  if (move !== undefined) {
    const [direction, unit] = move
    const reach = press.metaKey ? 'lineboundary' : isByWord && unit === 'character' ? 'word' : unit
    getSelection()?.modify(press.shiftKey ? 'extend' : 'move', direction, reach)
  } else if (press.key === 'Backspace' || press.key === 'Delete') {
    const isBack = press.key === 'Backspace'
    if (isByWord && getSelection()?.type === 'Caret')
      getSelection()?.modify('extend', isBack ? 'backward' : 'forward', 'word')
    document.execCommand(isBack ? 'delete' : 'forwardDelete')
  } else {
    const command = Object.entries(editingCommands).find(([keys]) => matches(keys, press))
    if (command !== undefined) document.execCommand(command[1])
  }
}
