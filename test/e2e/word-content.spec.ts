/** What a Word file holds of unusual notes, and the dialog around it. Several cases are faults that other apps' exports have had. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { tableColumnsMax } from '../../src-renderer/features/share/word/tables.ts'
import { embedDepthMax, embeddedNotesMax } from '../../src-renderer/notes/embedded-notes.ts'
import { canvasText, card } from '../support/canvases.ts'
import { isInstalled } from '../support/skipping.ts'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { windowUnderTest } from './support/build.ts'
import { svgPicture, test } from './support/editor-page.ts'
import { runCommand } from './support/open-note.ts'
import { shareButton, shareDialog, whenPrepared } from './support/share-dialog.ts'
import {
  mediaOf,
  partOf,
  pictureSizes,
  readWithPandoc,
  remarks,
  saveAsWord,
} from './support/word-files.ts'

test.beforeEach(() => test.info().skip(!isInstalled('pandoc'), 'pandoc is not installed'))

async function photo(page: Page, type: string, width: number, height: number): Promise<Buffer> {
  const draw = ([type, width, height]: readonly [string, number, number]): string => {
    const canvas = Object.assign(document.createElement('canvas'), { width, height })
    canvas.getContext('2d').fillRect(0, 0, width / 2, height)
    return canvas.toDataURL(type)
  }
  const address = await page.evaluate(draw, [type, width, height] as const)
  return Buffer.from(address.split(',')[1], 'base64')
}

/** As a phone that was held upright stores it. */
function turned(jpeg: Buffer): Buffer {
  const exif = 'ffe100224578696600004d4d002a00000008000101120003000000010006000000000000'
  return Buffer.concat([jpeg.subarray(0, 2), Buffer.from(exif, 'hex'), jpeg.subarray(2)])
}

test('text that looks like markup, a field or a placeholder stays text', async ({
  editor,
  page,
}) => {
  const texts = [
    '</w:t></w:r><w:fldSimple w:instr="DATE"/> &amp; ]]> _x0041_',
    'CURRENT',
    'SECTION',
    'TOTAL_PAGES',
    '{docx-html-list-1-0} {default-bullet-numbering-0} {docx-html-list-1-0}',
    '🍞 e\u0301 面包',
  ]
  const escaped = texts.map((text) => text.replace(/[<&_\]]/g, '\\$&'))
  const controls = 'bell\x07ring page\x0cfeed not\uffffone `esc\x1bape` $\\text{a\x01b}$[^1]'
  const rest = [
    '- list',
    controls,
    '![al\x02t "<&>"](dot.svg)',
    '[^1]: foot\x08note\n\n    SECTION',
  ]
  await editor.open([...escaped, ...rest].join('\n\n'), { 'dot.svg': svgPicture(9, 9) })
  // A lone surrogate cannot be stored, but the open editor may hold one.
  await editor.content.focus()
  await editor.press('ControlOrMeta+End')
  await page.evaluate(() => document.execCommand('insertText', false, '\n\nhalf\ud83cpair'))
  const file = await saveAsWord(page)
  const read = readWithPandoc(file, 'plain')
  for (const text of texts) expect(read).toContain(`\n${text}\n`)
  for (const text of ['bell␇ring page feed not�one esc␛ape', 'foot␈note', 'half�pair'])
    expect(read).toContain(text)
  const xml = partOf(file, 'word/document.xml')
  expect(xml).toContain('descr="al␂t &quot;&lt;&amp;&gt;&quot;"')
  expect(xml + partOf(file, 'word/footnotes.xml')).not.toMatch(/<w:(fld|instrText)/)
  expect(remarks(page, 'Characters')[0]).toContain('bell␇ring')
})

test('pictures keep their size and direction, and become a format that Word shows', async ({
  editor,
  page,
  device,
}) => {
  const png = await photo(page, 'image/png', 1200, 300)
  await device.attach('wide.png', png)
  await device.attach('really-webp.png', await photo(page, 'image/webp', 80, 40))
  await device.attach('upright.jpg', turned(await photo(page, 'image/jpeg', 90, 30)))
  await device.attach('tall.png', await photo(page, 'image/png', 100, 8_500))
  await device.attach('Board.canvas', canvasText([card('a', { text: 'Idea ![[wide.png]]' })], []))
  await editor.open(
    [
      '![[wide.png]] ![[really-webp.png]] ![[upright.jpg]] ![[tall.png]]',
      '| A | B |\n| - | - |\n| ![[wide.png\\|100]] | ![[wide.png]] |',
      '```mermaid\ngraph LR\nA --> B[Two<br>lines]\n```',
      '![[Board.canvas]] ![far](https://example.org/far.png)',
    ].join('\n\n'),
  )
  const file = await saveAsWord(page)
  const sizes = pictureSizes(partOf(file, 'word/document.xml'))
  expect(sizes.slice(0, 6)).toEqual(['601x150', '80x40', '30x90', '10x850', '100x25', '284x71'])
  expect(sizes).toHaveLength(8)
  const media = mediaOf(file)
  expect(media).toContainEqual(png)
  for (const bytes of media) {
    expect(bytes.toString('latin1', 0, 4)).toMatch(/^(\x89PNG|\xff\xd8)/)
    expect(bytes.includes('Exif')).toBe(false)
  }
  expect(remarks(page, 'Kept as images')).toEqual(['Canvas: Idea'])
  expect(remarks(page, 'On the web')).toEqual(['https://example.org/far.png'])
  await runCommand(page, 'Export as Word')
  await whenPrepared(page)
  await expectAccessibleInBothThemes(page, 'dialog')
})

test('a drawing becomes a PNG of the width that its embed asks for', async ({
  editor,
  page,
  device,
}) => {
  const box = { id: 'box', type: 'rectangle', x: 0, y: 0, width: 380, height: 180 }
  const scene = JSON.stringify({ type: 'excalidraw', version: 2, elements: [box] })
  const body = `---\nexcalidraw-plugin: parsed\n---\n# Excalidraw Data\n\n## Drawing\n\`\`\`json\n${scene}\n\`\`\`\n`
  await device.add({ title: 'Sketch', body, age: 60 })
  await editor.open('![[Sketch|200]]')
  // Without headings, there is nothing to list.
  const file = await saveAsWord(page, { hasContents: true })
  const xml = partOf(file, 'word/document.xml')
  expect(xml).not.toContain('TOC')
  expect(pictureSizes(xml)).toEqual([expect.stringMatching(/^200x/)])
  expect(mediaOf(file).map((bytes) => bytes.toString('latin1', 1, 4))).toEqual(['PNG'])
})

test('every footnote is kept: repeated, nested, in a heading or a cell, and uncited', async ({
  editor,
  page,
}) => {
  await editor.open(
    [
      '## Head[^a]\n\nAgain[^a] inline^[Aside] loop[^b]',
      '| T |\n| - |\n| cell[^d] |',
      '[^a]: A [link](https://example.org/) ![[dot.svg]]\n[^b]: Outer[^c]\n[^c]: Inner[^b]',
      '[^d]: Table\n\n    | x | y |\n    | - | - |\n    | 1 | 2 |\n\n[^spare]: Uncited',
    ].join('\n\n'),
    { 'dot.svg': svgPicture(9, 9) },
  )
  const file = await saveAsWord(page)
  const read = readWithPandoc(file, 'markdown').replace(/\s+/g, ' ')
  for (const part of [
    '## Head[^1]',
    'Again[^2] inline[^3] loop[^4]',
    'cell[^5]',
    '[^2]: A [link](https://example.org/) ![',
    '[^4]: Outer^a^ ^a^ Inner^↑^',
    '[^5]: Table x \\| y 1 \\| 2',
    '^•^ Uncited',
  ])
    expect(read).toContain(part)
  expect(remarks(page, 'Tables')).toEqual(['x | y'])
})

test('lists start anew, columns have widths, and parts have Word’s own styles', async ({
  editor,
  page,
}) => {
  const table = (columns: number) => ['|a', '|-', '|b'].map((cell) => cell.repeat(columns))
  await editor.open(
    [
      '1. one\n2. two\n\nBetween\n\n1. again\n   - inner\n\nThen\n\n7. seventh\n\n- [x] done',
      '| No | Meaning |\n| - | - |\n| 1 | A long sentence that needs most of the room |',
      '> quoted\n\n```js\nif (a)\n\tb()\n```\n\n`inline`',
      '<figure><figcaption>Figure 1</figcaption></figure>',
      'שלום עולם',
      '$$\\begin{aligned} a &= b \\\\ &= c \\end{aligned}$$',
      table(tableColumnsMax).join('\n'),
      table(tableColumnsMax + 1).join('\n'),
      '$\\ce{H2O}$ and $\\newcommand{\\yy}{y}\\yy^2$\n\n```mermaid\nnonsense\n```',
    ].join('\n\n'),
  )
  const file = await saveAsWord(page)
  const read = readWithPandoc(file)
  expect(read.match(/^\d+\. +\w+/gm)).toEqual(['1.  one', '2.  two', '1.  again', '7.  seventh'])
  for (const part of ['$y^{2}$', '☒ done', '\n> quoted', '\n    if (a)\n'])
    expect(read).toContain(part)
  const xml = partOf(file, 'word/document.xml')
  const [narrow, wide] = [...xml.matchAll(/<w:gridCol w:w="(\d+)"/g)].map(([, width]) => +width)
  expect(narrow + wide).toBeGreaterThan(8_900)
  expect(wide).toBeGreaterThan(3 * narrow)
  expect(xml.match(/<w:tbl>/g)).toHaveLength(2)
  expect(xml).toContain('<w:bidi/>')
  expect(xml).toContain('<m:oMathPara><m:oMath><m:m>')
  const styles = partOf(file, 'word/styles.xml')
  // LibreOffice would cut pictures and equations to the height of a line.
  expect(
    styles.match(/<w:spacing [^>]*w:line=[^>]*>/g).filter((each) => !each.includes('"auto"')),
  ).toEqual([])
  for (const id of ['Title', 'Quote', 'HTMLPreformatted', 'HTMLCode', 'Caption', 'TableGrid']) {
    expect(xml).toContain(`Style w:val="${id}"`)
    expect(styles).toContain(`w:styleId="${id}"`)
  }
  expect(partOf(file, 'word/settings.xml')).toMatch(
    /"compatibilityMode"[^>]*w:val="15"|"15"[^>]*"compatibilityMode"/,
  )
  expect(remarks(page, 'Kept as source')).toEqual(['$\\ce{H2O}$', 'nonsense'])
  expect(remarks(page, 'Tables')).toHaveLength(1)
})

test('a table of contents lists the chapters with their pages, and links lead into them', async ({
  editor,
  page,
  device,
}) => {
  const filler = 'Words fill the page.\n\n'.repeat(60)
  await device.addAll([
    { title: 'One', body: `# One\n\n## Method\n\n${filler}` },
    { title: 'Two', body: '# Two\n\n[[#Method|here]] [[One#Method|there]] [[One]]\n\n## Method' },
  ])
  await editor.open('![[One]]\n![[Two]]')
  const file = await saveAsWord(page, { hasContents: true })
  const xml = partOf(file, 'word/document.xml')
  const contents = /<w:sdt>.*<\/w:sdt>/s.exec(xml)[0]
  expect(contents).toMatch(/>TOC /)
  const entries = [...contents.matchAll(/<w:t[ >][^<]*/g)].map(([text]) => text.split('>')[1])
  expect(entries).toEqual(['One', '2', 'Method', '2', 'Two', '4', 'Method', '4'])
  expect(xml.match(/<w:pageBreakBefore\/>/g)).toHaveLength(2)
  expect(readWithPandoc(file)).toContain('[here](#method-1) [there](#method) [One](#one)')
  await expect(page.locator('.notice')).toContainText('Saved as Sample.docx.')
  await expect(shareDialog(page)).toHaveCount(0)
})

test('a thesis has its plain chapter titles as headings, citations, and a page for each chapter, in Word and as PDF', async ({
  editor,
  page,
  device,
}) => {
  const quote = '> Some [[a.pdf#page=1|Gal, p. 1]] programs [[a.pdf#page=2|Gal, p. 2]]'
  await device.addAll([{ body: `Chapter 1\n${quote}` }, { body: 'Chapter 2\nWords' }])
  await editor.open('![[Chapter 1]]\n![[Chapter 2]]')
  const file = await saveAsWord(page)
  expect(readWithPandoc(file)).toContain(
    '# Chapter 1\n\n> Some programs (Gal, pp. 1–2)\n\n# Chapter 2\n\nWords',
  )
  const [, ...sheets] = partOf(file, 'word/document.xml').split('<w:pageBreakBefore/>')
  expect(sheets).toEqual([expect.stringContaining('Chapter 2')])

  await page.evaluate(() => {
    window.print = () => document.body.setAttribute('data-printed', document.title)
  })
  await runCommand(page, 'Export as PDF')
  await (await whenPrepared(page)).click()
  await expect(page.locator('body')).toHaveAttribute('data-printed', 'Sample')
  await expect(page).toHaveTitle(/^Sample · /)
  await expect(page.locator('.paper .page-embed').first()).toHaveCSS('border-left-style', 'none')
  expect((await page.pdf()).toString('latin1')).toMatch(/\/Count 2\b/)
})

test('an exponent’s base is the whole bracket, and equations that lose a part are listed', async ({
  editor,
  page,
}) => {
  const kept = ['(a+b)^2', '\\cancel{x}', '\\boxed{y}']
  const lost = [
    '\\color{red}z',
    '\\begin{array}{c|c}1&2\\end{array}',
    '\\begin{array}{c}1\\\\\\hline2\\end{array}',
    '\\def\\w{w}\\cancel{\\w}',
  ]
  await editor.open([...kept, ...lost].map((tex) => `$${tex}$`).join('\n\n'))
  const xml = partOf(await saveAsWord(page), 'word/document.xml')
  expect(xml).toMatch(/<m:sSup>(<m:sSupPr\/>)?<m:e><m:d>/)
  expect(xml.match(/<m:borderBox>/g)).toHaveLength(2)
  expect(remarks(page, 'Equations')).toEqual(lost)
})

test('an absent picture shows its name and not its size, in the editor and in Word', async ({
  editor,
  page,
}) => {
  await editor.open('Top\n\n![[a.png|300]]\n\n![300](https://example.org/b.png)\n\nEnd')
  await expect(editor.content.locator('.file-card')).toHaveText([/^a\.png/, /^Web image/])
  const read = readWithPandoc(await saveAsWord(page), 'plain')
  expect(read).toContain('a.png\n\nhttps://example.org/b.png')
})

test('embeds beyond the depth and the count are listed', async ({ editor, page, device }) => {
  const levels = Array.from({ length: embedDepthMax + 1 }, (_, at) => ({
    title: `Level ${at + 1}`,
    body: `Text ${at + 1}\n\n![[Level ${at + 2}]]`,
  }))
  await device.addAll([...levels, { title: 'Part', body: 'Again' }, { title: 'Last', body: 'No' }])
  await editor.open('![[Level 1]]')
  expect(readWithPandoc(await saveAsWord(page))).toContain(`Text ${embedDepthMax}`)
  expect(remarks(page, 'Too many')).toEqual([`Level ${embedDepthMax + 1}`])

  await editor.open(`${'![[Part]]\n'.repeat(embeddedNotesMax)}![[Last]]`)
  expect(readWithPandoc(await saveAsWord(page)).match(/Again/g)).toHaveLength(embeddedNotesMax)
  expect(remarks(page, 'Too many')).toEqual(['Last'])
})

test('Cancel stops the work and saves nothing, and a failure can be tried again', async ({
  editor,
  page,
}) => {
  await editor.open('Words')
  const downloads: unknown[] = []
  page.on('download', (download) => downloads.push(download))
  const answerWith = (body: string) =>
    page.route('**/word-worker-*', (route) =>
      route.fulfill({ contentType: 'text/javascript', body }),
    )
  await answerWith('onmessage = () => postMessage({ kind: "converted" })')
  const starting = page.waitForEvent('worker')
  await runCommand(page, 'Export as Word')
  const closing = (await starting).waitForEvent('close')
  await expect(shareDialog(page).getByRole('progressbar')).toHaveAttribute('value', '0.6')
  await expect(shareButton(page, 'Save')).toBeDisabled()
  await shareButton(page, 'Cancel').click()
  await closing
  await expect(shareDialog(page)).toHaveCount(0)

  await answerWith('onmessage = () => postMessage({ kind: "failed", message: "No memory" })')
  await runCommand(page, 'Export as Word')
  await expect(shareDialog(page).getByRole('alert')).toContainText('the file: No memory')
  expect(downloads).toEqual([])
  await page.unrouteAll()
  await shareButton(page, 'Try again').click()
  await shareButton(page, 'Save').dblclick()
  await expect(page.locator('.notice')).toContainText('Saved as Sample.docx.')
})

test('a phone’s cache does not list the library', () => {
  const read = (path: string) => readFileSync(join(windowUnderTest, path), 'latin1')
  const withLibrary = readdirSync(join(windowUnderTest, 'assets')).filter((name) =>
    read(`assets/${name}`).includes('w:footnoteReference'),
  )
  expect(withLibrary).toHaveLength(1)
  expect(read('service-worker.js')).toContain('/assets/')
  expect(read('service-worker.js')).not.toContain(withLibrary[0])
})
