import { Crown, LogOut, Pencil, Trash2, Vote } from 'lucide-react'
import { type SubmitEvent, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { isCatchingUp } from '../../src-shared/ipc/catching-up.ts'
import type { MemberStatus } from '../../src-shared/ipc/contract.ts'
import { Button, IconButton } from '../ui/button.tsx'
import { Dot } from '../ui/dot.tsx'
import { memberState } from '../ui/member-state.ts'
import { useStore } from '../ui/store.ts'
import { useNow } from '../ui/time.ts'
import { changesDisabledReason, useDevices } from './devices-store.ts'
import { MemberAddress } from './member-address.tsx'
import { RemoveDialog } from './remove-dialog.tsx'

interface MemberCardProps {
  readonly member: MemberStatus
  /** How many notes there are. */
  readonly notes: number
}

export function MemberCard({ member, notes }: MemberCardProps) {
  const devices = useDevices()
  const { status } = useStore(devices)
  const now = useNow()
  const [state, setState] = useState<'calm' | 'renaming' | 'removing'>('calm')
  const [problem, setProblem] = useState<string | null>(null)
  const blocked = changesDisabledReason(status)
  const isLate = isCatchingUp(member, notes)
  const lead = async (): Promise<void> => setProblem(await devices.lead(member.id))
  const letVote = async (): Promise<void> => setProblem(await devices.letVote(member.id))
  return (
    <li className="member-card">
      <Dot isCatchingUp={isLate} online={member.online} isSelf={member.isSelf} />
      <div className="member-card-words">
        {state === 'renaming' ? (
          <RenameField
            name={member.name}
            onDone={async (name) => {
              setState('calm')
              if (name !== null) setProblem(await devices.rename(member.id, name))
            }}
          />
        ) : (
          <p className="member-card-name">
            {member.name}
            {member.isSelf ? <span> {t('this device')}</span> : null}
            {member.isLeader ? <span className="leads">{t('Leader')}</span> : null}
            {member.role === 'learner' && !isLate ? (
              <span className="copy" title={learnerExplanation}>
                {t('Non-voting')}
              </span>
            ) : null}
          </p>
        )}
        <p className="member-card-state">{memberState(member, notes, now)}</p>
        {member.isSelf ? null : <MemberAddress member={member} />}
        {isLate && member.holds !== null ? (
          <progress
            className="catching-up"
            aria-label={t('{name} is catching up', { name: member.name })}
            value={member.holds}
            max={Math.max(1, notes)}
          />
        ) : null}
        {problem === null ? null : (
          <p className="problem" role="alert">
            {problem}
          </p>
        )}
      </div>
      <div className="member-card-acts" hidden={state === 'renaming'}>
        {member.isLeader ? null : (
          <IconButton
            label={t('Make {name} the leader', { name: member.name })}
            blocked={blocked ?? leadDisabledReason(member, isLate)}
            onClick={() => void lead()}
          >
            <Crown size={16} aria-hidden />
          </IconButton>
        )}
        {member.role === 'learner' && !isLate ? (
          <IconButton
            label={t('Make {name} a voting device', { name: member.name })}
            blocked={blocked ?? (isOffline(member) ? t('This device is offline.') : null)}
            onClick={() => void letVote()}
          >
            <Vote size={16} aria-hidden />
          </IconButton>
        ) : null}
        <IconButton
          label={t('Rename {name}', { name: member.name })}
          blocked={blocked}
          onClick={() => setState('renaming')}
        >
          <Pencil size={16} aria-hidden />
        </IconButton>
        <IconButton
          label={member.isSelf ? t('Leave the group…') : t('Remove {name}…', { name: member.name })}
          onClick={() => setState('removing')}
        >
          {member.isSelf ? <LogOut size={16} aria-hidden /> : <Trash2 size={16} aria-hidden />}
        </IconButton>
      </div>
      {state === 'removing' ? (
        <RemoveDialog member={member} blocked={blocked} onClose={() => setState('calm')} />
      ) : null}
    </li>
  )
}

/** Explains learners. */
const learnerExplanation = t(
  'It keeps a full copy, and starts voting when another device is removed or offline for a day.',
)

function isOffline({ online, isSelf }: MemberStatus): boolean {
  return online !== true && !isSelf
}

function leadDisabledReason(member: MemberStatus, isLate: boolean): string | null {
  if (isLate) return t('This device is still catching up.')
  if (member.role === 'learner') return learnerExplanation
  return isOffline(member) ? t('This device is offline.') : null
}

const deviceNameLengthMax = 64

interface RenameFieldProps {
  readonly name: string
  /** Null: the name is unchanged. */
  readonly onDone: (name: string | null) => void
}

function RenameField({ name, onDone }: RenameFieldProps) {
  const [typed, setTyped] = useState(name)
  const save = (event: SubmitEvent): void => {
    event.preventDefault()
    const entered = typed.trim()
    onDone(entered === '' || entered === name ? null : entered)
  }
  return (
    <form className="rename" onSubmit={save}>
      <input
        aria-label={t('New name for {name}', { name })}
        value={typed}
        maxLength={deviceNameLengthMax}
        // biome-ignore lint/a11y/noAutofocus: the person has just asked for this field.
        autoFocus
        onFocus={(event) => event.target.select()}
        onChange={(event) => setTyped(event.target.value)}
        onKeyDown={(event) => event.key === 'Escape' && onDone(null)}
      />
      <Button type="submit" variant="main">
        {t('Rename')}
      </Button>
      <Button onClick={() => onDone(null)}>{t('Cancel')}</Button>
    </form>
  )
}
