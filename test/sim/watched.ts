import type { RawNode } from '../../src-main/consensus/raft/raw-node.ts'
import type { StateMachine } from '../../src-main/core/state/machine.ts'
import { digestHex } from '../../src-shared/notes/replicated/digest.ts'
import type { Member } from './member.ts'

/** Every Ready passes by the member on its way to the replica. */
export function watchReadys(raw: RawNode, member: Member): void {
  const ready = raw.ready.bind(raw)
  raw.ready = () => {
    const next = ready()
    member.ready(next)
    return next
  }
}

/** Everything that the machine takes in passes by the member afterwards. */
export function watchMachine(machine: StateMachine, member: Member, founders: number): void {
  const settled = (): void => member.settled(machine.index, digestHex(machine.state.digest))
  const apply = machine.apply.bind(machine)
  const applyConfChange = machine.applyConfChange.bind(machine)
  const restore = machine.restore.bind(machine)
  machine.apply = async (entries) => {
    await apply(entries)
    member.applied(entries)
    settled()
  }
  machine.applyConfChange = async (entry, change, confState) => {
    await applyConfChange(entry, change, confState)
    member.applied([entry])
    // Founders add themselves one by one, on paper: all of them are voters from the beginning.
    if (entry.index > founders) member.configured(entry.index, confState, true)
    settled()
  }
  machine.restore = async (metadata, records, isLocal) => {
    await restore(metadata, records, isLocal)
    member.configured(metadata.index, metadata.confState, false)
    settled()
  }
}
