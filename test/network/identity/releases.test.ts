import { expect, test } from 'vitest'
import { appVersion } from '../../../src-main/app/version.ts'
import {
  isFromOldRelease,
  isTooOld,
  oldestRelease,
} from '../../../src-main/network/identity/releases.ts'

test.each([oldestRelease, appVersion, '0.8', '0.8.1', '0.10.0', '0.9.0-beta.1', '1.0.0', '10.0.0'])(
  '[N19] version %s is accepted',
  (version) => expect(isTooOld(version)).toBe(false),
)

test.each(['0.1.0', '0.7.0', '0.7.99', '0.0.80', '', 'latest'])(
  '[N19] version %j is refused',
  (version) => expect(isTooOld(version)).toBe(true),
)

test.each([
  ['a device of 0.7.0', {}, true],
  ['a device of 0.8.0', { keepAlive: true }, false],
  ['a phone of 0.7.0', { reads: 5 }, true],
  ['a phone of 0.8.0', { reads: 6 }, false],
  ['a later release that sends only its version', { version: '0.12.0' }, false],
])('[N19] the introduction of %s', (_, introduction, isOld) => {
  expect(isFromOldRelease(introduction)).toBe(isOld)
})
