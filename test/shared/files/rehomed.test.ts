import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { movedTextEdits } from '../../../src-main/core/link-keeping/meanings.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'
import { cases } from '../../support/volume.ts'

const paths = ['Rome/assets/my view.png', 'Oslo/assets/my view.png', 'Rome/map.pdf', 'A/map.pdf']
const names = new FileNames(
  [...paths, 'Rome/only.png'].map((path) => ({ source: 'Trips', path }) as FileRecord),
)
const rome = { source: 'Trips', folder: 'Rome' }
const none = { source: '', folder: '' }

function rehomed(...args: Parameters<typeof movedTextEdits>): string {
  return applyEdits(args[0], movedTextEdits(...args))
}

test('only links that would reach another file are rewritten', () => {
  const text = '![a](assets/my%20view.png) ![[map.pdf#page=2]] ![](only.png) `![](map.pdf)`'
  expect(rehomed(text, names, rome, none)).toBe(
    '![a](Rome/assets/my%20view.png) ![[Rome/map.pdf#page=2]] ![](only.png) `![](map.pdf)`',
  )
})

test('every link keeps its file, and the words stay', async () => {
  const part = fc.constantFrom(
    '![a](assets/my%20view.png)',
    '![](<../Oslo/assets/my view.png>)',
    '![[my view.png|200]]',
    '[map](map.pdf#page=2)',
    '<img src="assets/my view.png">',
    '[[A note]]',
    '![](gone.png)',
    'Plain words.',
    '\n\n',
  )
  const property = fc.property(fc.array(part), (parts) => {
    const text = parts.join(' ')
    const copy = rehomed(text, names, rome, none)
    expect(linksOf(copy).map((link) => names.resolve(link, none))).toEqual(
      linksOf(text).map((link) => names.resolve(link, rome)),
    )
    expect(copy.split('Plain words.')).toHaveLength(text.split('Plain words.').length)
    expect(rehomed(copy, names, none, none)).toBe(copy)
  })
  await fc.assert(property, cases(100))
})
