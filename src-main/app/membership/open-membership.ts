import { type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { encodeMemberContext } from '../../../src-shared/members/context.ts'
import { commandVersion } from '../../../src-shared/notes/replicated/command-codec.ts'
import { makeRaft } from '../../cluster/timing/raft-settings.ts'
import { type RecoverRefused, type Recovery, recover } from '../../data-dir/recover.ts'
import type { RawNode } from '../../raft/raw-node.ts'
import { type MachineEvents, StateMachine } from '../../state/machine.ts'
import { Member } from './membership.ts'
import type { MemberOptions } from './membership-options.ts'

/** What a membership is put together from: its state, its files, and raft on top of them. */
export interface MemberParts {
  readonly machine: StateMachine
  readonly files: Recovery
  readonly raw: RawNode
}

/** `watched` lets the simulator observe the parts before they are wired. */
export async function openMember(
  options: MemberOptions,
  watched: (parts: MemberParts) => MemberParts = (parts) => parts,
): Promise<Outcome<Member, RecoverRefused>> {
  let member: Member | null = null
  const events: MachineEvents = {
    applied: (applied, at) => member?.machineEvents.applied(applied, at),
    settled: () => member?.machineEvents.settled(),
    members: (change, confState, index) => member?.machineEvents.members(change, confState, index),
    restored: (metadata) => member?.machineEvents.restored(metadata),
    outdated: (version, index) => member?.machineEvents.outdated(version, index),
  }
  const machine = new StateMachine(events, options.offload)
  // The disk lists the files while the log is read. `Attachments.start` awaits the same promise, and reports its failure.
  options.contents.hashes().catch(() => undefined)
  const recovered = await recover({ ...options, machine })
  if (!recovered.ok) return recovered
  const { storage, applied } = recovered.value
  const { random, log, beginning } = options
  const founder = beginning.kind === 'found' ? ownContext(options) : null
  const id = options.identity.nodeId
  const raw = makeRaft({ id, storage, applied, random, log, founder })
  member = new Member(options, watched({ machine, files: recovered.value, raw }))
  return ok(member)
}

/** The founder's member record, for the first configuration entry. */
function ownContext({ identity, addresses }: MemberOptions): Uint8Array {
  const { nodeId: id, name, credential } = identity
  const { pin } = credential
  const reads = commandVersion
  return encodeMemberContext({ id, name, addresses: addresses(), pin, by: id, reads })
}
