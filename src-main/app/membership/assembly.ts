/** The steps of putting a membership together that members and guests share. */

import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { RawNode } from '../../consensus/raft/raw-node.ts'
import { makeRaft } from '../../core/cluster/timing/raft-settings.ts'
import { type Recovery, recover } from '../../core/data-dir/recover.ts'
import type { RecoverError } from '../../core/data-dir/recover-errors.ts'
import type { NoteObserver } from '../../core/notes/note-observer.ts'
import { type MachineEvents, StateMachine } from '../../core/state/machine.ts'
import { withFormerName } from '../../features/links/renaming/text-edits.ts'
import { otherNames } from '../../features/views/queried-names.ts'
import { commandVersion } from '../../logic/replicated/command-codec.ts'
import { encodeMemberContext } from '../../logic/replicated/members/context.ts'
import type { FeatureParts } from './feature-parts.ts'
import type { MemberOptions } from './membership-options.ts'
import type { NoteListeners } from './note-parts.ts'

/** What a membership is put together from: its state, its files, and raft on top of them. */
export interface MemberParts {
  readonly machine: StateMachine
  readonly files: Recovery
  readonly raw: RawNode
}

/** Opens the files, and has `assemble` build on them. */
export async function openAssembled<Assembled extends { readonly machineEvents: MachineEvents }>(
  options: MemberOptions,
  assemble: (parts: MemberParts) => Assembled,
): Promise<Outcome<Assembled, RecoverError>> {
  let member: Assembled | null = null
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
  const founder = beginning.kind === 'found' ? founderContext(options) : null
  const id = options.identity.nodeId
  const isGuest = beginning.kind === 'guest'
  const raw = makeRaft({ id, storage, applied, random, log, founder, isGuest })
  member = assemble({ machine, files: recovered.value, raw })
  return ok(member)
}

/** Connects the note parts to the features and views, which are created after them. */
export function noteListeners(
  halt: (error: unknown) => void,
  features: () => FeatureParts,
  views: () => NoteObserver,
): NoteListeners {
  return {
    halt,
    edited: (id) => views().changed(id, 'pending'),
    amend: (before, after, at) => withFormerName(features().links, before, after, at),
    revisionOf: (id, text) => features().historyView.revisionOf(id, text),
    history: (id) => features().historyView.commands(id),
    checkWithin: (planned, notebooks) => features().links.checkWithin(planned, notebooks),
    otherNames: (change) => otherNames(features().links, change),
    keeper: () => features().links.keeper,
  }
}

/** Shows the restored state to the parts that follow it. */
export function beginViews({ machine, byIndex, history, attachments }: FeatureParts): void {
  byIndex.reset(machine.state.notes.values())
  history.begin(machine.state.notes.values())
  attachments.links.reset()
}

/** The founder's member record, for the first configuration entry. */
function founderContext({ identity, addresses }: MemberOptions): Uint8Array {
  const { nodeId: id, name, credential } = identity
  const { pin } = credential
  return encodeMemberContext({
    id,
    name,
    addresses: addresses(),
    pin,
    by: id,
    reads: commandVersion,
  })
}
