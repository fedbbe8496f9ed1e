import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { dependencyState } from '../../../src-main/entry/launch/dependencies.mjs'

const root = resolve(import.meta.dirname, '../../..')
const locked = {
  '': { version: '0.5.0' },
  'node_modules/a': { version: '1.0.0' },
  'node_modules/a-darwin': { version: '1.0.0', optional: true },
}
const current = { 'node_modules/a': { version: '1.0.0' } }

function project(installed: object | null, node = '>=26'): string {
  const folder = mkdtempSync(join(tmpdir(), 'quire-install-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ engines: { node } }))
  writeFileSync(join(folder, 'package-lock.json'), JSON.stringify({ packages: locked }))
  if (installed === null) return folder
  mkdirSync(join(folder, 'node_modules/a'), { recursive: true })
  const record = JSON.stringify({ packages: installed })
  writeFileSync(join(folder, 'node_modules/.package-lock.json'), record)
  return folder
}

/** Runs the step with an npm that notes its command. */
function install(folder: string, npmExitCode = 0) {
  const npm = join(folder, 'npm.cjs')
  const called = join(folder, 'called')
  writeFileSync(
    npm,
    `require('fs').writeFileSync('called', process.argv[2]); process.exit(${npmExitCode})`,
  )
  const step = join(root, 'src-main/entry/launch/install.mjs')
  const env = { ...process.env, npm_execpath: npm }
  const { status, stdout, stderr } = spawnSync(process.execPath, [step], {
    cwd: folder,
    env,
    encoding: 'utf8',
  })
  return { status, stdout, stderr, npm: existsSync(called) ? readFileSync(called, 'utf8') : null }
}

test.each([
  ['current', current],
  ['missing', null],
  ['stale', {}],
  ['stale', { 'node_modules/a': { version: '0.9.0' } }],
])('the dependencies are %s if npm has installed %j', (state, installed) => {
  expect(dependencyState(project(installed))).toBe(state)
})

test('a deleted package and an interrupted install are noticed', () => {
  const folder = project(current)
  rmSync(join(folder, 'node_modules/a'), { recursive: true })
  expect(dependencyState(folder)).toBe('stale')
  writeFileSync(join(folder, 'node_modules/.package-lock.json'), '{"pack')
  expect(dependencyState(folder)).toBe('missing')
})

test('current dependencies are left alone, silently', () => {
  expect(install(project(current))).toEqual({ status: 0, stdout: '', stderr: '', npm: null })
})

test.each([
  ['are not installed yet', null],
  ['differ from package-lock.json', {}],
])('dependencies that %s are installed, with a line that says so', (reason, installed) => {
  const stderr = expect.stringContaining(reason)
  expect(install(project(installed))).toEqual({ status: 0, stdout: '', stderr, npm: 'ci' })
})

test('a failed install ends the command', () => {
  const stderr = expect.stringContaining('Couldn’t install')
  expect(install(project(null), 1)).toMatchObject({ status: 1, stderr })
})

test('a Node that is too old is named before anything is installed', () => {
  const stderr = expect.stringContaining('Quire needs Node 100.1 or later')
  expect(install(project(null, '>=100.1'))).toMatchObject({ status: 1, stderr, npm: null })
  expect(install(project(null, `>=${process.versions.node}`)).status).toBe(0)
})
