import { expect, test, vi } from 'vitest'
import { meansLocked } from '../../../src-main/entry/shell/screen-lock.ts'

vi.mock('electron', () => ({}))

const signal = (name: string, member: string) =>
  `signal time=1.5 sender=:1.7 -> destination=(null destination) serial=9 path=/p; interface=${name}; member=${member}`
const changed = signal('org.freedesktop.DBus.Properties', 'PropertiesChanged')
const property = (name: string, value: boolean) => [
  changed,
  '      dict entry(',
  `         string "${name}"`,
  `         variant             boolean ${value}`,
]

test.each([
  [true, [signal('org.gnome.ScreenSaver', 'ActiveChanged'), '   boolean true']],
  [true, [signal('org.freedesktop.ScreenSaver', 'ActiveChanged'), '   boolean true']],
  [false, [signal('org.gnome.ScreenSaver', 'ActiveChanged'), '   boolean false']],
  [false, [signal('org.example.Player', 'ActiveChanged'), '   boolean true']],
  [true, [signal('org.freedesktop.login1.Session', 'Lock')]],
  [false, [signal('org.freedesktop.login1.Session', 'Unlock')]],
  [true, property('LockedHint', true)],
  [false, property('LockedHint', false)],
  [false, property('IdleHint', true)],
])('the screen is locked (%s) by %j', (isLocked, lines) => {
  expect(lines.some((line, at) => meansLocked(lines[at - 1] ?? '', line))).toBe(isLocked)
})
