import { createContext, useContext, useEffect, useState, useSyncExternalStore } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { Durability, NoteSummary } from '../../src-shared/ipc/contract.ts'
import { type NameOf, useNameOf } from '../bridge/status.ts'
import { editing, type Reason, useUnconfirmed } from '../session/unconfirmed.ts'
import { classes } from '../ui/button.tsx'
import { formatList } from '../ui/number-format.ts'
import type { Provider } from '../ui/service.ts'
import { useSelected } from '../ui/store.ts'
import { useNow } from '../ui/time.ts'
import { settledMs } from '../ui/use-settled.ts'
import { overdueDays } from './unsent-edits.ts'
import './badge.css'

/** How long an edit may be on this device alone before the badge says for how long, in ms. */
const longWaitMs = 10 * 60_000

/** The badge names at most this many devices; its explanation names all. */
const carriersNamedMax = 2

const noNames: NameOf = () => null

function carrierNames({ carriedBy = [] }: Durability, nameOf: NameOf): string[] {
  return carriedBy.flatMap((id) => nameOf(id) ?? []).sort()
}

export function durabilityLabel(durability: Durability, nameOf = noNames): string {
  const { filesOn, members } = durability
  const carriers = carrierNames(durability, nameOf)
  if (carriers.length > 0)
    return t('Saved here and on {devices}', { devices: formatList(carriers, carriersNamedMax) })
  if (filesOn !== undefined)
    return t('Attachments on {synced} of {total} devices', { synced: filesOn, total: members })
  switch (durability.state) {
    case 'unsaved':
      return t('Not saved yet')
    case 'saved':
      return t('Saved here')
    case 'safe':
      return durability.holders === null
        ? t('Safe')
        : t('Safe ({synced} of {total})', { synced: durability.holders, total: members })
    case 'all':
      return members === 2 ? t('On both devices') : t('On all {total} devices', { total: members })
  }
}

/** The longer explanation of the badge. */
export function durabilitySentence(durability: Durability, nameOf = noNames): string {
  const { state, holders, members, filesOn } = durability
  const carriers = carrierNames(durability, nameOf)
  if (carriers.length > 0) {
    return t(
      'The latest change is saved on this device and on {devices}. It becomes safe when any of them syncs while more than half of your voting devices are online.',
      { devices: formatList(carriers) },
    )
  }
  if (state === 'unsaved') {
    return t(
      'The latest change couldn’t be saved to this device’s disk. It will be saved as soon as there is space.',
    )
  }
  if (filesOn !== undefined) {
    return t(
      'With its attachments, this note is on {synced} of your {total} devices. The others are still syncing them, or skip large ones.',
      { synced: filesOn, total: members },
    )
  }
  if (state === 'all') {
    return members === 2
      ? t('The latest change is saved on both devices.')
      : t('The latest change is saved on all your devices.')
  }
  if (state === 'safe') {
    return holders === null
      ? t(
          'The latest change is saved on at least two of your {total} devices. The others will sync when they’re online.',
          { total: members },
        )
      : t(
          'The latest change is saved on {synced} of your {total} devices. The others will sync when they’re online.',
          { synced: holders, total: members },
        )
  }
  if (members === 1) {
    return t(
      'The latest change is saved on this device. Add a second device to keep a copy there too.',
    )
  }
  return t(
    'The latest change is saved on this device. It will sync when enough of your devices are online.',
  )
}

/** Where a note's last edit is, and the words for that. A phone has rules of its own. */
export interface BadgeRules {
  /** Calls the listener when `durabilityOf` may answer differently for the same summary. */
  subscribe(listener: () => void): () => void
  durabilityOf(note: Pick<NoteSummary, 'id' | 'durability'>): Durability
  label(durability: Durability, nameOf?: NameOf): string
  sentence(durability: Durability, nameOf?: NameOf): string
}

const Rules = createContext<BadgeRules>({
  subscribe: () => () => {},
  durabilityOf: ({ durability }) => durability,
  label: durabilityLabel,
  sentence: durabilitySentence,
})

export function provideBadgeRules(rules: BadgeRules): Provider {
  return (children) => <Rules value={rules}>{children}</Rules>
}

/** The rules, and the note with the durability that they give it. */
export function useBadgeRules(summary: NoteSummary): readonly [BadgeRules, NoteSummary] {
  const rules = useContext(Rules)
  const durability = useSyncExternalStore(rules.subscribe, () => rules.durabilityOf(summary))
  return [rules, { ...summary, durability }]
}

export function isWaitingLong(note: NoteSummary, now: number): boolean {
  const { state, members, carriedBy } = note.durability
  if (carriedBy !== undefined) return false
  return state === 'saved' && members > 1 && now - Date.parse(note.updatedAt) > longWaitMs
}

/**
 * Shows lower durability at once, but higher durability only after `settledMs`. So the badge never overstates, and does not
 * flicker with every keystroke.
 */
function useSettled({ durability, updatedAt }: NoteSummary): Durability {
  const [displayed, setDisplayed] = useState(durability)
  const isBetter = safetyRank(durability) > safetyRank(displayed)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each further edit begins the moment anew.
  useEffect(() => {
    if (!isBetter) return setDisplayed(durability)
    const timer = setTimeout(() => setDisplayed(durability), settledMs)
    return () => clearTimeout(timer)
  }, [durability, isBetter, updatedAt])
  return isBetter ? displayed : durability
}

function safetyRank({ state, holders, carriedBy = [] }: Durability): number {
  const copies = (holders ?? 0) + carriedBy.length
  return { unsaved: -1, saved: 0, safe: 1_000, all: 1_000_000 }[state] + copies
}

interface BadgeProps {
  readonly note: NoteSummary
  readonly now: number
  /** Also shows why the note is not saved. */
  readonly full?: boolean
  /** Shows only while the note is not safe. A screen reader always gets its words. */
  readonly quiet?: boolean
}

export function Badge({ note: summary, now, full = false, quiet = false }: BadgeProps) {
  const [rules, note] = useBadgeRules(summary)
  const settled = useSettled(note)
  const notSaved = useNotSaved(note.id)
  const nameOf = useNameOf()
  if (notSaved !== null) return <NotSavedBadge notSaved={notSaved} full={full} />
  const waits = isWaitingLong(note, now)
  const isOverdue = waits && overdueDays(note.updatedAt, now) !== null
  const label = rules.label(settled, nameOf)
  const isCarried = settled.carriedBy !== undefined
  if (quiet && !needsMark(settled)) return <span className="visually-hidden">{label}</span>
  return (
    <span
      className={classes(
        'badge',
        settled.state,
        isOverdue && 'is-overdue',
        isCarried && 'is-carried',
      )}
      title={quiet && isCarried ? label : undefined}
    >
      <BadgeIcon durability={settled} waits={waits} />
      <span>{label}</span>
    </span>
  )
}

/** For a change of an attachment that has been only on this device since this time. */
export function PendingChangeBadge({ since }: { readonly since: string }) {
  const now = useNow()
  const label = t('Change saved here')
  const isOverdue = overdueDays(since, now) !== null
  return (
    <span className={classes('badge', isOverdue && 'is-overdue')} title={label}>
      <BadgeIcon
        durability={{ state: 'saved', holders: 1, members: 1 }}
        waits={now - Date.parse(since) > longWaitMs}
      />
      <span className="truncated">{label}</span>
    </span>
  )
}

/** Whether a list marks the note: until it is safe with its attachments, or saved with them on a lone device. */
export function needsMark({ state, members, filesOn }: Durability): boolean {
  if (state === 'safe' || state === 'all') return false
  return state === 'unsaved' || members > 1 || filesOn !== undefined
}

/** Whether a list's mark names devices or counts attachments, and so leaves no room for other words in its row. */
export function hasLongMark(durability: Durability): boolean {
  const { carriedBy = [], filesOn } = durability
  return carriedBy.length > 0 || (filesOn !== undefined && needsMark(durability))
}

/** Covers edits typed in this window. `id` is null for a tentative note. */
export function useNotSaved(id: string | null): Reason | null {
  const unconfirmed = useUnconfirmed()
  return useSelected(unconfirmed.notSaved, (known) => {
    if (!known?.notes.has(id)) return null
    return known.edited.has(id) ? editing : known
  })
}

export function NotSavedBadge({ notSaved, full }: { notSaved: Reason; full: boolean }) {
  const isEditing = notSaved === editing
  return (
    <span className={classes('badge', !isEditing && 'unsaved')} title={notSaved.reason}>
      <BadgeIcon durability={{ state: 'unsaved', holders: 0, members: 1 }} waits={false} />
      <span>{full || isEditing ? notSaved.label : t('Not saved yet')}</span>
    </span>
  )
}

/** Each state has its own shape: an empty ring, a clock, a ring with a dot if carried, a pie for the share of holders, a full disc with a tick. */
function BadgeIcon({ durability, waits }: Readonly<{ durability: Durability; waits: boolean }>) {
  return (
    <svg width="13" height="13" viewBox="0 0 14 14" aria-hidden="true">
      {durability.state === 'all' ? (
        <>
          <circle cx="7" cy="7" r="6.25" className="badge-fill" />
          <path d="M4.2 7.2 6.2 9.1 9.8 5.1" className="badge-tick" />
        </>
      ) : (
        <>
          <circle cx="7" cy="7" r="5.75" className="badge-ring" />
          {durability.state === 'safe' ? (
            <path d={slice(durability)} className="badge-fill" />
          ) : null}
          {durability.carriedBy ? <circle cx="7" cy="7" r="2" className="badge-fill" /> : null}
          {waits ? <path d="M7 4v3.2l2 1.3" className="badge-hands" /> : null}
        </>
      )}
    </svg>
  )
}

/** The share of the devices that hold it, clockwise from the top. */
function slice({ holders, members }: Durability): string {
  const share = Math.min(0.96, (holders ?? 2) / Math.max(members, 1))
  const angle = share * 2 * Math.PI
  const x = 7 + 4 * Math.sin(angle)
  const y = 7 - 4 * Math.cos(angle)
  return `M7 7V3A4 4 0 ${share > 0.5 ? 1 : 0} 1 ${x.toFixed(2)} ${y.toFixed(2)}Z`
}
