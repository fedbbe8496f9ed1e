import { expect, test } from 'vitest'
import { openerOf } from '../../../src-main/entry/cli/open-browser.ts'

test('a browser is opened where there is a screen for it', () => {
  expect(openerOf('linux', {})).toBe(null)
  expect(openerOf('linux', { WAYLAND_DISPLAY: 'wayland-0' })).toEqual(['xdg-open'])
  expect(openerOf('darwin', {})).toEqual(['open'])
})
