/** Share: each format holds all that the preview shows, and nothing that the reader must not get. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { inflateSync } from 'node:zlib'
import { expect, type Page } from '@playwright/test'
import { unzipSync } from 'fflate'
import { canvasText, card, fileCard } from '../support/canvases.ts'
import { drawingText, shape, words } from '../support/drawing-samples.ts'
import { samplePicture } from '../support/sample-pictures.ts'
import { isInstalled } from '../support/skipping.ts'
import { AxeBuilder, expectAccessibleInBothThemes } from './support/axe.ts'
import { test } from './support/editor-page.ts'
import { runCommand } from './support/open-note.ts'
import {
  listsOf,
  saveShared,
  shareButton,
  shareDialog,
  whenPrepared,
} from './support/share-dialog.ts'
import { showNote } from './support/shared-window.ts'
import type { TestDevice } from './support/test-device.ts'

test.beforeEach(({ page }) => {
  page.setDefaultTimeout(60_000)
  for (const program of ['pandoc', 'pdftotext'])
    test.info().skip(!isInstalled(program, '-v'), `${program} is not installed`)
})

const offer = `---
rate: SECRETproperty
tags: [SECRETtagProperty]
---
# Offer

Kept first. %%SECRETinline%% <!-- SECREThtml --> See [[Schedule#Spring|the schedule]], [[SECRETtarget|our partner]] and [[SECRETformer|the terms]].[^1]

%%
SECRETblock
%%

%% A sentence that was commented out.[^SECRETlabel] %%

Kept second. %% SECRETlongStart

SECRETlongEnd %% Kept third.

- Kept fourth <!-- SECRETitemStart
- SECRETitemEnd -->

5. April
12. Mai

- [-] Dropped
- [x] Finished

7. [ ] Numbered

| Sign | Lines |
|---|---|
| \`x\\|y\` | upper<br>lower ==marked== |

$$\\phantom{SECRETphantom} ${'x_{100} + '.repeat(30)} \\text{END}$$

1. ראשון

Prices in C:\\Users are $5, $x^2 % SECRETtex$ and 10^3^ @home. <span title="SECRETtooltip">Hovered</span>

![[Contract#Public]]
![[Misspelled]]
![[Trashed]]

![[SECRETpictureName.jpg]] [[SECRETattachment.txt|the original]] [[Prices.csv]]

![[People.base]]

![[Sketch]]

![[Board.canvas]]

\`\`\`mermaid
flowchart LR
  %% SECRETmermaid
  SECRETnode[Start] --> B[End]
\`\`\`

[^1]: A real footnote.
[^SECRETlabel]: SECRETfootnote
`

const people = `filters: file.hasTag("person")
views:
  - {type: table, name: SECRETfirstView, order: [file.name, salary]}
  - {type: table, name: Team, order: [file.name, role]}
`

const sketch = drawingText([
  words('words001', 'Kitchen', { link: '[[SECRETdrawingLink]]' }),
  words('words002', 'SECRETdeleted', { isDeleted: true, y: 60 }),
  words('words003', 'SECRETcovered', { y: 120 }),
  shape('shape001', {
    y: 100,
    width: 300,
    height: 80,
    backgroundColor: '#000',
    fillStyle: 'solid',
  }),
])

async function addNotes(page: Page, device: TestDevice): Promise<string> {
  const photo = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 60, height: 40 })
    return canvas.toDataURL('image/jpeg').split(',')[1]
  })
  const jpeg = Buffer.from(photo, 'base64')
  const caption = Buffer.from('\xff\xfe\0\x0fSECRETcaption', 'latin1')
  await device.attach(
    'SECRETpictureName.jpg',
    Buffer.concat([jpeg.subarray(0, 2), caption, jpeg.subarray(2)]),
  )
  await device.attach('SECRETattachment.txt', 'SECRETattachmentText')
  await device.attach('Prices.csv', 'rye,5')
  await device.attach('People.base', people)
  const cards = [
    card('a', { text: 'Idea[^1]\n\n[^1]: Cardnote', height: 160 }),
    fileCard('b', 'Long.md', { x: 300 }),
    card('SECRETunder', { y: 220 }),
    card('Above', { y: 210, height: 90 }),
  ]
  await device.attach('Board.canvas', canvasText(cards))
  const [id, , former] = await device.addAll([
    { title: 'Offer', body: offer, notebook: 'SECRETclients/Acme', tags: ['SECRETtagField'] },
    {
      body: 'Schedule\n\n### Spring\n\nSowing, after [[Offer]].[^1]\n\n[^1]: Its own footnote.',
      notebook: 'SECRETclients/Acme/Plans',
      age: 1,
    },
    { title: 'SECRETformer', body: 'Payable at once.', notebook: 'SECRETclients/Acme', age: 2 },
    {
      body: 'Minutes %% SECRETtitle\n\nSECRETbelow %%\n\nAgreed.',
      notebook: 'SECRETclients/Acme',
      age: 3,
    },
    { title: 'SECRETtarget', body: 'SECRETunshared links to [[Offer]].' },
    {
      title: 'Contract',
      body: '# Private\n\nSECRETrest[^a]\n\n# Public\n\nClause seven.\n\n# More\n\nSECRETafter\n\n[^a]: SECRETotherFootnote',
    },
    { title: 'Trashed', body: 'SECRETtrashed', trashed: true },
    { title: 'Ada', body: '---\ntags: [person]\nrole: Baker\nsalary: SECRETcolumn\n---\n' },
    { title: 'Sketch', body: sketch },
    { title: 'Long', body: `Beginning\n\n${'Filler.\n\n'.repeat(20)}SECRETbelowTheCard` },
  ])
  await device.call('links/rename', { id: former, name: 'Terms' })
  return id
}

async function shareNotebook(page: Page, format: string): Promise<void> {
  await runCommand(page, 'Share notes in this list')
  await shareButton(page, format).click()
  await whenPrepared(page)
}

/** All bytes, with those of zips, of a PDF's streams and of `data:` addresses. */
function unpacked(file: Buffer): string {
  const text = file.toString('latin1')
  const inflated = (stream: string) => {
    try {
      return inflateSync(Buffer.from(stream, 'latin1'))
    } catch {
      return Buffer.alloc(0)
    }
  }
  const inner = text.startsWith('PK')
    ? Object.values(unzipSync(file)).map((bytes) => Buffer.from(bytes))
    : text.startsWith('%PDF')
      ? [...text.matchAll(/stream\n(.*?)endstream/gs)].map(([, stream]) => inflated(stream))
      : [...text.matchAll(/;base64,([\w+/=]+)/g)].map(([, data]) => Buffer.from(data, 'base64'))
  return [text, text.replaceAll('\0', ''), ...inner.map(unpacked)].join('\n')
}

const read = (program: string, options: string[], input: Uint8Array) =>
  execFileSync(program, options, { input, encoding: 'utf8' })
const plain = (from: string, file: Uint8Array) =>
  read('pandoc', [`--from=${from}`, '--to=plain', '--wrap=none', '--standalone'], file)

test('no format has a marker word, and each has the words and numbers of the preview', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Words')
  await showNote(page, device, await addNotes(page, device))
  await page.setViewportSize({ width: 1_280, height: 3_000 })
  await editor.content.getByTitle('Views').click()
  await page.getByRole('dialog', { name: 'Views' }).getByText('Team', { exact: true }).click()
  await expect(editor.content).toContainText('Baker')
  await page.setViewportSize({ width: 1_280, height: 800 })
  await page.getByRole('button', { name: 'SECRETclients 4' }).click()

  const texts: Record<string, string> = {}
  const files: Record<string, Buffer> = {}
  for (const format of ['Word', 'Web page', 'Website', 'Markdown', 'PDF']) {
    await shareNotebook(page, format)
    await shareDialog(page).getByRole('textbox', { name: 'Title' }).fill('For Acme')
    const lists = await listsOf(page)
    expect(lists).toMatchObject({
      '4 notes': ['Terms', 'Offer', 'Schedule', expect.stringMatching(/^Minutes/)],
      'Cards that show only a part of their text': [
        expect.stringMatching(/^Beginning/),
        'SECRETunder',
      ],
    })
    expect(lists['Not found or can’t be shown, kept as names'].toSorted()).toEqual([
      'Misspelled',
      'Trashed',
    ])
    expect(lists['Embedded notes that come along'].toSorted()).toEqual([
      'Board.canvas',
      'Contract',
      'Long',
      'People.base',
      'Sketch',
    ])
    expect(lists['Long comments, left out']).toHaveLength(3)
    if (format !== 'PDF') files[format] = await saveShared(page)
  }
  await expectAccessibleInBothThemes(page, 'dialog')
  await page.evaluate(() => {
    window.print = () => document.body.setAttribute('data-printed', document.title)
  })
  await shareButton(page, 'US Letter').click()
  await (await whenPrepared(page)).click()
  await expect(page.locator('body')).toHaveAttribute('data-printed', 'For Acme')
  files.PDF = await page.pdf({ preferCSSPageSize: true, tagged: true, outline: true })
  expect(files.PDF.toString('latin1')).toContain('/MediaBox [0 0 612 792]')

  const site = unzipSync(files.Website)
  texts.Word = plain('docx', files.Word)
  texts.Markdown = plain('markdown', files.Markdown)
  texts.PDF = read('pdftotext', ['-layout', '-', '-'], files.PDF)
  texts['Web page'] = plain('html', files['Web page'])
  texts.Website = ['offer', 'schedule', 'terms', 'minutes']
    .map((name) => plain('html', site[`${name}.html`]))
    .join('')
  const shown =
    'Kept first|the schedule|our partner|the terms|Kept second|Kept third|Kept fourth|Hovered|Clause seven|Baker|Sowing|Payable|Agreed|Its own footnote|A real footnote|C:\\Users are $5|10^3^ @home|[-] Dropped'
  for (const [format, file] of Object.entries(files)) {
    expect((unpacked(file) + texts[format]).match(/secret\w*/gi), format).toBeNull()
    for (const part of shown.split('|'))
      expect(texts[format].replace(/\s+/g, ' '), format).toContain(part)
  }
  for (const format of ['Word', 'Markdown', 'PDF'])
    expect(texts[format], format).toMatch(/5\. +April[^\d]*12\. +Mai/)
  expect(String(files['Web page']).match(/ (?:start|value)="\d+"/g)).toEqual([
    ' start="5"',
    ' value="12"',
    ' start="7"',
  ])
  expect(texts.Word).toMatch(/7\. +☐ Numbered/)
  expect(texts.Markdown).toMatch(/x\|y +upper lower marked/)
  expect(texts.PDF).toContain('END')
  expect(texts.PDF.split('\n').find((line) => /[א-ת]/.test(line))).toContain('1')
  // The card's footnote stays on the card.
  for (const format of ['Word', 'Markdown'])
    expect(texts[format].match(/^\[\d\] .*/gm), format).toEqual([
      '[1] A real footnote.',
      '[2] Its own footnote.',
    ])
  expect(
    read('pandoc', ['--from=markdown', '--to=html'], files.Markdown).match(
      /<img\s+src="data:image/g,
    ),
  ).toHaveLength(4)
})

test('a website works from a disk, with its tree, backlinks and checked attachments', async ({
  editor,
  page,
  device,
  browser,
}, info) => {
  await editor.open('Words')
  await addNotes(page, device)
  await page.getByRole('button', { name: 'SECRETclients 4' }).click()
  await shareNotebook(page, 'Website')
  await expect(shareDialog(page).getByRole('checkbox', { checked: true })).toHaveCount(0)
  await shareDialog(page).getByRole('textbox', { name: 'Title' }).fill('For Acme')
  await shareDialog(page).getByLabel('Prices.csv').check()
  await shareDialog(page).getByLabel('Include properties').check()
  await shareButton(page, 'Move Terms down').click()
  await whenPrepared(page)
  const preview = shareDialog(page).getByRole('region', { name: 'Preview' })
  await preview.getByRole('link', { name: 'Offer' }).click()
  await expect(preview.locator('dd').first()).toHaveText('SECRETproperty')
  const files = unzipSync(await saveShared(page))
  expect(
    Object.keys(files)
      .filter((path) => !path.startsWith('pictures/'))
      .toSorted(),
  ).toEqual([
    'files/Prices.csv',
    'index.html',
    'minutes.html',
    'offer.html',
    'schedule.html',
    'style.css',
    'terms.html',
  ])
  for (const [path, bytes] of Object.entries(files)) {
    mkdirSync(dirname(info.outputPath(path)), { recursive: true })
    writeFileSync(info.outputPath(path), bytes)
  }

  const context = await browser.newContext({ viewport: { width: 375, height: 700 } })
  const site = await context.newPage()
  const requested: string[] = []
  site.on('request', (request) => requested.push(request.url()))
  await site.goto(pathToFileURL(join(info.outputDir, 'index.html')).href)
  await expect(site.locator('main :is(a, strong)')).toHaveText([
    'Offer',
    'Terms',
    'Plans',
    'Schedule',
    'Minutes',
  ])
  for (const link of ['Offer', 'the schedule']) {
    await site.getByRole('link', { name: link }).click()
    await site.waitForLoadState()
    const backgrounds = new Set()
    for (const colorScheme of ['light', 'dark'] as const) {
      await site.emulateMedia({ colorScheme })
      expect((await new AxeBuilder({ page: site }).analyze()).violations).toEqual([])
      backgrounds.add(await site.evaluate(() => getComputedStyle(document.body).backgroundColor))
    }
    expect(backgrounds.size).toBe(2)
    expect(await site.evaluate(() => document.documentElement.scrollWidth)).toBe(375)
    expect(
      await site.evaluate(() => [...document.images].every((each) => each.naturalWidth > 0)),
    ).toBe(true)
  }
  await expect(site.locator(':target')).toHaveText('Spring')
  await site.locator('.site-backlinks').getByRole('link', { name: 'Offer' }).click()
  await expect(site.getByRole('link', { name: 'Prices.csv' })).toHaveAttribute(
    'href',
    'files/Prices.csv',
  )
  await expect(site.getByRole('link', { name: /original|partner/ })).toHaveCount(0)
  expect(requested.filter((url) => !url.startsWith('file:'))).toEqual([])
  await context.close()

  await runCommand(page, 'Share…')
  await expect(shareButton(page, 'Website')).toHaveAttribute('aria-pressed', 'true')
  await expect(shareDialog(page).getByLabel('Include properties')).toBeChecked()
})

/** A red photo with a caption, and with so many bytes after its end. */
async function captionedPhoto(page: Page, width: number, padding = 0): Promise<Buffer> {
  const photo = await page.evaluate((width) => {
    const canvas = Object.assign(document.createElement('canvas'), { width, height: 40 })
    Object.assign(canvas.getContext('2d'), { fillStyle: 'red' }).fillRect(0, 0, width, 40)
    return canvas.toDataURL('image/jpeg').split(',')[1]
  }, width)
  const jpeg = Buffer.from(photo, 'base64')
  const caption = Buffer.from('\xff\xfe\0\x0fSECRETcaption', 'latin1')
  return Buffer.concat([jpeg.subarray(0, 2), caption, jpeg.subarray(2), Buffer.alloc(padding)])
}

async function printedPdf(page: Page): Promise<Buffer> {
  await page.evaluate(() => {
    window.print = () => document.body.setAttribute('data-printed', '')
  })
  await (await whenPrepared(page)).click()
  await expect(page.locator('body')).toHaveAttribute('data-printed', '', { timeout: 120_000 })
  return page.pdf()
}

/** The width of each picture in a PDF. */
const pictureWidths = (pdf: Buffer) =>
  [...read('pdfimages', ['-list', '-'], pdf).matchAll(/ image +(\d+)/g)].map(([, width]) => +width)

test('a GIF, an AVIF and a linked photo go out without metadata, and a HEIC photo stays home', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Words')
  for (const name of ['signed.gif', 'signed.avif'] as const)
    await device.attach(name, samplePicture(name))
  await device.attach('linked.jpg', await captionedPhoto(page, 60))
  await device.attach('phone.heic', Buffer.from('\0\0\0\x18ftypheicSECRETplace'))
  const body =
    'Trip\n\n![[signed.gif]] ![[signed.avif]] ![[phone.heic]]\n\n[[linked.jpg]] [[phone.heic]]'
  const [id] = await device.addAll([{ body, notebook: 'Album' }])
  await showNote(page, device, id)
  await page.getByRole('button', { name: 'Album 1' }).click()
  const files: Record<string, Buffer> = {}
  for (const format of ['Word', 'Web page', 'Markdown', 'Website']) {
    await shareNotebook(page, format)
    if (format === 'Website') {
      const box = (name: RegExp) => shareDialog(page).getByRole('checkbox', { name })
      await expect(box(/phone\.heic.*metadata can’t be removed/)).toBeDisabled()
      await box(/linked\.jpg/).check()
    }
    files[format] = await saveShared(page)
  }
  await shareNotebook(page, 'PDF')
  files.PDF = await printedPdf(page)
  for (const [format, file] of Object.entries(files))
    expect(unpacked(file).match(/secret\w*/gi), format).toBeNull()
  expect(Object.keys(unzipSync(files.Website))).toEqual(
    expect.arrayContaining(['pictures/1.gif', 'pictures/2.webp', 'files/linked.jpg']),
  )
  expect(Object.keys(unzipSync(files.Word)).filter((path) => /media\/./.test(path))).toHaveLength(2)
  expect(pictureWidths(files.PDF)).toEqual([64, 64])
  const reader = await page.context().newPage()
  await reader.setContent(String(files['Web page']))
  const widths = reader.locator('img').evaluateAll((all) => all.map((each) => each.naturalWidth))
  expect(await widths).toEqual([64, 64])
})

test('an SVG goes out as it is seen, a label without its comment, and escaped text as text', async ({
  editor,
  page,
  device,
}) => {
  await editor.open('Words')
  const svg = (size: string) =>
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 200 60">
      <g style="display:none"><text y="50">SECRETlayer</text></g><text x="900" y="30">SECREToffPage</text>
      <text x="110" y="30" font-size="9">SECRETcovered</text><rect x="100" width="100" height="60" fill="red"/>
    </svg>`
  await device.attach('plan.svg', svg('width="200" height="60"'))
  await device.attach('wide.svg', svg(''))
  const nodes = [
    card('a'),
    card('b', { x: 700 }),
    {
      id: 'g',
      type: 'group',
      label: 'Team <!-- SECRETgroup -->',
      x: 0,
      y: 300,
      width: 600,
      height: 99,
    },
  ]
  const edges = [{ id: 'e', fromNode: 'a', toNode: 'b', label: 'pays %%SECRETarrow%%' }]
  await device.attach('Board.canvas', JSON.stringify({ nodes, edges }))
  const body = [
    'Trip',
    '![[plan.svg]]',
    '![[wide.svg]]',
    `![](data:image/svg+xml;base64,${btoa(svg('width="100" height="30"'))})`,
    '![[Board.canvas]]',
    '5\\. April',
    '12\\. Mai \\<b>',
  ].join('\n\n')
  await showNote(page, device, (await device.addAll([{ body, notebook: 'Album' }]))[0])
  await page.getByRole('button', { name: 'Album 1' }).click()
  const files: Record<string, Buffer> = {}
  for (const format of ['Word', 'Web page', 'Markdown', 'Website']) {
    await shareNotebook(page, format)
    await expect(shareButton(page, 'A4')).toHaveCount(format === 'Word' ? 1 : 0)
    await expect(shareDialog(page).getByText('Click a link')).toHaveCount(
      format === 'Website' ? 1 : 0,
    )
    files[format] = await saveShared(page)
  }
  await shareNotebook(page, 'PDF')
  files.PDF = await printedPdf(page)
  for (const [format, file] of Object.entries(files))
    expect(unpacked(file).match(/secret\w*/gi), format).toBeNull()
  const printed = read('pdftotext', ['-', '-'], files.PDF)
  expect(printed).toContain('pays')
  expect(printed).not.toContain('SECRET')
  expect(pictureWidths(files.PDF)).toEqual([1_024, 2_048, 1_024])
  expect(plain('commonmark', files.Markdown)).toContain('5. April\n\n12. Mai <b>')

  const reader = await page.context().newPage()
  await reader.setContent(String(files['Web page']))
  const shown = await reader.locator('img').evaluateAll((all: HTMLImageElement[]) =>
    all.map((image) => {
      const context = new OffscreenCanvas(10, 1).getContext('2d')
      context.drawImage(image, 0, 0, 10, 1)
      const [left, right] = [2, 7].map((x) => context.getImageData(x, 0, 1, 1).data.join())
      return { width: image.width, left, right }
    }),
  )
  const fullWidth = await reader.locator('main').evaluate((main) => main.clientWidth)
  expect(shown).toEqual(
    [200, fullWidth, 100].map((width) => ({ width, left: '0,0,0,0', right: '255,0,0,255' })),
  )
  const site = unzipSync(files.Website)
  await reader.emulateMedia({ colorScheme: 'dark' })
  await reader.goto('about:blank')
  await reader.setContent(String(Buffer.from(site['trip.html'])))
  await reader.addStyleTag({ content: String(Buffer.from(site['style.css'])) })
  await expect(reader.locator('img').first()).toHaveCSS('background-color', /^rgb\(2\d\d, 2/)
})

test('a PDF has the photos beyond 100 MiB too, smaller and without metadata', async ({
  editor,
  page,
  device,
}) => {
  test.slow()
  await editor.open('Words')
  const names = [1, 2, 3, 4, 5].map((number) => `${number}.jpg`)
  for (const [at, name] of names.entries())
    await device.attach(name, await captionedPhoto(page, 2_001 + at, 21 * 2 ** 20))
  const body = `Trip\n\n${names.map((name) => `![[${name}]]`).join('\n\n')}`
  await showNote(page, device, (await device.addAll([{ body, notebook: 'Album' }]))[0])
  await page.getByRole('button', { name: 'Album 1' }).click()
  await shareNotebook(page, 'PDF')
  const pdf = await printedPdf(page)
  expect(unpacked(pdf).match(/secret\w*/gi)).toBeNull()
  expect(pictureWidths(pdf)).toEqual([2_001, 2_002, 2_003, 2_004, 2_000])
})
