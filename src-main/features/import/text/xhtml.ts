const voidName = /^(area|base|br|col|embed|hr|img|input|link|meta|param|source|track|wbr)$/i
/** An HTML parser takes all that follows for the content of these, and the note shows none of it. */
const swallowingName =
  /^(script|style|title|textarea|iframe|noscript|noframes|noembed|template|select|video|audio|object|xmp)$/i
const selfClosed = /<([a-z][\w:-]*)((?:\s+[\w:.-]+(?:\s*=\s*(?:"[^"]*"|'[^']*'))?)*)\s*\/>/gi

/** Rewrites what only XML has, so that an HTML parser reads it as it was meant: `<script/>` and CDATA sections. */
export function asHtml(markup: string): string {
  const isXhtml = /<\?xml\s|\/1999\/xhtml|DTD XHTML/.test(markup.slice(0, 2048))
  const [first = '', ...sections] = isXhtml ? markup.split('<![CDATA[') : [markup]
  const escaped = sections.map((section) => {
    const end = section.indexOf(']]>')
    if (end < 0) return section
    return (
      section.slice(0, end).replaceAll('&', '&amp;').replaceAll('<', '&lt;') +
      section.slice(end + 3)
    )
  })
  return (first + escaped.join('')).replace(selfClosed, (tag, name: string, attributes: string) =>
    (isXhtml ? !voidName.test(name) : swallowingName.test(name))
      ? `<${name}${attributes}></${name}>`
      : tag,
  )
}
