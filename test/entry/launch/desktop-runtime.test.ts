import { expect, test } from 'vitest'
import { findElectron } from '../../../src-main/entry/launch/desktop-runtime.ts'

function lookup(files: Record<string, string>, env: Record<string, string> = {}) {
  return {
    env,
    packageDir: '/m/electron',
    exists: (path: string) => path in files,
    read: (path: string) => files[path] ?? null,
  }
}

test('the runtime is where path.txt says, if the file is there', () => {
  const both = { '/m/electron/path.txt': 'electron\n', '/m/electron/dist/electron': '' }
  expect(findElectron(lookup(both))).toBe('/m/electron/dist/electron')
  expect(findElectron(lookup({ '/m/electron/path.txt': 'electron' }))).toBe(null)
  expect(findElectron(lookup({}))).toBe(null)
})

test('ELECTRON_OVERRIDE_DIST_PATH takes precedence over the package', () => {
  const env = { ELECTRON_OVERRIDE_DIST_PATH: '/opt/electron' }
  expect(findElectron(lookup({ '/opt/electron/electron': '' }, env))).toBe('/opt/electron/electron')
  const named = { '/m/electron/path.txt': 'Electron.app', '/opt/electron/Electron.app': '' }
  expect(findElectron(lookup(named, env))).toBe('/opt/electron/Electron.app')
  expect(findElectron(lookup({}, env))).toBe(null)
})

test('without the npm package there is no runtime', () => {
  expect(findElectron({ ...lookup({}), packageDir: null })).toBe(null)
})
