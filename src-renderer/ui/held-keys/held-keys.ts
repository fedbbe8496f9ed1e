/** Queues keys while the focus is moving to a target that is not ready, and then delivers them all in order. See README.md. */
import { createStore } from '../store.ts'
import { type HeldInput, textOf } from './held-input.ts'
import { hasLostFocus, isComposing, removeField, showField } from './holding-field.ts'
import { overdueMs, waitMsMax } from './limits.ts'
import { replay } from './replay.ts'

/** `over`: the target has the focus, or takes none. `failed`: it will never open. */
export type WaitState = 'waiting' | 'over' | 'failed'

interface WaitOptions {
  /** Nothing opens later, so the user may move on: while no key is held, the wait ends if the focus goes elsewhere. */
  readonly yields?: boolean
}

interface Wait extends WaitOptions {
  readonly check: () => WaitState
}

/** A hidden window gets no frames, so a timer checks. */
const checkMs = 15

/** Typed text that has reached no target. `isInterrupted`: the user may still be typing. */
export const undelivered = createStore<{
  readonly text: string
  readonly isInterrupted: boolean
} | null>(null)

/** Whether the queue has typed text, which is nowhere else yet. */
export const holdsText = createStore(false)

const waits = new Set<Wait>()
/** A function is a command that waits its turn. */
let held: (HeldInput | (() => void))[] = []
/** When a key was last held, or a wait ended. */
let progressAt = 0
let waitingSince = 0
let isDelivering = false
let isSuspended = false
let timer: ReturnType<typeof setTimeout> | undefined

/** Holds keys back until `check` ends the wait. It is called at once and then repeatedly, and may move the focus. */
export function keysWaitUntil(check: () => WaitState, options: WaitOptions = {}): void {
  const state = isComposing() ? 'waiting' : check()
  if (state === 'over' || isSuspended) return
  if (waits.size === 0) waitingSince = performance.now()
  waits.add({ ...options, check: state === 'failed' ? () => state : check })
  clearTimeout(timer)
  // Later than what the current event renders, which may give the focus back to where it was.
  timer = setTimeout(advance)
}

/** Keys wait for work that ends by opening something. It resolves to false if it could not. */
export function keysWaitFor(work: Promise<boolean>, options?: WaitOptions): void {
  let state: WaitState = 'waiting'
  keysWaitUntil(() => state, options)
  void work
    .then((isOpened) => {
      state = isOpened ? 'over' : 'failed'
    })
    .finally(() => {
      if (state === 'waiting') state = 'failed'
    })
}

/** Runs `action` as soon as it can run, and before the keys that were typed after it. */
export function runWhen(isReady: () => boolean, action: () => void): void {
  if (isReady()) return action()
  held.unshift(action)
  publishQueue()
  progressAt = performance.now()
  keysWaitUntil(() => (isReady() ? 'over' : 'waiting'))
}

export function isWaiting(): boolean {
  return waits.size > 0
}

export function isOverdue(): boolean {
  return waits.size > 0 && performance.now() - waitingSince > overdueMs
}

export function isHolding(): boolean {
  return waits.size > 0 || held.length > 0 || isDelivering
}

/** Whether a command that navigates elsewhere may run before the wait is over. */
export function canMoveOn(): boolean {
  return held.length === 0 && !isDelivering && [...waits].every(({ yields }) => yields)
}

export function hold(input: HeldInput | (() => void)): void {
  progressAt = performance.now()
  held.push(input)
  publishQueue()
}

function publishQueue(): void {
  holdsText.set(heldText().trim() !== '')
  // Tells a program that drives the window whether its keys have arrived.
  document.body.toggleAttribute('data-holds-keys', held.length > 0)
}

/** Runs a command from the native menu, which has no key event, in order with the held keys. */
export function inTurn(action: () => void, mayOvertake: boolean): void {
  if (!isHolding() || (mayOvertake && canMoveOn())) action()
  else hold(action)
}

/** Ends the waits that are over, and delivers the held keys after the last one. */
export function advance(): void {
  clearTimeout(timer)
  if (!isComposing()) checkWaits()
  if (waits.size > 0 || isComposing()) {
    showField(heldText())
    timer = setTimeout(advance, checkMs)
    return
  }
  removeField()
  if (held.length > 0 && !isDelivering) void deliver()
}

function checkWaits(): void {
  const hasMovedOn = held.length === 0 && hasLostFocus()
  for (const wait of waits) {
    const state = wait.yields && hasMovedOn ? 'over' : wait.check()
    if (state === 'waiting') continue
    waits.delete(wait)
    progressAt = performance.now()
    // Work that is still going on may have replaced this target by its own.
    const isReplaced = wait.yields && [...waits].some(({ yields }) => !yields)
    if (state === 'failed' && !isReplaced && held.length > 0) giveUp()
  }
  if (waits.size > 0 && held.length > 0 && performance.now() - progressAt > waitMsMax) giveUp()
}

/** Ends all waits, and offers the held text to the user. */
export function giveUp(): void {
  const text = heldText()
  held = []
  publishQueue()
  waits.clear()
  removeField()
  offer(text, true)
}

/** While the lock screen shows, keys are a passphrase, and must never wait for a note. */
export function suspendHolding(isNowSuspended: boolean): void {
  isSuspended = isNowSuspended
  if (isSuspended) giveUp()
}

/** An earlier text that is still on offer stays before it. */
function offer(text: string, isInterrupted: boolean): void {
  if (text.trim() === '') return
  const earlier = undelivered.get()
  undelivered.set({ text: earlier === null ? text : `${earlier.text}\n${text}`, isInterrupted })
}

export function heldText(): string {
  return textOf(held.filter((input) => typeof input !== 'function'))
}

/** Stops at a key that starts another wait. */
async function deliver(): Promise<void> {
  isDelivering = true
  const refused: HeldInput[] = []
  try {
    // A task for each key, like real ones: an update that is still due would make the editor forget the text.
    for (await nextTask(); waits.size === 0; await nextTask()) {
      const input = held.shift()
      if (input === undefined) break
      if (typeof input === 'function') input()
      else if (!(await replay(input))) refused.push(input)
    }
  } finally {
    isDelivering = false
    publishQueue()
    progressAt = performance.now()
  }
  offer(textOf(refused), false)
}

/** Unlike a timer, it is not slowed down when it is repeated. */
function nextTask(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel()
  return new Promise((resolve) => {
    port1.onmessage = resolve
    port2.postMessage(null)
  })
}
