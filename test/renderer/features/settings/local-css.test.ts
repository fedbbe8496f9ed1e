import { expect, test } from 'vitest'
import { withoutLoads } from '../../../../src-renderer/features/settings/snippet/local-css.ts'

test.each([
  ['@import "theme.css";', '@not-import "theme.css";'],
  ['a{background:URL( /paper.png )}', 'a{background:not-URL( /paper.png )}'],
  ['a{--b:\\75 r\\l(paper.png)}', 'a{--b:not-\\75 r\\l(paper.png)}'],
  ['a{b:image-set("data:," 1x,"c.png" 2x)}', 'a{b:not-image-set("data:," 1x,"c.png" 2x)}'],
  ['a{b:-webkit-image-set(var(--c))}', 'a{b:not--webkit-image-set(var(--c))}'],
  ['a{b:cross-fade(url(c),url(d))}', 'a{b:cross-fade(not-url(c),not-url(d))}'],
  ['/* url("data: */a{b:url(c)}/* ") */', '/* url("data: */a{b:not-url(c)}/* ") */'],
  ['a{b:"url(data:";c:url(d)}', 'a{b:"url(data:";c:not-url(d)}'],
  ['a{b:url("data:\n;c:url(d)}', 'a{b:url("data:\n;c:not-url(d)}'],
  ['a{b:url(data:,");c:url(d)}', 'a{b:url(data:,");c:not-url(d)}'],
  ['a{b:url(#/*);c:url(d)}', 'a{b:url(#/*);c:not-url(d)}'],
  ['a{b:url("data:,\\\\"),url(c)}', 'a{b:url("data:,\\\\"),not-url(c)}'],
])('%s loads nothing', (css, expected) => {
  expect(withoutLoads(css)).toBe(expected)
})

test.each([
  'a { background-image: url( "data:image/png;base64,AAAA"); filter: url(#blur) }',
  '.url, .image:not(.src) { color: rgb(0 0 0) !important }',
  `a { b: url("data:image/svg+xml,<svg><rect fill='url(%23g)'/><style>@import</style></svg>") }`,
  `a { b: url('data:image/svg+xml,<svg><rect fill="url(%23g)"/></svg>') }`,
  'a { b: url(data:image/svg+xml,%3Crect%20fill=%22url\\(%23g\\)%22/%3E) }',
  'a::after { content: "url(b)" } /* @import, url(c) */',
  `a { b: url("data:,${'A'.repeat(100_000)}") }`,
  'a'.repeat(100_000),
])('what loads nothing stays as it is (%#)', (css) => {
  expect(withoutLoads(css)).toBe(css)
})
