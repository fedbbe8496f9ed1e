import { renderInlines } from '../../markdown/content.ts'
import { element } from '../../markdown/element.ts'
import type { Construct } from './construct.ts'
export const paragraphs: Construct = {
  nodes: ['Paragraph'],
  html: (rendering, node) => {
    const made = element('p', '', renderInlines(rendering, node))
    made.dir = 'auto'
    return made.childElementCount === 0 && made.textContent?.trim() === '' ? null : made
  },
}

/** Styles front matter where its source is shown. The properties panel is in `editor/properties`. */
export const frontMatter: Construct = {
  nodes: ['FrontMatter'],
  inline: ({ from, to }, draw) => draw.lines(from, to, 'md-line-front'),
  html: () => null,
}
