/** If one side changes a list's bullets to tasks or numbers, the items that the other side adds get the same bullets. */

import type { Block } from './blocks.ts'
import type { TextVersion, TextVersions } from './fragments.ts'
import { otherSide, type Side } from './three.ts'

export function withBulletsOfList(versions: TextVersions, blocks: readonly Block[]): TextVersions {
  const committed = withBullets(versions, 'committed', blocks)
  return { ...versions, committed, ours: withBullets(versions, 'ours', blocks) }
}

function withBullets(versions: TextVersions, side: Side, blocks: readonly Block[]): TextVersion {
  const rival = otherSide(side)
  const { segments } = versions[side]
  const isKnown = new Uint8Array(segments.length)
  /** The other side's new bullet, by segment index. */
  const changed = new Map<number, string>()
  for (const { from, [side]: became, [rival]: other } of blocks) {
    if (became === null) continue
    isKnown.fill(1, became.from, became.to)
    if (other === null) continue
    const before = bulletOf(versions.base.segments[from]?.text)
    const after = bulletOf(versions[rival].segments[other.from]?.text)
    // A number that is still there is content, and belongs to its own item [W4].
    const hasNumber = /\d/.test(before) || /^(?!1\D)\d/.test(after)
    if (after !== '' && before !== after && !hasNumber) changed.set(became.from, after)
  }
  if (changed.size === 0) return versions[side]
  const found = [...segments]
  segments.forEach((segment, at) => {
    const bullet = bulletOf(segment.text)
    const above = changed.get(at - 1)
    if (isKnown[at] === 1 || above === undefined || bullet === '') return
    if (bullet !== bulletOf(segments[at - 1]?.text)) return
    found[at] = { ...segment, text: segment.text.replace(bullet, above) }
    changed.set(at, above)
  })
  return { ...versions[side], segments: found }
}

/** The bullet with its checkbox, unticked; '' if the text is not a list item. */
function bulletOf(text = ''): string {
  const bullet = /^(?:[-*+]|[\d\ufdd0]+[.)])\s+(?:\[[ xX]\]\s+)?/.exec(text.trimStart())?.[0] ?? ''
  return bullet.replace(/\[[xX]\]/, '[ ]')
}
