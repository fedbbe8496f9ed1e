/** The command that locks, the user's activity, and what a page does while its device is locked. */
import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessageOf, unlessLost } from '../../bridge/bridge.ts'
import { suspendHolding } from '../../ui/held-keys/held-keys.ts'
import { when } from '../../ui/store.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import './feature.css'

/** The least time between two reports of activity, in ms. */
const activeGapMs = 10_000
/** How long a browser's first render waits to hear whether the device is locked, in ms. */
const statusMsMax = 1_000

export function lockFeature(services: Services): Feature {
  const { bridge, notices, unconfirmed } = services
  const isEncrypted = (): boolean => bridge.lock?.get()?.isEncrypted === true
  const lock = async (): Promise<void> => {
    // The desktop app hides its windows first, and then asks for their edits.
    if (bridge.shell === 'browser') await unconfirmed.handOver()
    notices.report(await errorMessageOf(bridge.call('lock/lock', null)))
  }
  return {
    commands: {
      'app.lock': {
        run: () => void lock(),
        isOffered: isEncrypted,
        disabledReason: () => (isEncrypted() ? null : t('Only encrypted notes can be locked.')),
      },
    },
    start: () => {
      const { lock: status } = bridge
      if (status === undefined) return
      when(status, isEncrypted, () => {
        reportActivity(services)
        coverWhileLocked(services)
      })
    },
    prepare: async () => {
      if (bridge.shell === 'browser') await statusKnown(services)
    },
  }
}

function statusKnown({ bridge: { lock, connection } }: Services): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, statusMsMax)
    if (lock !== undefined) when(lock, () => lock.get() !== null, resolve)
    when(connection, () => ['lost', 'locked'].includes(connection.get().kind), resolve)
  })
}

/** Not `scroll`, which another device's edit can cause. */
function reportActivity({ bridge }: Services): void {
  let reportedAt = Number.NEGATIVE_INFINITY
  const report = ({ timeStamp }: Event): void => {
    if (timeStamp - reportedAt < activeGapMs || bridge.connection.get().kind !== 'open') return
    reportedAt = timeStamp
    bridge.call('lock/active', null).catch(unlessLost)
  }
  for (const name of ['keydown', 'beforeinput', 'pointerdown', 'wheel'])
    addEventListener(name, report, { capture: true, passive: true })
}

function coverWhileLocked(services: Services): void {
  const { connection } = services.bridge
  let cover: Promise<() => void> | null = null
  let hasShownNotes = false
  const follow = (): void => {
    const isLocked = connection.get().kind === 'device-locked'
    hasShownNotes ||= connection.get().kind === 'open'
    if (isLocked === (cover !== null)) return
    document.documentElement.toggleAttribute('data-locked', isLocked)
    suspendHolding(isLocked)
    void cover?.then((remove) => remove())
    cover = isLocked ? coverPage(services, hasShownNotes) : null
  }
  connection.subscribe(follow)
  follow()
}

/** A browser's page forgets its notes by loading again, unless it has text that the device has not confirmed [LK9]. */
async function coverPage(services: Services, hasShownNotes: boolean): Promise<() => void> {
  const { bridge, unconfirmed } = services
  for (const player of document.querySelectorAll<HTMLMediaElement>('audio, video')) player.pause()
  // What is hidden loses the focus with the next frame, maybe before the cover can note it.
  const focused = document.activeElement
  const loading = import('./lock-cover.tsx')
  const mayForget = hasShownNotes && bridge.shell === 'browser'
  if (!mayForget || (await unconfirmed.handOver()) !== null)
    return (await loading).showCover(bridge, focused)
  location.reload()
  return () => undefined
}
