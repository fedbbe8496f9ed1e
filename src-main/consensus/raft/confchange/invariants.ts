import type { NodeId } from '../entry.ts'
import { allVoters } from '../quorum/joint.ts'
import { isJoint, type Membership } from '../tracker/configuration.ts'

/** The first violated invariant, or null. The empty membership is valid: a member may start without a configuration. */
export function brokenClaim(membership: Membership): string | null {
  return (
    missingProgress(membership) ??
    brokenLearnersNext(membership) ??
    brokenLearners(membership) ??
    brokenSimple(membership)
  )
}

function missingProgress({ configuration, progress }: Membership): string | null {
  const { voters, learners, learnersNext } = configuration
  const isKnown = (id: NodeId) => progress.has(id)
  for (const ids of [allVoters(voters), learners, learnersNext]) {
    const missing = ids.find((id) => !isKnown(id))
    if (missing !== undefined) return `no progress for ${missing}`
  }
  return null
}

function brokenLearnersNext({ configuration, progress }: Membership): string | null {
  const { voters, learnersNext } = configuration
  for (const id of learnersNext) {
    if (!voters.outgoing.includes(id)) return `${id} is in LearnersNext, but not Voters[1]`
    if (voters.incoming.includes(id)) return `${id} is in LearnersNext and Voters[0]`
    if (progress.get(id)?.isLearner) {
      return `${id} is in LearnersNext, but is already marked as learner`
    }
  }
  return null
}

/** No member may be both a voter and a learner. */
function brokenLearners({ configuration, progress }: Membership): string | null {
  const { voters, learners } = configuration
  for (const id of learners) {
    if (voters.outgoing.includes(id)) return `${id} is in Learners and Voters[1]`
    if (voters.incoming.includes(id)) return `${id} is in Learners and Voters[0]`
    if (!progress.get(id)?.isLearner) return `${id} is in Learners, but is not marked as learner`
  }
  return null
}

/** `brokenLearnersNext` already rules out `learnersNext` in a non-joint configuration, so only `autoLeave` is left. */
function brokenSimple({ configuration }: Membership): string | null {
  if (isJoint(configuration) || !configuration.autoLeave) return null
  return 'AutoLeave must be false when not joint'
}
