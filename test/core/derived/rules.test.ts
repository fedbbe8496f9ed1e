import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { deriveText, rulesVersion } from '../../../src-main/core/derived/derive-text.ts'
import { encodeSegment, formatVersion } from '../../../src-main/core/derived/segment-codec.ts'
import { linksIn, pathIn } from '../../../src-shared/files/links.ts'
import { dialect } from '../../../src-shared/markdown/dialect.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { Shelf } from './shelf.ts'

const samples = [
  '---\ntitle: "A: b"\nTags: [one, two/three]\naliases:\n  - Other name\nup: "[[Parent]]"\nempty:\n---\nText',
  '# A *heading* #tag\n\nun**usual** _a_ ~~b~~ ==🟢c== `#code` $x^2$ \\* &eacute;&amp; <u>d</u><br> %% hidden %% <!-- e --> ^block',
  '[[Note]] [[Folder/Note#Heading|label]]s ![[Image.png|30]] [a](Other%20note.md#x "t") [b][ref] <https://example.org> www.example.org <a href="c.md">c</a> [^1] ^[inline]\n\n[ref]: ../Ref.md\n[^1]: A footnote',
  '- [/] only begun',
  '- [>] only deferred',
  'Setext\n===\n\n- [ ] open **task** 📅 2030-01-02\n  - [x] done\n  - [/] half\n- [ ] timed due: 2030-01-02 9:30 pm ⏰ 20:00\n1. [ ] same\n2. [ ] same due:2030-02-30\n- [ ]',
  '> [!note]- Callout\n> quoted #nested/tag #123 a#b\n\n| a | b |\n|---|--:|\n| [[x\\|y]] | 2 |\n\n***\n\n```js\n- [ ] [[code]]\n```\n\n    indented\n\n$$\nmath\n$$\n\n<div>\nhtml\n</div>',
  'Résumé cafe\u0301 STRASSE Straße İı donʼt it’s snake_case 3.14 日本語のがくせい กับข้าว 한국어 שָׁלוֹם Ёж 😀\r\nnext',
  '---\n"Sources:":\n  - "[[Atlas]]"\ntitle: Maps # old\naliases:\u00a0[Charts]\n---\n',
  '---\nexcalidraw-plugin: parsed\n---\n# Text Elements\nSee [[Map]] ^a1234567\n\n# Drawing\n```json\n{"elements":[]}\n```\n',
  '**Mood**:: calm\n- steps:: 9 `a:: b`\n\nA [key:: [[Link]]] (other:: 2)\n\n- [x] done #tag [own:: 1]\n  more',
  '- [ ] imported (due 2030-01-02)',
]

const fingerprintOf = (data: string | Uint8Array) =>
  createHash('sha256').update(data).digest('hex').slice(0, 16)

// If a fingerprint differs, stored results are outdated. Raise the version, and only then write down the new fingerprint.

test('`rulesVersion` changes whenever sample texts give other results', () => {
  const results = samples.map((text) => {
    const { fileLinks: _, ...stored } = deriveText(text)
    return [stored, derivedTitle(text)]
  })
  // A new construct has new nodes, even if no sample uses it.
  const nodes = JSON.stringify([dialect], ['defineNodes', 'parseInline', 'parseBlock', 'name'])
  const trees = samples.map((text) => String(parseMarkdown(text)))
  expect([rulesVersion, fingerprintOf(JSON.stringify([results, nodes, trees]))]).toEqual([
    22,
    'f5033d9dc5b50232',
  ])
})

test.each(samples)('the single parse also finds the links to files: %#', (text) => {
  expect(deriveText(text).fileLinks).toEqual(linksIn(text).filter((link) => pathIn(link) !== null))
})

test('`formatVersion` changes whenever a file is written differently', async () => {
  const text = '---\nkey: value\n---\n**plum** größe [[link]] #tag\n- [ ] task'
  const shelf = Shelf.of([
    { id: 'a', text, title: 'Title', notebook: 'Book' },
    { id: 'b', text: 'plum' },
  ])
  await shelf.cache.update()
  const bytes = encodeSegment(shelf.cache.segments.all()[0])
  expect([formatVersion, fingerprintOf(bytes.subarray(bytes.indexOf(0x0a)))]).toEqual([
    4,
    '5614e3d10dbb7cd1',
  ])
})
