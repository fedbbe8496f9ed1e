import { Crown, LogOut, Pencil, Trash2, Vote } from 'lucide-react'
import { type SubmitEvent, useState } from 'react'
import { isCatchingUp } from '../../src-shared/ipc/catching-up.ts'
import type { MemberStatus } from '../../src-shared/ipc/contract.ts'
import { Button, IconButton } from '../ui/button.tsx'
import { Dot } from '../ui/dot.tsx'
import { count, inFigures } from '../ui/number-format.ts'
import { useStore } from '../ui/store.ts'
import { relativeTimeInWords, useNow } from '../ui/time.ts'
import { useDevices, whyNotNow } from './devices-store.ts'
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
  const blocked = whyNotNow(status)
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
            {member.isSelf ? <span> this device</span> : null}
            {member.isLeader ? <span className="leads">leads</span> : null}
            {member.role === 'learner' && !isLate ? (
              <span className="copy" title={copyWords}>
                copy
              </span>
            ) : null}
          </p>
        )}
        <p className="member-card-state">{stateWords(member, notes, now)}</p>
        {member.isSelf ? null : <MemberAddress member={member} />}
        {isLate && member.holds !== null ? (
          <progress
            className="catching-up"
            aria-label={`${member.name} is catching up`}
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
            label={`Let ${member.name} lead`}
            blocked={blocked ?? whyNotLead(member, isLate)}
            onClick={() => void lead()}
          >
            <Crown size={16} aria-hidden />
          </IconButton>
        )}
        {member.role === 'learner' && !isLate ? (
          <IconButton
            label={`Let ${member.name} vote`}
            blocked={blocked ?? (isAsleep(member) ? 'It is asleep.' : null)}
            onClick={() => void letVote()}
          >
            <Vote size={16} aria-hidden />
          </IconButton>
        ) : null}
        <IconButton
          label={`Rename ${member.name}`}
          blocked={blocked}
          onClick={() => setState('renaming')}
        >
          <Pencil size={16} aria-hidden />
        </IconButton>
        <IconButton
          label={member.isSelf ? 'Leave the group…' : `Remove ${member.name}…`}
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

/** Explains learners, which the screen calls copies. */
const copyWords =
  'It holds everything, and steps in when another device leaves or is away for a day.'

function isAsleep({ online, isSelf }: MemberStatus): boolean {
  return online === false && !isSelf
}

function whyNotLead(member: MemberStatus, isLate: boolean): string | null {
  if (isLate) return 'It is still catching up.'
  if (member.role === 'learner') return copyWords
  if (isAsleep(member)) return 'It is asleep.'
  return member.online === null && !member.isSelf
    ? 'Whether it is awake is not known right now.'
    : null
}

function stateWords(member: MemberStatus, notes: number, now: number): string {
  const held =
    member.holds === null || notes === 0
      ? ''
      : `${inFigures(member.holds)} of ${count(notes, 'note')}`
  if (isCatchingUp(member, notes) && member.online !== false) {
    return held === '' ? 'Catching up' : `Catching up: ${held}`
  }
  if (member.isSelf || member.online === true) return held === '' ? 'Awake' : `Awake, holds ${held}`
  if (member.isApart) return 'Awake, but a firewall keeps it apart: check the connections below'
  const heldThen = held === '' ? '' : `, held ${held} then`
  if (member.online === null) return 'Whether it is awake is not known right now'
  if (member.lastSeen === null) return 'Asleep'
  return `Asleep, last heard ${relativeTimeInWords(member.lastSeen, now)}${heldThen}`
}

const deviceNameUnitsMax = 64

interface RenameFieldProps {
  readonly name: string
  /** Null: the name is unchanged. */
  readonly onDone: (name: string | null) => void
}

function RenameField({ name, onDone }: RenameFieldProps) {
  const [typed, setTyped] = useState(name)
  const keep = (event: SubmitEvent): void => {
    event.preventDefault()
    const wanted = typed.trim()
    onDone(wanted === '' || wanted === name ? null : wanted)
  }
  return (
    <form className="rename" onSubmit={keep}>
      <input
        aria-label={`New name of ${name}`}
        value={typed}
        maxLength={deviceNameUnitsMax}
        // biome-ignore lint/a11y/noAutofocus: the person has just asked for this field.
        autoFocus
        onFocus={(event) => event.target.select()}
        onChange={(event) => setTyped(event.target.value)}
        onKeyDown={(event) => event.key === 'Escape' && onDone(null)}
      />
      <Button type="submit" look="main">
        Rename
      </Button>
      <Button onClick={() => onDone(null)}>Cancel</Button>
    </form>
  )
}
