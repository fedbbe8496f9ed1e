import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { openTasksOf } from '../../../src-main/core/derived/note-tasks.ts'
import { nestingMax } from '../../../src-main/features/import/limits.ts'
import { enexNote, enexOf, enexResource, joplinItem, md5, tarOf, zipOf } from './exports.ts'
import { read } from './items.ts'

/** Without the folder that tells attachments of one name apart. */
const bare = (text = '') => text.replace(/attachments\/\w{10}\//g, 'attachments/')
const open = ['TO', 'DO'].join('')

test('Evernote: places tasks and images, appends unreferenced files, and reports missing or encrypted content', async () => {
  const html = `<div><en-todo checked="true"/>Paid</div><div style="--en-task-group:true; --en-id:A1"><div>Content not supported</div></div><div><en-media hash="${md5('dot')}" width="50px"/>after<en-media hash="00" type="image/gif"/></div><en-crypt>U0VD</en-crypt>`
  const task = (title: string, status: string, weight: string) =>
    `<task><title>${title}</title><created>19990101T000000Z</created><taskStatus>${status}</taskStatus><sortWeight>${weight}</sortWeight><taskGroupNoteLevelID>A1</taskGroupNoteLevelID></task>`
  const more = `<tag>a b</tag><updated>10101T000000Z</updated>${task('Second', 'open', 'J')}${task('First', 'completed', 'B')}${enexResource('a/b.png', 'dot')}${enexResource('plan', 'pdf', 'application/pdf')}`
  const { notes, files, lines } = await read(
    'Work (1).enex',
    enexOf(enexNote('Q & A &amp; more', html, more)),
  )
  expect(notes).toMatchObject([
    {
      path: 'Work/Q & A & more.md',
      tags: ['a b'],
      createdAt: '2020-03-04T05:06:00.000Z',
      updatedAt: undefined,
    },
  ])
  expect(bare(notes[0]?.text)).toBe(
    '- [x] Paid\n\n- [x] First\n- [ ] Second\n\n![a_b.png|50](../attachments/a%5Fb.png)after(missing attachment)\n\n```evernote-encrypted\nU0VD\n```\n\n[plan.pdf](../attachments/plan.pdf)\n',
  )
  expect(Object.values(files).map(String)).toEqual(['dot', 'pdf'])
  expect(lines).toEqual([
    expect.stringContaining('encrypted'),
    expect.stringMatching(/^refused image\/gif 00/),
  ])
})

test('Evernote: a paragraph after a checkbox is no part of its task', async () => {
  const html =
    '<div><span><en-todo checked="false" />Call Ann</span><br/></div><div>The roof leaks.</div><en-todo/>Pay<br/>Thanks'
  const { notes } = await read('Work.enex', enexOf(enexNote('House', html)))
  expect(notes[0]?.text).toBe('- [ ] Call Ann\n\nThe roof leaks.\n- [ ] Pay\n\nThanks\n')
})

test.each([
  ['America/Los_Angeles', '2027-05-01'],
  ['Asia/Tokyo', '2027-05-02'],
  ['Nowhere', '2027-05-02'],
  ['', '2027-05-02'],
])('Evernote: a task in the zone "%s" is due on %s', async (zone, due) => {
  const task = `<task><title>Pay</title><dueDate>20270502T065959Z</dueDate><timeZone>${zone}</timeZone></task>`
  const { notes } = await read('Work.enex', enexOf(enexNote('Bills', '', task)))
  // Earlier releases wrote this form. Another one would change every such note when the export is imported again.
  expect(notes[0]?.text).toBe(`- [ ] Pay (due ${due})\n`)
  expect(openTasksOf(notes[0]?.text ?? '')).toMatchObject([{ text: 'Pay', due }])
})

test('Evernote: links across the notebooks of a zip where exactly one title fits', async () => {
  const link = (text: string) => `<div><a href="evernote:///view/1/s1/a/a/">${text}</a></div>`
  const zip = zipOf({
    'A.enex': enexOf(enexNote('Index', link('Far') + link('Twin'))),
    'Stack/B.enex': enexOf(enexNote('Far', ''), enexNote('Twin', '1'), enexNote('Twin', '2')),
  })
  const { notes, lines } = await read('all.zip', zip)
  expect(notes.map(({ path }) => path)).toEqual([
    'A/Index.md',
    'Stack/B/Far.md',
    'Stack/B/Twin.md',
    'Stack/B/Twin (2).md',
  ])
  expect(notes[0]?.text).toBe('[Far](../Stack/B/Far.md)\n[Twin](evernote:///view/1/s1/a/a/)\n')
  expect(lines).toEqual([expect.stringContaining('“Twin”')])
})

test('Evernote: streams large resources whole, in UTF-8, UTF-16 and gzip, whatever the name', async () => {
  const large = [1, 2].map((step) => Buffer.alloc(4_500_001).map((_, at) => (at * step) % 251))
  const enex = enexOf(
    ...large.map((data, at) => enexNote(`Größe ${at}`, '', enexResource('f.bin', data))),
  )
  for (const data of [
    enex.replace(/(?<!>)\n/g, '&#13;\n'),
    Buffer.from(`\ufeff${enex}`, 'utf16le'),
    gzipSync(enex),
  ]) {
    const { notes, files } = await read('', data)
    expect(notes.map(({ title }) => title)).toEqual(['Größe 0', 'Größe 1'])
    expect(Object.values(files).map(md5)).toEqual(large.map(md5))
  }
})

test('an ENEX truncated anywhere yields its complete notes and reports the truncation', async () => {
  const enex = enexOf(enexNote('One', 'a'), enexNote('Two', 'b', enexResource('f.png', 'bytes')))
  for (let end = enex.indexOf('<note>'); end < enex.length - 2; end += 7) {
    const { notes, lines } = await read('Cut.enex', enex.slice(0, end))
    expect(notes).toHaveLength(enex.slice(0, end).split('</note>').length - 1)
    expect(lines).toEqual([expect.stringMatching(/^refused Cut.enex: It is incomplete/)])
  }
})

test('a JEX truncated anywhere yields its complete notes and reports the truncation', async () => {
  const jex = await tarOf({
    ...joplinItem('a', 1, `One\n\n![](:/${'c'.repeat(32)})`),
    ...joplinItem('b', 1, 'Two\n\ntext'),
    ...joplinItem('c', 4, 'scan.png'),
    [`resources/${'c'.repeat(32)}.png`]: 'png',
  })
  for (const [end, titles] of [
    [1024, ['One']],
    [1100, ['One']],
    [1550, ['One']],
    [3100, ['One', 'Two']],
  ] as const) {
    const { notes, lines } = await read('half.jex', jex.subarray(0, end))
    expect(notes.map(({ title }) => title)).toEqual(titles)
    expect(lines.join()).toContain('half.jex: It is incomplete')
    if (end > 3000) expect(lines.join()).toContain('refused scan.png')
  }
  expect((await read('whole.jex', jex)).lines).toEqual([])
})

test('Joplin: survives a loop of notebooks, trashes deleted notes and names encrypted ones', async () => {
  const { notes, lines } = await read(
    'raw.zip',
    zipOf({
      ...joplinItem('a', 1, 'Gone\n\ntext', {
        parent_id: 'd'.repeat(32),
        deleted_time: 5,
        source_url: 'https://a.example',
      }),
      ...joplinItem('b', 1, '', { encryption_applied: 1 }),
      ...joplinItem('d', 2, 'Loop', { parent_id: 'd'.repeat(32) }),
    }),
  )
  expect(notes).toMatchObject([
    { path: 'Loop/Gone.md', trashed: true, text: '---\nsource: https://a.example\n---\ntext' },
  ])
  expect(lines).toEqual([expect.stringContaining('It is encrypted')])
})

test('archives are opened down to the limit, and a deeper one is named', async () => {
  const nested = (depth: number): Uint8Array =>
    zipOf(depth === 1 ? { 'a.md': 'a' } : { 'in.zip': nested(depth - 1) })
  expect(Object.values((await read('a.zip', nested(nestingMax))).files).map(String)).toEqual(['a'])
  for (const depth of [nestingMax + 1, 10])
    expect((await read('a.zip', nested(depth))).lines).toEqual([
      expect.stringContaining('nested more than 4 archives deep'),
    ])
  const beside = await read('a.zip', zipOf({ 'top.md': 'top', 'in.zip': nested(10) }))
  expect(Object.keys(beside.files)).toEqual(['top.md', 'in.zip'])
  expect(beside.lines).toEqual([expect.stringContaining('kept as an attachment')])
})

test('an archive inside another that unpacks to very much needs confirmation', async () => {
  const bomb = gzipSync(Buffer.alloc(65 * 2 ** 20))
  await expect(read('a.zip', zipOf({ 'in.tgz': bomb }))).rejects.toThrow(
    'expands to more than 64 MiB',
  )
})

test('Notion: reads every part, makes a database a table of its rows, and keeps other files as attachments', async () => {
  const [page, base, row] = ['1', '2', '3'].map((digit) => digit.repeat(32))
  const zip = zipOf({
    'x_ExportBlock-1-Part-1.zip': zipOf({
      [`Private & Shared/Köln ${page}.md`]: `# Köln: trip\n\n<aside>\n💡 Go early\n\n</aside>\n\n[a](Ko%CC%88ln/notes.txt) [b](Ko%CC%88ln/Stops%20${base}.csv) [c](https://www.notion.so/Dom-${row}?pvs=21)`,
      [`Private & Shared/Köln/Stops ${base}.csv`]: '\ufeffName\nDom',
      [`Private & Shared/Köln/Stops ${base}_all.csv`]: '\ufeffName,Tags\nDom,"old, tall"',
    }),
    'x_ExportBlock-1-Part-2.zip': zipOf({
      [`Private & Shared/Köln/Stops/Dom ${row}.md`]:
        '# Dom\n\nTags: old, tall\nCreated: March 4, 2020 5:06 AM (UTC)\n\nText: here',
      'Private & Shared/Köln/notes.txt': 'attached',
      'Private & Shared/Köln/inner.zip': zipOf({ 'a.md': 'a' }),
    }),
  })
  const { notes, files, lines } = await read('notion.zip', zip)
  expect(Object.fromEntries(notes.map(({ path, text }) => [path, bare(text)]))).toEqual({
    'Köln: trip.md':
      '> [!note]\n> 💡 Go early\n\n[a](attachments/notes.txt) [b](./Köln:%20trip/Stops.md) [c](./Köln:%20trip/Stops/Dom.md)\n',
    'Köln: trip/Stops.md': '| Name | Tags |\n| --- | --- |\n| [Dom](Stops/Dom.md) | old, tall |\n',
    'Köln: trip/Stops/Dom.md':
      '---\nTags: old, tall\nCreated: March 4, 2020 5:06 AM (UTC)\n---\nText: here\n',
  })
  expect(notes.find(({ title }) => title === 'Dom')).toMatchObject({
    tags: ['old', ' tall'],
    createdAt: '2020-03-04T05:06:00.000Z',
  })
  expect(Object.keys(files).map(bare).sort()).toEqual([
    'attachments/inner.zip',
    'attachments/notes.txt',
  ])
  expect(lines).toEqual([])
})

test('a vault with a page that once came from Notion stays Markdown', async () => {
  const page = { [`Old ${'1'.repeat(32)}.md`]: '# Old' }
  expect((await read('v.zip', zipOf({ ...page, '.obsidian/app.json': '{}' }))).formats).toEqual([
    'markdown',
  ])
  expect((await read('v.zip', zipOf({ ...page, 'a.md': '' }))).formats).toEqual(['markdown'])
})

test('Keep: reads a translated tgz, finds a picture by its stem, and leaves out the twins', async () => {
  const note = {
    isTrashed: false,
    isArchived: true,
    userEditedTimestampUsec: 1583298360000000,
    title: '',
    textContent: 'Milch\nBrot',
    attachments: [{ filePath: 'p.1.jpeg' }],
  }
  const tgz = gzipSync(
    await tarOf({
      'Takeout/Archivübersicht.html': '<html>',
      'Takeout/Google Notizen/2020.json': JSON.stringify(note),
      'Takeout/Google Notizen/2020.html': '<html>',
      'Takeout/Google Notizen/Labels.txt': 'a',
      'Takeout/Google Notizen/p.1.jpg': 'jpg',
    }),
  )
  const { notes, files, formats } = await read('takeout.tgz', tgz)
  expect(formats).toEqual(['keep'])
  expect(notes).toMatchObject([
    { title: 'Milch', archived: true, updatedAt: '2020-03-04T05:06:00.000Z' },
  ])
  expect(bare(notes[0]?.text)).toBe('Milch\nBrot\n\n![p.1.jpg](../attachments/p.1.jpg)')
  expect(Object.values(files).map(String)).toEqual(['jpg'])
})

test('Bear: converts its dialect outside code, and names an encrypted note', async () => {
  const info = (metadata: object) => JSON.stringify({ 'net.shinyfrog.bear': metadata })
  const { notes, lines } = await read(
    'b.bear2bk',
    zipOf({
      'B/One.textbundle/info.json': info({ uniqueIdentifier: '1', pinned: 1, archived: 1 }),
      'B/One.textbundle/text.markdown':
        '# A/B\n#a/b, #two words# #ff00aa `#code ~x~` ~u~ ~~s~~ [[A/B]] [[Other/Part]] ![](assets/p%201.png)',
      'B/One.textbundle/assets/p 1.png': 'png',
      'B/Secret.textbundle/info.json': info({ encrypted: 1 }),
      'B/Secret.textbundle/text.md': '',
    }),
  )
  expect(notes).toMatchObject([
    { title: 'A/B', pinned: true, archived: true, tags: ['two words', 'a/b'] },
  ])
  expect(bare(notes[0]?.text)).toBe(
    '# A/B\n#a/b, \\#two words# \\#ff00aa `#code ~x~` <u>u</u> ~~s~~ [[A B]] [[Other#Part]] ![](../attachments/p%201.png)',
  )
  expect(lines).toEqual([expect.stringMatching(/Secret.*encrypted/)])
})

test('Simplenote: resolves links, and gives the whole notes of a file that is cut off', async () => {
  const json = JSON.stringify({
    activeNotes: [
      { id: 'a', content: 'One\r\n[x](simplenote://note/b)' },
      { id: 'b', content: 'Two }' },
      { id: 'c', content: 'Three' },
    ],
  })
  const { notes, lines } = await read('notes.json', json.slice(0, -8))
  expect(notes.map(({ text }) => text)).toEqual(['One\n[x](Two%20}.md)', 'Two }'])
  expect(lines).toEqual([expect.stringContaining('incomplete')])
})

test('Standard Notes: converts Super notes and nested tags, and names files and encryption', async () => {
  const text = (text: string, format = 0) => ({ type: 'text', text, format })
  const item = (children: object[], more = {}) => ({ type: 'listitem', children, ...more })
  const children = [
    { type: 'heading', tag: 'h2', children: [text('a <b>')] },
    {
      type: 'paragraph',
      children: [
        text('bold', 1),
        { type: 'linebreak' },
        { type: 'link', url: 'https://a.example', children: [text('web')] },
      ],
    },
    {
      type: 'list',
      listType: 'check',
      children: [
        item([text('open')]),
        item([
          { type: 'list', listType: 'check', children: [item([text('done')], { checked: true })] },
        ]),
      ],
    },
    { type: 'code', language: 'js', children: [text('a *b*'), { type: 'linebreak' }, text('c')] },
    { type: 'snfile', fileUuid: 'f' },
  ]
  const items = [
    {
      uuid: 'n',
      content_type: 'Note',
      content: {
        title: 'Super',
        archived: true,
        trashed: true,
        text: JSON.stringify({ root: { type: 'root', children } }),
      },
    },
    { uuid: 'p', content_type: 'Tag', content: { title: 'food' } },
    {
      uuid: 't',
      content_type: 'Tag',
      content: {
        title: 'cake',
        references: [{ uuid: 'n' }, { uuid: 'p', reference_type: 'TagToParentTag' }],
      },
    },
    { uuid: 'f', content_type: 'SN|File', content: { name: 'scan.pdf' } },
    { uuid: 'e', content_type: 'Note', content: '004:abc' },
  ]
  const { notes, lines } = await read('backup.txt', JSON.stringify({ version: '004', items }))
  expect(notes).toMatchObject([{ tags: ['food/cake'], archived: true, trashed: true }])
  expect(notes[0]?.text).toBe(
    '## a \\<b>\n\n**bold**\n[web](https://a.example)\n\n- [ ] open\n  - [x] done\n\n```js\na *b*\nc\n```\n\n(missing attachment: scan.pdf)',
  )
  expect(lines).toEqual([
    expect.stringContaining('It is encrypted'),
    expect.stringContaining('scan.pdf'),
  ])
})

test('Roam: converts tasks, references, tables and code, and names empty pages', async () => {
  const block = (string: string, children: object[] = [], uid = '') => ({ string, children, uid })
  const { notes, lines } = await read(
    'graph.json',
    JSON.stringify([
      {
        title: 'a/b',
        children: [
          block(
            `{{[[${open}]]}} __see__ ((abcdefghi)) on [[March 4th, 2020]] #[[two words]] ((nowhere00))`,
            [block('```js\n__x__```')],
          ),
          block('{{[[table]]}}', [block('h', [block('i')]), block('1', [block('2')])]),
        ],
      },
      { title: 'March 4th, 2020', children: [block('the ^^plan^^ for [[a/b]]', [], 'abcdefghi')] },
      { title: 'Empty' },
    ]),
  )
  expect(notes.map(({ text }) => text)).toEqual([
    '- [ ] *see* [[2020-03-04#^abcdefghi|the plan for a/b]] on [[2020-03-04|March 4th, 2020]] [[two words]] (missing block nowhere00)\n  - ```js\n    __x__\n    ```\n- | h | i |\n  | --- | --- |\n  | 1 | 2 |\n',
    '- the ==plan== for [[a b|a/b]] ^abcdefghi\n',
  ])
  expect(notes[0]).toMatchObject({ title: 'a/b', tags: ['two words'] })
  expect(lines).toEqual([expect.stringContaining('nowhere00'), expect.stringContaining('“Empty”')])
})

test('Logseq: converts properties, tasks, references, pictures and Org pages, and skips its backups', async () => {
  const id = '5fbf4fbf-82c5-4d81-ba82-b66726bda00c'
  const { notes } = await read(
    'g.zip',
    zipOf({
      'g/logseq/config.edn': '{}',
      'g/logseq/bak/pages/a.md': 'old',
      'g/assets/p.png': 'png',
      'g/pages/a.b.md': `tags:: x, #y [[z, w]]\nalias:: c\n\n- ${open} buy\n  collapsed:: true\n  id:: ${id}\n\t- ![p](../assets/p.png){:height 1, :width 20}\n- \`\`\`\n  - DONE code\n  \`\`\``,
      'g/journals/2020_03_04.md': `- {{embed ((${id}))}} [[c]]`,
      'g/pages/o.org': '#+TITLE: Org\n* DONE *it*\n** [[https://a.example][web]]',
    }),
  )
  expect(notes).toMatchObject([
    {
      title: 'a/b',
      tags: ['x', 'y', 'z, w'],
      text: `---\naliases:\n  - c\n---\n- [ ] buy ^${id}\n\t- ![p|20](assets/p.png)\n- \`\`\`\n  - DONE code\n  \`\`\``,
    },
    { path: 'Journals/2020-03-04.md', text: `- ![[a b#^${id}]] [[a b|c]]` },
    { title: 'Org', text: '- [x] **it**\n\t- [web](https://a.example)' },
  ])
})

test('Apple Notes: converts underlines and links, and says which pictures cannot be shown', async () => {
  const { files, lines } = await read(
    'a.zip',
    zipOf({
      'One/One.md': '++under++ C++ and C++  \n[Two](applenotes:note/1)  \n',
      'One/Attachments/0A1B2C3D-0000-4000-8000-00000000000A.heic': 'x',
      'Two/Two.md': 'two',
    }),
  )
  expect(String(files['One/One.md'])).toBe('<u>under</u> C++ and C++  \n[Two](../Two/Two.md)  \n')
  expect(lines).toEqual([expect.stringContaining('HEIC')])
})

test('HTML: follows the declared encoding, extracts embedded pictures and names missing ones', async () => {
  const page = Buffer.from(
    '<!doctype html><meta charset="windows-1251"><title>\xc4\xe0</title><img src="data:image/png;base64,cG5n"><img src="gone.png">',
    'latin1',
  )
  const { notes, files, lines } = await read('saved', page)
  expect(notes).toMatchObject([{ title: 'Да' }])
  expect(bare(notes[0]?.text)).toBe('![](attachments/image.png)![](gone.png)\n')
  expect(Object.values(files).map(String)).toEqual(['png'])
  expect(lines).toEqual([
    expect.stringContaining('Windows-1251'),
    expect.stringMatching(/^refused gone.png/),
  ])
})

test('a file of no known format is rejected with the cause', async () => {
  await expect(read('x.pdf', '%PDF-1.7')).rejects.toThrow('can’t import this kind of file')
  await expect(read('x.json', '{"a": 1}')).rejects.toThrow('This JSON file isn’t an export')
  await expect(read('x.enex', '<notes/>')).rejects.toThrow('doesn’t look like an Evernote export')
  for (const name of ['x.enex', 'x.json', 'x.zip'])
    await expect(read(name, '')).rejects.toThrow('The file is empty.')
})

test('a JSON file that no importer knows is refused for its syntax, if that is the cause', async () => {
  await expect(read('a.json', '// Notes\n{"activeNotes": []}')).rejects.toThrow('isn’t valid JSON')
  await expect(read('a.json', '{"other": []}')).rejects.toThrow('isn’t an export')
})
