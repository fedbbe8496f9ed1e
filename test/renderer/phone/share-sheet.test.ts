import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { sharedTextLengthMax, shareNote } from '../../../src-renderer/phone/share-note.ts'
import { sharedFileText, shareFile } from '../../../src-renderer/phone/share-sheet.tsx'
import { newDrawingText } from '../../../src-shared/drawings/write.ts'

const name = 'Notes.zip'

/** A browser just after a tap. Returns the names of its downloads. */
function browserWith(sharing: Partial<Navigator>): string[] {
  const downloads: string[] = []
  const link = { download: '', click: () => downloads.push(link.download) }
  vi.stubGlobal('document', { createElement: () => link })
  vi.stubGlobal('navigator', { userActivation: { isActive: true }, ...sharing })
  return downloads
}

const rejecting = (cause: string) => ({
  canShare: () => true,
  share: () => Promise.reject(new DOMException('', cause)),
})

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('[V27] a file that an app takes from the share sheet is saved, and not downloaded', async () => {
  const files: File[] = []
  const downloads = browserWith({
    canShare: () => true,
    share: async (data) => void files.push(...(data?.files ?? [])),
  })
  expect(await shareFile('milk', name)).toEqual({ kind: 'saved', name })
  expect(files).toMatchObject([{ name, type: 'application/octet-stream' }])
  expect(await files[0]?.text()).toBe('milk')
  expect(downloads).toEqual([])
})

test.each([
  ['AbortError', 'Canceled. The file wasn’t saved.'],
  ['DataError', 'Couldn’t share “Notes.zip” (DataError).'],
])('[V27] a sheet that ends with %s is no success', async (cause, text) => {
  const downloads = browserWith(rejecting(cause))
  expect(sharedFileText(await shareFile('milk', name))).toBe(text)
  expect(downloads).toEqual([])
})

test.each([
  ['has no share sheet', {}],
  ['shares no files', { canShare: () => false }],
  ['refuses the type only when asked to share', rejecting('NotAllowedError')],
])('[V27] a browser that %s downloads the file, which is not called saved', async (_, sharing) => {
  const downloads = browserWith(sharing)
  expect(sharedFileText(await shareFile('milk', name))).toContain('can’t tell whether')
  expect(downloads).toEqual([name])
})

const longest = 'Trip\n'.padEnd(sharedTextLengthMax, 'by boat ')

test.each([
  ['a note as its text', {}, '# Trip\n\nBy boat', { title: 'Trip', text: '# Trip\n\nBy boat' }],
  ['a title that the text lacks', {}, 'By boat', { text: 'Trip\n\nBy boat' }],
  [
    'a note without its properties and comments',
    {},
    '---\nrate: 950\n---\n# Trip\n\nBy boat%% slow\n\npayer%%',
    { text: expect.stringMatching(/^# Trip\n\nBy boat\s*$/) },
  ],
  ['the longest text', {}, longest, { text: longest }],
  ['a longer one as a file', {}, `${longest}.`, { files: [{ name: 'Trip.md' }] }],
  ['a drawing as a file', {}, newDrawingText(), { files: [{ name: 'Trip.md' }] }],
  ['a canvas as a file', { dataKind: 'canvas' }, '{}', { files: [{ name: 'Trip.canvas' }] }],
])('the sheet gets %s', async (_, fields, body, expected) => {
  const share = vi.fn()
  browserWith({ canShare: () => true, share })
  await shareNote({ title: 'Trip', ...fields }, body)
  expect(share.mock.calls).toMatchObject([[expected]])
})

test('without a share sheet, a note is downloaded', async () => {
  const downloads = browserWith({})
  await shareNote({ title: 'Trip' }, 'Trip')
  expect(downloads).toEqual(['Trip.md'])
})
