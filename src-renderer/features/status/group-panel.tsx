import { CloudOff, Settings2 } from 'lucide-react'
import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { isCatchingUp } from '../../../src-shared/ipc/join-progress.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { useUnconfirmed } from '../../session/unconfirmed.ts'
import { classes, IconButton } from '../../ui/button.tsx'
import { Dot } from '../../ui/dot.tsx'
import { useStore } from '../../ui/store.ts'
import { relativeTime, useNow } from '../../ui/time.ts'
import { useLayout } from '../../workspace/layout-store.ts'
import { memberLabel, withLeader } from './member-label.ts'
import { useSentence } from './use-sentence.ts'
import './group-panel.css'

/** The upper part of the sidebar: the status sentence, and one line per device. */
export function GroupPanel() {
  const { run } = useCommands()
  const isDevicesVisible = useStore(useLayout()).screen === 'devices'
  const status = useStatus()
  const isLost = useStore(useBridge().connection).kind === 'lost'
  const unsaved = useStore(useUnconfirmed().notSaved)
  const saved = useSentence(status, isLost)
  // Never delayed, in either direction: the badges show the same store at once.
  const settled =
    unsaved === null ? saved : t('Not saved yet. {reason}', { reason: unsaved.reason })
  // At medium widths the device list is collapsed until the user expands it.
  const [isOpen, setOpen] = useState(false)
  const onDevices = () => run('devices.open')
  const members = status?.members.filter((member) => !member.removed) ?? []
  return (
    <section className={classes('group', isOpen && 'is-open')} aria-label={t('Your devices')}>
      <div className="group-sentence" role="status" aria-live="polite">
        {isLost ? <CloudOff size={15} aria-hidden className="group-lost" /> : null}
        <p>{settled ?? t('Checking your devices…')}</p>
      </div>
      <div className="group-head">
        <h2 className="side-heading">{t('Devices')}</h2>
        <button
          type="button"
          className="group-fold"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {isOpen
            ? t('Hide')
            : t('{count, plural, one {# device} other {# devices}}', { count: members.length })}
        </button>
        <IconButton label={t('Manage devices')} pressed={isDevicesVisible} onClick={onDevices}>
          <Settings2 size={15} aria-hidden />
        </IconButton>
      </div>
      <ul className="members">
        {status &&
          members.map((member) => (
            <MemberLine
              key={member.id}
              member={displayed(member, status, members.length)}
              total={status.notes.total}
              unsent={member.isSelf && members.length > 1 ? unsentOf(status) : null}
            />
          ))}
      </ul>
    </section>
  )
}

function displayed(
  member: MemberStatus,
  { steady, notes, cluster }: Status,
  members: number,
): MemberStatus {
  // Without a leader, no device can be known to be up to date.
  if (cluster.leaderId === null && member.role === 'voter') return { ...member, holds: null }
  // A recently changed note counts as held while the change is in transit, so that the number does not flicker.
  const holds = steady.whole.includes(member.id) ? notes.total : member.holds
  return { ...member, holds, isLeader: member.isLeader && members > 1 }
}

function unsentOf({ outbox, steady }: Status): Status['outbox'] | null {
  return steady.isWaiting && outbox.pending > 0 ? outbox : null
}

function unsentMessage({ pending, oldest }: Status['outbox'], now: number): string {
  const edits = t('{count, plural, one {# edit} other {# edits}} not synced', { count: pending })
  return oldest === null ? edits : `${edits} · ${relativeTime(oldest, now)}`
}

interface MemberLineProps {
  readonly member: MemberStatus
  readonly total: number
  /** Edits that only this device has; null on the lines of others, and for a lone device, whose edits wait for no other. */
  readonly unsent: Status['outbox'] | null
}

function MemberLine({ member, total, unsent }: MemberLineProps) {
  const { run } = useCommands()
  const now = useNow()
  const onOpen = () => run('status.details')
  return (
    <li>
      <button type="button" className="member" onClick={onOpen} title={t('Show details')}>
        <Dot
          isCatchingUp={isCatchingUp(member, total)}
          online={member.online}
          isSelf={member.isSelf}
        />
        <span className="member-name">
          {member.name}
          {member.isSelf ? <span className="member-self"> {t('this device')}</span> : null}
        </span>
        <span className={classes('member-status', unsent !== null && 'is-waiting')}>
          {unsent === null
            ? memberLabel(member, total, now)
            : withLeader(unsentMessage(unsent, now), member)}
        </span>
      </button>
    </li>
  )
}
