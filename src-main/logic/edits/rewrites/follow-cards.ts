/** Follows rewrites card by card, so that a repaired link does not bring back a card that another device has deleted. */
import { type Item, readCanvas, textOf, writeCanvas } from '../../../../src-shared/canvas/canvas.ts'
import { mapThree, type Three } from '../../../../src-shared/merging/three.ts'
import type { RewriteGraph } from './records.ts'

type Follow = (values: Three<string>) => Three<string>

/** The same array if no card holds a rewrite that the base lacks. */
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

/** The side that was only rewritten counts as unchanged. An edit of the JSON may have replaced the quotes too. */
function followInPath(paths: Three<string>, graph: RewriteGraph): Three<string> {
  const [base, committed, ours] = paths
  const rewritten = [committed, ours].find(
    (path) => graph.leads(base, path) || graph.leads(JSON.stringify(base), JSON.stringify(path)),
  )
  return rewritten === undefined ? paths : [rewritten, committed, ours]
}
