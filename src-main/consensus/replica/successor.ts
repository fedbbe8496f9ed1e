import type { NodeId } from '../raft/entry.ts'
import type { RaftStatus } from '../raft/raw-node.ts'

/** The best target for a leadership transfer: the recently active voter with the highest match index. Null: none. */
export function successor(
  { basic, progress }: RaftStatus,
  isUsable: (id: NodeId) => boolean = () => true,
): NodeId | null {
  let best: { id: NodeId; match: number } | null = null
  for (const [id, { match, isLearner, recentActive }] of progress) {
    if (id === basic.id || isLearner || !recentActive || !isUsable(id)) continue
    if (best === null || match > best.match) best = { id, match }
  }
  return best?.id ?? null
}
