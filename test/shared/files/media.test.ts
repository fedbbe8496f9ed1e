import { expect, test } from 'vitest'
import { mediaKindOf, typeOf } from '../../../src-shared/files/media.ts'

const latin = (text: string): Uint8Array => Uint8Array.from(text, (letter) => letter.charCodeAt(0))

test.each([
  ['\x89PNG\r\n\x1a\n\0\0', 'image/png', 'picture'],
  ['\xff\xd8\xff\xe0', 'image/jpeg', 'picture'],
  ['RIFF\x10\0\0\0WEBPVP8 ', 'image/webp', 'picture'],
  ['RIFF\x10\0\0\0WAVEfmt ', 'audio/wav', 'sound'],
  ['\0\0\0\x20ftypisom', 'video/mp4', 'film'],
  ['<svg xmlns="http://www.w3.org/2000/svg"/>', 'image/svg+xml', 'picture'],
  ['<?xml version="1.0"?>\n<!-- made by hand -->\n<svg width="1">', 'image/svg+xml', 'picture'],
  ['\0\0\0\x20ftypheic', 'image/heic', null],
  ['%PDF-1.7', 'application/pdf', null],
  ['<!doctype html><script>alert(1)</script>', 'application/octet-stream', null],
  ['just words', 'application/octet-stream', null],
  ['', 'application/octet-stream', null],
])('%j is %s', (text, type, expected) => {
  expect(typeOf(latin(text))).toBe(type)
  expect(mediaKindOf(type)).toBe(expected)
})
