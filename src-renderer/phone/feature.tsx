import { t } from '../../src-shared/i18n/translate.ts'
import type { PairedGuest } from '../../src-shared/ipc/guest.ts'
import { undeliveredText } from '../app/undelivered-keys.tsx'
import { provideBadgeRules } from '../notes/badge.tsx'
import { holdsText, undelivered } from '../ui/held-keys/held-keys.ts'
import { createStore, type Readable } from '../ui/store.ts'
import type { Feature } from '../workspace/feature.tsx'
import type { Services } from '../workspace/services.ts'
import type { GuestStore } from './guest-status.ts'
import { createNoteBadges } from './note-badges.ts'
import { OfflineVersions } from './offline-versions.tsx'
import { providePhone } from './phone-state.ts'
import { createPicks } from './picked/picks.ts'
import { ShareDialog } from './share-dialog.tsx'
import { shareCurrentNote } from './share-note.ts'
import { waitingShared } from './shared-text.ts'
import { SyncLine } from './sync-line.tsx'
import type { Updates } from './updates.ts'

interface Engine {
  readonly guest: GuestStore
  readonly updates: Updates
  /** One worker after another has stopped. */
  readonly isFailing: Readable<boolean>
}

/** What the window has only on a paired phone. */
export function phoneFeature(services: Services, engine: Engine): Feature {
  const { updates, isFailing } = engine
  const { sessions, notices, dialogs, editRecovery, unconfirmed, workspace } = services
  const guest = whilePaired(engine.guest)
  const picks = createPicks(services)
  const badges = createNoteBadges({ guest, sessions, picks })
  const mayBeEvicted = createStore(false)
  /** Keys that the worker has not confirmed when the page goes are stored for the next one. */
  const update = async (): Promise<void> => {
    await unconfirmed.handOver()
    if (editRecovery.now() && !unconfirmed.isAtRisk()) updates.apply()
    else notices.notify(t('Your latest edits aren’t saved yet. Try again in a moment.'))
  }
  const start = (): void => {
    let wasHidden = false
    keepUndelivered(services)
    // A phone ends an app in the background without `pagehide`.
    document.addEventListener('visibilitychange', () => {
      if (document.visibilityState === 'visible') return
      wasHidden = true
      editRecovery.now()
      workspace.save()
    })
    // After the background, iOS may give the storage back only to a new page.
    isFailing.subscribe(() => {
      if (isFailing.get() && wasHidden && editRecovery.now()) location.reload()
    })
    void isStorageKept().then((isKept) => mayBeEvicted.set(!isKept))
    const shared = waitingShared()
    if (shared !== null) dialogs.open((props) => <ShareDialog {...props} shared={shared} />)
  }
  return {
    commands: { 'note.share': () => void shareCurrentNote(services) },
    slots: { belowList: SyncLine, aboveVersions: OfflineVersions },
    providers: [
      provideBadgeRules(badges),
      providePhone({
        guest,
        unsentCount: badges.unsentCount,
        mayBeEvicted,
        picks,
        updates: { isReady: updates.isReady, apply: update },
      }),
    ],
    start,
    prepare: picks.load,
  }
}

/** A restarted worker may find its storage empty or damaged. The screens for that come before the window, so the page reloads. */
function whilePaired(status: GuestStore): Readable<PairedGuest> {
  const paired = createStore(status.get() as PairedGuest)
  status.subscribe(() => {
    const next = status.get()
    if (next?.kind === 'paired') paired.set(next)
    else location.reload()
  })
  return paired
}

async function isStorageKept(): Promise<boolean> {
  return (await navigator.storage?.persist?.().catch(() => false)) ?? false
}

const undeliveredKey = 'undelivered'

/** A phone ends a hidden page without asking. Text that is held or offered then is kept as a draft, which the next page offers [V36]. */
function keepUndelivered({ drafts, editRecovery }: Services): void {
  const store = (): void => {
    const text = undeliveredText()
    // Keys that have reached their note leave the draft.
    editRecovery.now()
    if (text === '') drafts.discard(undeliveredKey)
    else
      drafts.type(
        undeliveredKey,
        { note: null, field: { kind: 'other', label: t('Typed text') } },
        text,
      )
    void drafts.flush()
  }
  /** A moment later, when keys that were given up are on offer. */
  const follow = (): void => {
    if (drafts.get().has(undeliveredKey)) queueMicrotask(store)
  }
  document.addEventListener('visibilitychange', store)
  addEventListener('pagehide', store)
  holdsText.subscribe(follow)
  undelivered.subscribe(follow)
}
