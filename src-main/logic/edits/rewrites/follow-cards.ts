/**
 * Prepares the three versions of a canvas for a merge: links that a rename rewrote on one side are rewritten in the other versions too,
 * card by card. Otherwise a repaired link would count as an edit, and bring back a card that another device has deleted.
 */
import { type Item, readCanvas, textOf, writeCanvas } from '../../../../src-shared/canvas/canvas.ts'
import { mapThree, type Three } from '../../../../src-shared/merging/three.ts'
import type { RewriteGraph } from './records.ts'

type Follow = (values: Three<string>) => Three<string>

/** Returns `texts` itself if no card holds a rewrite that the base lacks. */
export function followInCards(
  texts: Three<string>,
  graph: RewriteGraph,
  followInText: Follow,
): Three<string> {
  const [base, committed, ours] = mapThree(texts, readCanvas)
  if (base === null || committed === null || ours === null) return texts
  const canvases = [base, committed, ours] as const
  const cards = mapThree(
    canvases,
    ({ nodes }) => new Map(nodes.map((node): [string, Item] => [node.id, node])),
  )
  let isFollowed = false
  for (const { id } of base.nodes) {
    for (const key of ['text', 'file', 'subpath', 'background']) {
      const values = mapThree(cards, (side) => textOf(side.get(id) ?? {}, key))
      // If two of the three versions are equal, the merge cannot conflict.
      if (new Set(values).size < values.length) continue
      const followed = key === 'text' ? followInText(values) : followInPath(values, graph)
      if (followed === values) continue
      isFollowed = true
      for (const [at, side] of cards.entries()) {
        const card = side.get(id)
        if (card?.[key] !== undefined) side.set(id, { ...card, [key]: followed[at] })
      }
    }
  }
  if (!isFollowed) return texts
  return mapThree(canvases, (canvas, side) =>
    writeCanvas({ ...canvas, nodes: [...cards[side].values()] }),
  )
}

/** Gives the base the rewritten path, so that the side which has it counts as unchanged. A record may include the JSON quotes. */
function followInPath(paths: Three<string>, graph: RewriteGraph): Three<string> {
  const [base, committed, ours] = paths
  const rewritten = [committed, ours].find(
    (path) =>
      graph.hasPath(base, path) || graph.hasPath(JSON.stringify(base), JSON.stringify(path)),
  )
  return rewritten === undefined ? paths : [rewritten, committed, ours]
}
