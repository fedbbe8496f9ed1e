import { expect, test } from 'vitest'
import { sharedBody } from '../../../src-renderer/phone/shared-text.ts'

const url = 'https://example.org/soup?for=4'

test.each<[string, Record<string, string>, string]>([
  ['nothing', { other: 'x', text: ' ' }, ''],
  ['a text', { text: 'milk\r\nmilk\r\neggs' }, 'milk\nmilk\neggs'],
  ['a page, with its link as the text', { title: 'Soup', text: url }, `Soup\n\n${url}`],
  ['all three fields', { title: 'Soup', text: 'Try it', url }, `Soup\n\nTry it\n\n${url}`],
  ['a text that repeats both', { title: 'Soup', text: `Soup ${url}`, url }, `Soup ${url}`],
  ['a link as its own title', { title: url, url }, url],
  ['a longer link in the text', { text: `${url}0`, url }, `${url}0\n\n${url}`],
])('sharing %s', (_, fields, body) => {
  expect(sharedBody(new URLSearchParams(fields))).toBe(body)
})
