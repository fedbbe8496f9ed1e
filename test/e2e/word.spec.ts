import { expect } from '@playwright/test'
import { isInstalled } from '../support/skipping.ts'
import { svgPicture, test } from './support/editor-page.ts'
import { partOf, pictureSizes, readWithPandoc, remarks, saveAsWord } from './support/word-files.ts'

const thesis = `---
supervisor: Hidden Property
---
Bread is **old**.[^1] See [[Rye#Sour|the method]] and [[Elsewhere]]. %%secret%%

![[Rye]]
![[Lost chapter]]

[^1]: About $x^2$ years.
`

const chapter = `# Rye

## Sour

> Let it rest.[^1]

1. Mix
2. Wait

| Flour | Grams |
| --- | ---: |
| Rye | 500 |

$$\\frac{a}{b}$$

![[loaf.svg|200]]

[^1]: Overnight.
`

test('Pandoc reads a thesis with an embedded chapter back from its Word file', async ({
  editor,
  page,
  device,
}) => {
  test.info().skip(!isInstalled('pandoc'), 'pandoc is not installed')
  await device.addAll([
    { title: 'Rye', body: chapter },
    { title: 'Elsewhere', body: 'Not embedded' },
  ])
  await editor.open(thesis, { 'loaf.svg': svgPicture(400, 100) })
  const file = await saveAsWord(page)
  const read = readWithPandoc(file)
  for (const part of [
    'title: Sample',
    'Bread is **old**.[^1] See [the method](#sour) and Elsewhere.',
    '\n# Rye\n\n## Sour\n\n> Let it rest.[^2]\n',
    '1.  Mix\n\n2.  Wait',
    '$$\\frac{a}{b}$$',
    '[^1]: About $x^{2}$ years.',
    '[^2]: Overnight.',
  ])
    expect(read).toContain(part)
  expect(read).toMatch(/\| Rye +\| +500 +\|/)
  expect(read).not.toMatch(/secret|Hidden Property|Not embedded/)
  expect(pictureSizes(partOf(file, 'word/document.xml'))).toEqual(['200x50'])
  expect(partOf(file, 'word/footer1.xml')).toContain('>PAGE<')
  expect(remarks(page, 'Not found')).toEqual(['Lost chapter'])
  expect(remarks(page, 'Embedded notes')).toEqual(['Rye'])
})
