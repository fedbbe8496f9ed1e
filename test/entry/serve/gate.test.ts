import { expect, test } from 'vitest'
import { checkBearer, checkOrigin, isToken } from '../../../src-main/entry/serve/gate.ts'

const token = 'a'.repeat(64)

test('Host must be 127.0.0.1 or localhost, with any port', () => {
  for (const host of ['127.0.0.1:4810', '127.0.0.1:1', 'localhost:65535']) {
    expect(checkOrigin(host, null), host).toBe('pass')
    expect(checkOrigin(host, `http://${host}`), host).toBe('pass')
  }
  for (const host of [
    null,
    '',
    '127.0.0.1',
    'localhost',
    'localhost:0',
    'localhost:65536',
    'localhost.:4810',
    'app.localhost:4810',
    'localhost.evil.example:4810',
    '127.0.0.1.evil.example:4810',
    '127.0.0.2:4810',
    'evil.example:4810',
  ]) {
    expect(checkOrigin(host, null), String(host)).toBe('foreign-host')
  }
})

test('an Origin, where there is one, must be our own', () => {
  expect(checkOrigin('127.0.0.1:4810', 'http://127.0.0.1:4810')).toBe('pass')
  for (const origin of [
    'null',
    'http://evil.example',
    'https://127.0.0.1:4810',
    'http://127.0.0.1:1',
    'http://localhost:4810',
  ]) {
    expect(checkOrigin('127.0.0.1:4810', origin), origin).toBe('foreign-origin')
  }
})

test('only the complete, correct token is accepted', () => {
  expect(checkBearer(token, `Bearer ${token}`)).toBe('pass')
  expect(checkBearer(token, `bearer ${token}`)).toBe('pass')
  for (const given of [
    null,
    '',
    'Bearer',
    `Basic ${token}`,
    `Bearer ${token}a`,
    'Bearer aa',
    token,
  ]) {
    expect(checkBearer(token, given), String(given)).toBe('no-token')
  }
  expect(isToken(token, '')).toBe(false)
})
