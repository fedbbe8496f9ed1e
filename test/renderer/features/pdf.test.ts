import { afterEach, expect, test, vi } from 'vitest'
import { fragmentOf } from '../../../src-renderer/editor/media/file-embedder.ts'
import { createDocuments, idleMax, idleMs } from '../../../src-renderer/features/pdf/documents.ts'
import { widerPageRatioMax, widthToFit } from '../../../src-renderer/features/pdf/page-widths.ts'
import {
  embedHeights,
  findFor,
  parseFragment,
  termsOf,
} from '../../../src-renderer/features/pdf/pdf-link.ts'
import { printedPagesMax, printRange } from '../../../src-renderer/features/pdf/print-range.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'

afterEach(() => void vi.useRealTimers())

const { min, usual, max } = embedHeights

test.each([
  ['[[a.pdf]]', undefined, usual],
  ['[[a.pdf#page=3]]', 3, usual],
  ['[[a.pdf#height=400&page=12]]', 12, 400],
  ['[[a.pdf#page=2#height=300px]]', 2, 300],
  ['[[a.pdf#page=2&selection=4,0,5,9]]', 2, usual],
  ['my%23a.pdf#page%3D7', 7, usual],
  ['a.pdf#page=0&height=0', undefined, usual],
  ['a.pdf#page=-1&subpage=4', undefined, usual],
  ['a.pdf#page=3x', undefined, usual],
  [`a.pdf#height=${min - 1}`, undefined, min],
  [`a.pdf#height=${max + 1}`, undefined, max],
])('%s leads to page %s at a height of %s', (link, page, height) => {
  expect(parseFragment(fragmentOf(link))).toEqual({ page, height })
})

test('the words of a search are highlighted singly, and its phrases whole', () => {
  expect(termsOf(' rent "three months" 房租 "" "open')).toEqual([
    'rent',
    'three months',
    '房租',
    'open',
  ])
})

function setUp() {
  vi.useFakeTimers()
  const documents = createDocuments()
  const log: string[] = []
  const use = (hash: string, state: object = { kind: 'open', pdf: hash }) =>
    documents.use(hash, () => {
      log.push(`open ${hash}`)
      return { ...createStore(state), close: () => log.push(`close ${hash}`) }
    })
  return { use, log }
}

test('views of one content share a document, which closes when it has been idle', () => {
  const { use, log } = setUp()
  const first = use('a')
  const second = use('a')
  first.close()
  vi.advanceTimersByTime(idleMs)
  second.close()
  vi.advanceTimersByTime(idleMs - 1)
  use('a').close()
  vi.advanceTimersByTime(idleMs - 1)
  expect(log).toEqual(['open a'])
  vi.advanceTimersByTime(1)
  expect(log).toEqual(['open a', 'close a'])
})

test('one idle document too many closes the oldest', () => {
  const { use, log } = setUp()
  const closed = () => log.filter((line) => line.startsWith('close'))
  for (let at = 0; at < idleMax; at += 1) use(String(at)).close()
  expect(closed()).toEqual([])
  use('more').close()
  expect(closed()).toEqual(['close 0'])
})

test('a locked document closes at once, and a failed one is opened anew', () => {
  const { use, log } = setUp()
  use('locked', { kind: 'locked' }).close()
  const failed = use('a', { kind: 'failed', reason: 'unreadable' })
  const retried = use('a')
  failed.close()
  expect(use('a').get()).toBe(retried.get())
  expect(log).toEqual(['open locked', 'close locked', 'open a', 'open a', 'close a'])
})

test('Find gets a search’s single phrase without quotes, and several terms as they are', () => {
  expect(findFor('"three months"')).toEqual({ text: 'three months', query: 'three months' })
  expect(findFor('cat "no dogs"')).toEqual({ text: 'cat "no dogs"', query: ['cat', 'no dogs'] })
})

test('the zoom fits a landscape page, but not one that is far wider than the rest', () => {
  const widest = 500 * widerPageRatioMax
  expect(widthToFit([500, widest, 500])).toBe(widest)
  expect(widthToFit([500, widest + 1, 500])).toBe(500)
  expect(widthToFit([100, 500, 500])).toBe(500)
})

test('a PDF is printed whole, and a longer one from the current page', () => {
  const most = printedPagesMax
  expect(printRange(7, most)).toEqual({ first: 1, last: most })
  expect(printRange(1, most + 1)).toEqual({ first: 1, last: most })
  expect(printRange(7, most + 1)).toEqual({ first: 7, last: most + 1 })
})
