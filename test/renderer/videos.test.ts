import { expect, test } from 'vitest'
import { isVideoAddress, withPlayersAsLinks } from '../../src-renderer/markdown/videos.ts'

test.each([
  ['https://youtu.be/abc', true],
  ['https://www.youtube.com/watch?v=abc', true],
  ['https://player.vimeo.com/video/1', true],
  ['https://example.org/talk.MP4?t=1', true],
  ['https://img.youtube.com/vi/abc/0.jpg', false],
  ['https://dropbox.com/photo', false],
  ['talk.mp4', false],
])('%s is a video: %s', (address, isVideo) => {
  expect(isVideoAddress(address)).toBe(isVideo)
})

test('a player becomes a link, unless it names no web address', () => {
  expect(withPlayersAsLinks('<iframe title="a" src="//example.org/v?a=1" width=2>')).toBe(
    '<a href="https://example.org/v?a=1">https://example.org/v?a=1</a>',
  )
  const others = '<iframe src="javascript:a"><video data-src="https://example.org/a.mp4">'
  expect(withPlayersAsLinks(others)).toBe(others)
})
