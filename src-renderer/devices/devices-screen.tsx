import { type ReactNode, useEffect } from 'react'
import type { MemberStatus, Status } from '../../src-shared/ipc/contract.ts'
import { useStore } from '../ui/store.ts'
import { AddDevice } from './add-device.tsx'
import { Advanced } from './advanced.tsx'
import { Checkup } from './checkup.tsx'
import { useDevices, whyNotNow } from './devices-store.ts'
import { MemberCard } from './member-card.tsx'
import { OwnCode } from './own-code.tsx'
import { RemovedPart } from './removed-part.tsx'
import { VotingPart } from './voting-part.tsx'
import './adding.css'
import './devices.css'

interface DevicesScreenProps {
  /** Layout buttons shown before the title. */
  readonly before: ReactNode
}

/** Lists the members, and lets the user add a device or join another group. */
export function DevicesScreen({ before }: DevicesScreenProps) {
  const devices = useDevices()
  const { status } = useStore(devices)
  useEffect(() => devices.lookAround(), [devices])
  const members = status?.members.filter((member) => !member.removed) ?? []
  const blocked = whyNotNow(status)
  const isRemoved = status?.device.role === 'removed'
  // A stranded device offers its code under Advanced, because joining takes it out of its group.
  const isStranded = members.length > 1 && status?.cluster.leaderId === null
  return (
    <>
      <header className="pane-bar devices-bar">
        {before}
        <h2 className="list-title">Devices</h2>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard. */}
      <section className="devices" tabIndex={0} aria-label="Devices">
        <div className="devices-inside">
          {isRemoved ? (
            <RemovedPart sentence={status.sentence} />
          ) : (
            <p className="devices-lead">{leadWords(status, members)}</p>
          )}
          {blocked === null || status === null || isRemoved ? null : (
            <p className="devices-why" role="status">
              Adding, renaming and removing must wait. {blocked}
            </p>
          )}
          {isRemoved ? null : (
            <>
              <ul className="member-cards">
                {members.map((member) => (
                  <MemberCard key={member.id} member={member} notes={status?.notes.total ?? 0} />
                ))}
              </ul>
              {members.length > 3 && status !== null ? (
                <VotingPart
                  voting={status.voting}
                  hasChoice={members.length > 4}
                  blocked={blocked}
                />
              ) : null}
              <AddDevice blocked={blocked} />
              {isStranded ? null : <OwnCode why={members.length <= 1 ? 'alone' : null} />}
              <Gone status={status} />
              <Checkup />
              <Advanced />
            </>
          )}
        </div>
      </section>
    </>
  )
}

function leadWords(status: Status | null, members: readonly MemberStatus[]): string {
  if (status === null) return 'Finding out how your devices stand…'
  if (members.length <= 1) {
    return 'Every device of yours holds all of your notes, and they find each other in your network. So far there is this one.'
  }
  return 'Each of these holds all of your notes. What you write is safe once more than one of them has it.'
}

function Gone({ status }: { readonly status: Status | null }) {
  const present = new Set(status?.members.filter(({ removed }) => !removed).map(({ name }) => name))
  // A device that rejoined or recovered is still listed as removed under its old id. Hide it by name.
  const gone = status?.members.filter(({ removed, name }) => removed && !present.has(name)) ?? []
  if (gone.length === 0) return null
  return (
    <section className="devices-part">
      <h3>Removed</h3>
      <ul className="removed-list">
        {gone.map((member) => (
          <li key={member.id}>{member.name}</li>
        ))}
      </ul>
    </section>
  )
}
