import { expect, test, vi } from 'vitest'
import { createWindow, withFacts } from '../../../src-main/entry/shell/create-window.ts'
import { addressOf, lockAddress, noteAt } from '../../../src-main/entry/shell/navigation.ts'
import { chooseStoragePlace } from '../../../src-main/entry/shell/page-session.ts'
import { windowOptions } from '../../../src-main/entry/shell/window-options.ts'

vi.mock('electron', async () => {
  const { EventEmitter } = await import('node:events')
  const mock = await import('./support/mock-electron.ts')
  Object.assign(mock.app, { getName: () => 'Quire', setName: vi.fn() })
  class BrowserWindow extends EventEmitter {
    readonly webContents = Object.assign(new EventEmitter(), { setWindowOpenHandler: vi.fn() })
    readonly options: object

    constructor(options: object) {
      super()
      this.options = options
    }
  }
  return { ...mock, BrowserWindow }
})

test('a window adds no switch to its process, so it gets the spare renderer', () => {
  // The preferences that rule it out, by electron/electron#53116.
  const switches = /additionalArguments|BlinkFeatures|experimentalFeatures|offscreen|scrollBounce/
  const { webPreferences } = createWindow(windowOptions('/app/preload.cjs', null, false)).options
  expect(webPreferences.sandbox).toBe(true)
  const set = Object.keys(webPreferences).filter((name) => webPreferences[name])
  expect(set.filter((name) => switches.test(name))).toEqual([])
})

test('a page gets its facts in the query, and its note in the fragment', () => {
  const factsOf = (address: string) => [...new URL(withFacts(address)).searchParams.keys()]
  const id = 'a'.repeat(32)
  expect(noteAt(withFacts(addressOf(id, 7)))).toBe(id)
  expect(factsOf(addressOf(id))).toEqual(['region'])
  chooseStoragePlace('notes', true)
  expect(factsOf(addressOf(null))).toEqual(['region', 'kept-storage'])
  expect(factsOf(lockAddress)).toEqual(['region', 'locale'])
})
