import { dirname, join, resolve } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { mcpArguments } from '../../../src-main/entry/shell/arguments.ts'
import { mcpProgram } from '../../../src-main/entry/shell/mcp-process.ts'

const app = vi.hoisted(() => ({
  isPackaged: true,
  getAppPath: () => '/my code/quire',
  commandLine: { hasSwitch: vi.fn(() => false) },
}))
vi.mock('electron', () => ({ app }))

afterEach(() => {
  app.isPackaged = true
  vi.unstubAllEnvs()
})

test.each([
  ['mcp --write --notebook add --notebook=B', 'mcp --write --notebook add --notebook=B'],
  ['--no-sandbox --disable-gpu mcp --undo', 'mcp --undo'],
  ['mcp --no-sandbox --notebok=A', 'mcp --notebok=A'],
  ['--data-dir mcp mcp', `--data-dir=${resolve('/home', 'mcp')} mcp`],
  ['--data-dir mcp', undefined],
  ['add mcp', undefined],
])('the executable passes "%s" to the command line as %j', (given, passed) => {
  expect(mcpArguments(given.split(' '), '/home')?.join(' ')).toBe(passed)
})

test('a client starts the packaged executable, without the sandbox only if the app runs so', () => {
  expect(mcpProgram('darwin')).toEqual([process.execPath])
  app.commandLine.hasSwitch.mockReturnValueOnce(true)
  expect(mcpProgram('linux')).toEqual([process.execPath, '--no-sandbox'])
})

test('a client starts an AppImage by its file, not in its temporary mount', () => {
  vi.stubEnv('APPDIR', dirname(process.execPath))
  vi.stubEnv('APPIMAGE', '/home/ann/Quire 1.AppImage')
  expect(mcpProgram('linux')).toEqual(['/home/ann/Quire 1.AppImage'])
})

test('a client starts a checkout with its folder', () => {
  app.isPackaged = false
  expect(mcpProgram('linux')).toEqual([process.execPath, '/my code/quire'])
})

test('on Windows a client needs Node', () => {
  expect(mcpProgram('win32')).toBeNull()
  app.isPackaged = false
  expect(mcpProgram('win32')).toEqual(['node', join('/my code/quire/dist/quire.cjs')])
})
