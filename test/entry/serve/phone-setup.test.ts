import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { setupResponse } from '../../../src-main/entry/serve/phone-setup.ts'

const setup = {
  rootDer: Uint8Array.of(0x30, 0x82, 0xff),
  name: 'quire-0123456789.local',
  appUrl: 'https://quire-0123456789.local:4712',
  addressUrls: ['https://192.168.1.7:4712', 'https://[fd00::7]:4712'],
}

const request = (path: string, init: RequestInit = {}) =>
  setupResponse(new Request(`http://192.168.1.7:4712${path}`, init), setup)
const pageWith = async (headers: Record<string, string>) =>
  (await request('/setup', { headers })).text()

test('the page links to the root, the app and its addresses, and its policy allows only its style', async () => {
  const response = await request('/setup')
  const page = await response.text()
  const links = new Set([...page.matchAll(/href="(.*?)"/g)].map(([, href]) => href))
  expect([...links]).toEqual([
    '/setup/quire-root.mobileconfig',
    setup.appUrl,
    '/setup/quire-root.crt',
    ...setup.addressUrls,
  ])
  const hash = createHash('sha256').update(/<style>(.*)<\/style>/s.exec(page)[1])
  expect(response.headers.get('content-security-policy')).toContain(
    `default-src 'none'; style-src 'sha256-${hash.digest('base64')}';`,
  )
})

test('the root is served as it is', async () => {
  const response = await request('/setup/quire-root.crt')
  expect(response.headers.get('content-type')).toBe('application/x-x509-ca-cert')
  expect(new Uint8Array(await response.arrayBuffer())).toEqual(setup.rootDer)
})

test('the profile for iOS holds the root and nothing else', async () => {
  const response = await request('/setup/quire-root.mobileconfig')
  expect(response.headers.get('content-type')).toBe('application/x-apple-aspen-config')
  const profile = await response.text()
  const valuesOf = (key: string) =>
    [...profile.matchAll(new RegExp(`${key}</key><\\w+>([^<]+)`, 'g'))].map(([, text]) => text)
  expect(valuesOf('PayloadType')).toEqual(['Configuration', 'com.apple.security.root'])
  expect(valuesOf('PayloadContent')).toEqual([Buffer.from(setup.rootDer).toString('base64')])
  expect(new Set(valuesOf('PayloadUUID')).size).toBe(2)
})

test('other requests are left to the caller', async () => {
  for (const path of ['/', '/setup/', '/setup/certificates.json', '/setup/../phone.html'])
    expect(await request(path)).toBe(null)
  expect(await request('/setup', { method: 'POST' })).toBe(null)
})

test.each([
  ['Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X)', ['iPhone or iPad']],
  ['Mozilla/5.0 (Linux; Android 10; K)', ['Android']],
  ['', []],
])('the guide for “%s” is unfolded', async (agent, titles) => {
  const page = await pageWith({ 'user-agent': agent })
  expect([...page.matchAll(/open>\s*<summary>(.*?)</g)].map(([, title]) => title)).toEqual(titles)
})

test.each([
  ['fr-FR, de;q=0.8, en;q=0.5', 'de', 'Fingerabdruck vergleichen'],
  ['zh-CN,zh;q=0.9', 'zh-Hans', '比对指纹'],
  ['"><b>', 'en', 'Compare its fingerprint'],
])('the page speaks the phone’s language: %s', async (accepted, language, step) => {
  const page = await pageWith({ 'accept-language': accepted })
  expect(page).toContain(`<html lang="${language}">`)
  expect(page).toContain(step)
})
