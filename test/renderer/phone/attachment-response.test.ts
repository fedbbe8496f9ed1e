import { expect, test } from 'vitest'
import { attachmentResponse } from '../../../src-renderer/phone/service-worker/attachment-response.ts'

const file = (type: string) => new Blob(['0123456789'], { type })

test.each([
  ['image/png', 'image/png'],
  ['image/svg+xml', 'image/svg+xml'],
  ['text/html', 'application/octet-stream'],
  ['text/javascript', 'application/octet-stream'],
  ['', 'application/octet-stream'],
])('[V35] a file of the type “%s” is served as %s, in a sandbox', (type, served) => {
  const { headers } = attachmentResponse(file(type), null)
  expect(headers.get('content-type')).toBe(served)
  expect(headers.get('content-security-policy')).toMatch(/^sandbox; default-src 'none'/)
  expect(headers.get('x-content-type-options')).toBe('nosniff')
})

test.each([
  [null, 200, '0123456789', null],
  ['bytes=2-4', 206, '234', 'bytes 2-4/10'],
  ['bytes=-2', 206, '89', 'bytes 8-9/10'],
  ['bytes=10-', 416, '', 'bytes */10'],
])('the range %s is answered with %i', async (range, status, text, contentRange) => {
  const response = attachmentResponse(file('audio/mpeg'), range)
  expect(response.status).toBe(status)
  expect(response.headers.get('content-range')).toBe(contentRange)
  expect(await response.text()).toBe(text)
})

test('a file that is not to be had is not found', () => {
  expect(attachmentResponse(null, null).status).toBe(404)
})
