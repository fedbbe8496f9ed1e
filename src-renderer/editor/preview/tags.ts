import { t } from '../../../src-shared/i18n/translate.ts'
import { element } from '../../markdown/element.ts'
import { sourceOf } from '../../markdown/rendering.ts'
import type { Construct } from './construct.ts'
import { linkPorts } from './link-ports.ts'

/** The pill stays while a tag is edited, so the line does not move. */
export const tags: Construct = {
  nodes: ['Hashtag'],
  inline: ({ from, to }, draw) => {
    if (draw.isRevealed(from, to)) draw.mark(from, to, 'md-tag is-source')
    else draw.clickable(from, to, 'md-tag')
  },
  follow: ({ from, to }, view) => {
    view.state.facet(linkPorts).searchTag(view.state.sliceDoc(from + 1, to), view)
    return true
  },
  html: (rendering, node) => {
    const text = sourceOf(rendering, node)
    const pill = element('span', 'md-tag', text)
    rendering.ports.tag?.(pill, text.slice(1))
    return pill
  },
}

export const blockIds: Construct = {
  nodes: ['BlockId'],
  inline: ({ from, to }, draw) => {
    if (draw.mode === 'reading') draw.hide(from, to)
    else if (draw.isRevealed(from, to)) draw.mark(from, to, 'md-block-id is-source')
    else draw.clickable(from, to, 'md-block-id', t('Copy link to this block'))
  },
  follow: ({ from, to }, view) => {
    view.state.facet(linkPorts).copyBlockLink(view.state.sliceDoc(from + 1, to), view)
    return true
  },
  html: () => null,
}
