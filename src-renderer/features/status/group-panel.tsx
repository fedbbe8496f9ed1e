import { ChevronRight, CloudOff } from 'lucide-react'
import { useState } from 'react'
import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { remedyOf } from '../../../src-shared/i18n/manual-sections.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { isCatchingUp } from '../../../src-shared/ipc/join-progress.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { listedMembers, useStatus } from '../../bridge/status.ts'
import { useCommands } from '../../commands/commands.ts'
import { unsentMessage, unsentOf } from '../../notes/unsent-edits.ts'
import { editing, useUnconfirmed } from '../../session/unconfirmed.ts'
import { classes } from '../../ui/button.tsx'
import { Dot } from '../../ui/dot.tsx'
import { focusSoon } from '../../ui/held-keys/focus-soon.ts'
import { useStore } from '../../ui/store.ts'
import { createStoredFlag } from '../../ui/stored.ts'
import { useNow } from '../../ui/time.ts'
import { ManualLink } from '../../workspace/manual-link.tsx'
import { noRoom, roomFor, type Summary } from './group-state.ts'
import { leaderLabel, memberLabel, withLeader } from './member-label.ts'
import { useSummary } from './use-summary.ts'
import './group-panel.css'

const showsDevices = createStoredFlag('quire.shows-devices')

/** The top of the sidebar: the status sentence and the leader, which unfold to the whole status and a line per device. */
export function GroupPanel() {
  const status = useStatus()
  const isLost = useStore(useBridge().connection).kind === 'lost'
  const notSaved = useStore(useUnconfirmed().notSaved)
  const isOpen = useStore(showsDevices)
  const { state, sentence } = useSummary(status, isLost) ?? checking
  // A draft may wait for days, and must not hide trouble.
  const unsaved = state === 'trouble' && notSaved?.isOnlyDrafts ? null : notSaved
  const isEditing = unsaved !== null && unsaved.edited.size === unsaved.notes.size
  // Never delayed, in either direction: the badges show the same store at once.
  const warning = unsaved && t('Not saved yet. {reason}', { reason: unsaved.reason })
  const text = isEditing ? editing.label : (warning ?? sentence)
  const [kept, keep] = useState(noRoom)
  const room = roomFor({ state, sentence: state === 'trouble' ? text : sentence }, kept)
  if (room !== kept) keep(room)
  const lines = status === null ? [] : linesOf(status)
  const isRemoved = status?.device.role === 'removed'
  const isShortened = !isLost && (state === 'offline' || state === 'trouble')
  const whole =
    isOpen && isShortened && status !== null ? fieldText(status.steady, 'sentence') : null
  return (
    <section className={classes('group', isOpen && 'is-open')} aria-label={t('Your devices')}>
      <div
        className={classes(
          'group-summary',
          `is-${state}`,
          unsaved !== null && !isEditing && 'is-unsaved',
        )}
        data-room={room.sentence}
      >
        <div className="group-text">
          <p className="group-sentence" role="status" aria-live="polite">
            {text}
          </p>
          <div className="group-leader">
            {status === null || lines.length === 0 ? null : (
              <LeaderLine lines={lines} isLost={isLost} label={leaderLabel(status)} />
            )}
          </div>
        </div>
        <button
          type="button"
          className="group-fold"
          aria-label={t('Device list')}
          title={
            lines.length > 1 && !isRemoved
              ? t(
                  'The leader is the device that currently coordinates syncing for all your devices.',
                )
              : undefined
          }
          aria-expanded={isOpen}
          onClick={() => showsDevices.set(!isOpen)}
        />
      </div>
      {whole === null ? null : (
        <p className="group-details">
          {whole} <ManualLink section={remedyOf(status?.steady.sentenceI18n)} />
        </p>
      )}
      <ul className="members">
        {isOpen ? lines.map((line) => <MemberLine key={line.member.id} {...line} />) : null}
      </ul>
    </section>
  )
}

const checking: Summary = { state: 'syncing', sentence: t('Checking your devices…') }

function linesOf(status: Status): readonly MemberLineProps[] {
  const members = listedMembers(status)
  return members.map((member) => ({
    member: describeMember(member, status, members.length),
    total: status.notes.total,
    unsent: member.isSelf && members.length > 1 ? unsentOf(status) : null,
  }))
}

interface LeaderLineProps {
  readonly lines: readonly MemberLineProps[]
  readonly isLost: boolean
  readonly label: string
}

/** A dot for each device, and who leads them. */
function LeaderLine({ lines, isLost, label }: LeaderLineProps) {
  return (
    <p>
      {isLost ? (
        <CloudOff size={13} aria-hidden className="group-lost" />
      ) : (
        lines.map((line) => <MemberDot key={line.member.id} {...line} />)
      )}
      <span className="group-leader-name truncated">{label}</span>
      <ChevronRight size={13} aria-hidden className="group-chevron" />
    </p>
  )
}

function MemberDot({ member, total }: Omit<MemberLineProps, 'unsent'>) {
  const { online, isSelf, isJoining } = member
  return (
    <Dot
      isCatchingUp={isCatchingUp(member, total)}
      online={online}
      isSelf={isSelf}
      isJoining={isJoining}
    />
  )
}

function describeMember(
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

interface MemberLineProps {
  readonly member: MemberStatus
  readonly total: number
  /** Edits that the group has not committed; null on the lines of others, and for a lone device, whose edits wait for no other. */
  readonly unsent: Status['outbox'] | null
}

function MemberLine({ member, total, unsent }: MemberLineProps) {
  const { run } = useCommands()
  const now = useNow()
  const onOpen = (): void => {
    run('devices.open')
    focusSoon(() => document.querySelector<HTMLElement>(`[data-device="${member.id}"]`))
  }
  return (
    <li>
      <button type="button" className="member" onClick={onOpen} title={t('Show this device')}>
        <MemberDot member={member} total={total} />
        <span className="member-name truncated">
          {member.name}
          {member.isSelf ? <span className="member-self"> {t('this device')}</span> : null}
        </span>
        <span className="member-status truncated">
          {unsent === null
            ? memberLabel(member, total, now)
            : withLeader(unsentMessage(unsent, now), member)}
        </span>
      </button>
    </li>
  )
}
