import { expect, test } from 'vitest'
import { localFirewall } from '../../../src-main/storage/host/local-firewall.ts'

const on = (files: Readonly<Record<string, string>>) =>
  localFirewall('linux', (path) => files[path] ?? null)

test('the local firewall is detected without privileges', () => {
  expect(on({})).toBe(null)
  expect(on({ '/etc/ufw/ufw.conf': '# as it comes\nENABLED=no\n' })).toBe(null)
  expect(on({ '/etc/ufw/ufw.conf': '# it is on\nENABLED=yes\n' })).toBe('ufw')
  expect(on({ '/run/firewalld.pid': '' })).toBe('firewalld')
  expect(localFirewall('win32')).toBe('windows')
  expect(localFirewall('darwin')).toBe('macos')
})
