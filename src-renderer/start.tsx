import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { closing } from './editor/hang-mark.ts'
import { panelDrafts } from './editor/properties/use-property-draft.ts'
import { keepFocus } from './ui/keep-focus.ts'
import { until } from './ui/store.ts'
import { isNoteComing, missingReason, wrongKindReason } from './workspace/command-needs.ts'
import { followTitle } from './workspace/window-title.ts'
import '@fontsource-variable/inter/wght.css'
import '@fontsource-variable/source-serif-4/wght.css'
import '@fontsource-variable/source-serif-4/wght-italic.css'
import '@fontsource-variable/jetbrains-mono/wght.css'
import './styles/tokens.css'
import './styles/accents.css'
import './styles/elements.css'
import './styles/touch.css'
import { App } from './app/app.tsx'
import { createServices } from './app/create-services.ts'
import { createFeatures } from './app/features.ts'
import { closeQuickNoteOnEscape } from './app/quick-note.ts'
import { resumeWriting } from './app/resume-writing.ts'
import { followSystemBack } from './app/system-back.ts'
import { takesKeys } from './app/takes-keys.ts'
import { guardUndelivered } from './app/undelivered-keys.tsx'
import { openBridge, type WindowBridge } from './bridge/bridge.ts'
import { createCommands } from './commands/commands.ts'
import { notInBrowser, notOnPhone } from './commands/phone-commands.ts'
import { editorExtensions } from './editor/editor-setup.ts'
import { finishTitleLine } from './features/links/title-line.ts'
import { applyAppearance } from './features/settings/appearance.ts'
import type { PhoneStart } from './phone/boot.tsx'
import { shortenParseSlices } from './session/parse-slices.ts'
import { loadDeferred } from './ui/deferred.tsx'
import { keysWaitFor } from './ui/held-keys/held-keys.ts'
import { listenForLongPress } from './ui/long-press.ts'
import { nonceOfPage } from './ui/nonce.ts'
import { watchPointer } from './ui/pointer.ts'
import { isTouch } from './ui/touch.ts'
import { followVisibleArea } from './ui/visible-area.ts'
import { followAddress } from './workspace/address.ts'
import type { Feature } from './workspace/feature.tsx'
import type { Services } from './workspace/services.ts'
import { activePage } from './workspace/tabs.ts'

/** How long the first render waits for fonts, in ms. They are local, and a short wait is better than a layout shift. */
const facesMsMax = 400

/** How long a desktop window stays hidden so that it appears with its list, in ms. */
const listMsMax = 1_000

/** How long menus and Settings may wait for an idle moment to load, in ms. */
const deferredMsMax = 1_000

/** Imported from here, the phone's part takes no styles out of the window's file, and follows them in the cascade. */
export async function startPhone(start: PhoneStart): Promise<void> {
  const { boot } = await import('./phone/boot.tsx')
  await boot(start, startWindow)
}

/** A phone brings its own bridge, and features that no other shell loads. */
export async function startWindow(
  bridge: WindowBridge = openBridge(),
  shellFeatures: (services: Services) => readonly Feature[] = () => [],
): Promise<void> {
  shortenParseSlices()

  applyAppearance()
  const services = createServices(bridge)
  const { notices, sessions, drafts, workspace, unconfirmed, editRecovery } = services
  const features = [...createFeatures(services), ...shellFeatures(services)]
  const commands = createCommands(
    features.flatMap((feature) => feature.commands ?? []),
    {
      notices,
      leftOut: commandsLeftOut(bridge),
      missing: (needs) => missingReason(needs, services),
      wrongKind: (command) => wrongKindReason(command, services.workspace),
      isNoteComing: () => isNoteComing(services),
      commitDrafts: () => drafts.commitAll(),
    },
  )
  sessions.configure([
    editorExtensions(nonceOfPage()),
    panelDrafts.of(drafts),
    features.map(({ editor = [] }) => editor),
  ])
  workspace.start()
  followAddress(services)
  followTitle(services)
  closeQuickNoteOnEscape(services)
  keepFocus(document.body, '[data-pane]')
  watchPointer()
  if (isTouch() && bridge.shell !== 'desktop') {
    followSystemBack(services)
    followVisibleArea()
    listenForLongPress()
  }
  guardUndelivered(unconfirmed)
  resumeWriting(services)
  for (const feature of features) feature.start?.()

  const commitDrafts = (): void => {
    drafts.commitAll()
    void drafts.flush()
  }
  // A hidden page may be ended without another event. Its user may also come back, so nothing is committed.
  document.addEventListener('visibilitychange', () => void drafts.flush())
  // A browser does not wait for a flush: store the edits for a reload and make it ask the user. The desktop shell asks by itself.
  addEventListener('beforeunload', (event) => {
    commitDrafts()
    const isSaved = editRecovery.now()
    const mayLose = bridge.connection.get().kind !== 'elsewhere' && unconfirmed.isAtRisk()
    if (bridge.shell === 'browser' && (mayLose || !isSaved)) event.preventDefault()
  })
  // Reload if a different device answers. Unsent edits stay in the tab's storage for the original device.
  bridge.connection.subscribe(() => {
    if (bridge.connection.get().kind === 'elsewhere') location.reload()
  })
  addEventListener('pagehide', () => {
    commitDrafts()
    editRecovery.now()
  })
  bridge.onLeaving(async () => {
    const left = await unconfirmed.handOver().finally(closing)
    // The desktop app quits without a `pagehide`. A property's draft has moved the cursor by now.
    workspace.save()
    if (left === null) await finishTitleLine(services)
    return left
  })

  const container = document.getElementById('page')
  if (container === null) return
  await Promise.allSettled([facesLoaded(), ...features.map((feature) => feature.prepare?.())])
  // At once: the keys that were typed meanwhile follow, and may be shortcuts.
  flushSync(() =>
    createRoot(container).render(
      <App services={services} features={features} commands={commands} />,
    ),
  )
  if (bridge.shell === 'desktop') void showWindow(services)
  void listAnswered(services).then(loadWhenIdle)
}

function commandsLeftOut({ shell, collections }: WindowBridge): typeof notOnPhone | undefined {
  if (shell === 'phone') return notOnPhone
  return collections === undefined ? notInBrowser : undefined
}

/** The shell shows the window earlier if it has a question, and the user may type as soon as that is answered. */
async function showWindow(services: Services): Promise<void> {
  const { bridge, workspace } = services
  const answered = listAnswered(services).then(() => true)
  if (activePage(workspace.get()).kind === 'empty') keysWaitFor(answered, { yields: true })
  await Promise.race([answered, wait(listMsMax)])
  await takesKeys(services)
  bridge.ready()
}

function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}

function loadWhenIdle(): void {
  // Safari has no idle callback.
  if (typeof requestIdleCallback === 'function')
    requestIdleCallback(loadDeferred, { timeout: deferredMsMax })
  else setTimeout(loadDeferred, deferredMsMax)
}

/** Until then the window is idle only because it waits for the device, which needs the processor more. */
function listAnswered({ store }: Services): Promise<void> {
  return until(store, () => store.get().phase !== 'loading' || store.get().first.length > 0)
}

/** Loads the text and UI fonts before the first render, because the editor caches its text measurements. */
async function facesLoaded(): Promise<void> {
  const faces = ['Inter', 'Source Serif 4', 'JetBrains Mono']
  await Promise.race([
    Promise.allSettled(faces.map((face) => document.fonts.load(`1em "${face} Variable"`))),
    wait(facesMsMax),
  ])
}
