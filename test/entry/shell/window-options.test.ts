import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import {
  boundsOn,
  parsePlacement,
  windowOptions,
} from '../../../src-main/entry/shell/window-options.ts'

const usual = { maximised: false, fullScreen: false, note: null } as const

test('a window is sandboxed and isolated, and has nothing of Node', () => {
  const { webPreferences } = windowOptions('/app/preload.cjs', null, false)
  expect(webPreferences).toEqual({
    preload: '/app/preload.cjs',
    sandbox: true,
    contextIsolation: true,
    nodeIntegration: false,
    nodeIntegrationInWorker: false,
    nodeIntegrationInSubFrames: false,
    webSecurity: true,
    allowRunningInsecureContent: false,
    experimentalFeatures: false,
    webviewTag: false,
    navigateOnDragDrop: false,
    spellcheck: true,
  })
})

test('a window comes back where it was left', () => {
  const bounds = { x: 40, y: 50, width: 900, height: 700 }
  expect(windowOptions('p', bounds, true)).toMatchObject(bounds)
})

test('an off-screen position is discarded, and the size is kept', () => {
  const screens = [{ x: 0, y: 0, width: 1920, height: 1080 }]
  const size = { width: 800, height: 600 }
  const boundsAt = (x: number, y = 0) => boundsOn(screens, { x, y, ...size })
  for (const x of [100, -700, 1820]) expect(boundsAt(x)).toEqual({ x, y: 0, ...size })
  for (const x of [-701, 1821, 3000]) expect(boundsAt(x)).toEqual(size)
  expect(boundsAt(0, -10)).toEqual({ x: 0, y: -10, ...size })
  for (const y of [-600, -30, 1051]) expect(boundsAt(0, y)).toEqual(size)
})

test('an invalid stored placement is ignored', () => {
  const good = { ...usual, bounds: { x: 0, y: 0, width: 800, height: 600 }, maximised: true }
  expect(parsePlacement(good)).toEqual(good)
  const { bounds } = good
  expect(parsePlacement({ bounds, note: 'nonsense', fullScreen: 1 })).toEqual({ ...usual, bounds })
  for (const bad of [
    null,
    7,
    {},
    { ...good, bounds: { x: 0, y: 0, width: 800 } },
    { ...good, bounds: { x: 0.5, y: 0, width: 800, height: 600 } },
    { ...good, bounds: { x: 0, y: 0, width: 1, height: 1 } },
  ]) {
    expect(parsePlacement(bad)).toBe(null)
  }
})

test('an empty window has the color of its page', () => {
  const tokens = readFileSync(
    join(import.meta.dirname, '../../../src-renderer/styles/tokens.css'),
    'utf8',
  )
  const papers = [...tokens.matchAll(/--paper: (#\w+)/g)].map(([, color]) => color)
  const colors = [false, true].map((dark) => windowOptions('p', null, dark).backgroundColor)
  expect(colors).toEqual(papers.slice(0, 2))
})
