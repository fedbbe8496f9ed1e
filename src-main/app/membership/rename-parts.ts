/** Creates and wires the parts of a membership that carry out purges and renames. */
import { z } from 'zod'
import { KeptNotes } from '../../notes/editing/kept-notes.ts'
import { ProposalGate } from '../../notes/editing/proposal-gate.ts'
import type { MemberProgress } from '../../notes/renaming/late-arrivals.ts'
import { Renames } from '../../notes/renaming/renames.ts'
import { hashesAsk } from '../../state/state-comparison.ts'
import { refusalOf, writesOf } from '../api/access.ts'
import type { Inside } from './context.ts'
import type { Member } from './membership.ts'

/** How long one attempt to catch up waits for a majority, in ticks. */
const catchUpTicks = 30
/** A member that takes longer counts as offline meanwhile. */
const answerMs = 4_000
/** A smaller difference between two clocks is the delay of the greeting that measured it. */
const clockNoiseMs = 2_000

const hashesAnswer = z.object({ hashes: z.array(z.object({ index: z.number() })) })

async function catchUp({ replica }: Member): Promise<boolean> {
  return (await replica.read(catchUpTicks)).ok
}

export function makeProposalGate(member: Member): ProposalGate {
  return new ProposalGate({
    state: () => member.machine.state,
    catchUp: () => catchUp(member),
    isRenaming: () => member.renames.isRenaming,
  })
}

export function makeKeptNotes(member: Member, { options }: Inside): KeptNotes {
  const { disk, log, events } = options
  return new KeptNotes({ disk, log, isClosed: () => member.isClosed }, () => events.status())
}

export function makeRenames(member: Member, inside: Inside): Renames {
  const { disk, log, clock, random } = inside.options
  const { selfId, conditions, documents, machine } = member
  return new Renames({
    ...{ disk, log, clock, random, selfId, conditions, documents },
    writes: writesOf(member, clock),
    progress: progressOf(member),
    state: () => machine.state,
    applied: () => machine.index,
    isClosed: () => member.isClosed,
    refusal: () => refusalOf(member),
    isLed: () => inside.mayPropose() && !member.isRemoved,
    catchUp: () => catchUp(member),
    // A refused or lost proposal is retried.
    propose: (entry) => void member.replica.propose(entry),
    released: () => member.courier.proposeHeld(),
  })
}

function progressOf({ network, peers, holdings }: Member): MemberProgress {
  return {
    isLinked: (id) => network.isOnline(id),
    held: (id) => holdings.held(id),
    // Every release answers this request, and its last hash is that of its applied index.
    applied: async (id) => {
      const answer = await peers.ask(id, hashesAsk, null, answerMs)
      const read = answer.ok ? hashesAnswer.safeParse(answer.value) : null
      return read?.data?.hashes.at(-1)?.index ?? null
    },
    clockAheadMs: (id) => {
      const clocks = network.clocksRead(id)
      const ms = clocks === null ? 0 : Date.parse(clocks.theirs) - Date.parse(clocks.ours)
      return Math.abs(ms) >= clockNoiseMs ? ms : 0
    },
  }
}
