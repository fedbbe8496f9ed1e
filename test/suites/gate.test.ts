/** How large the gate may be, and what it has to keep. Nothing here measures a time. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { projectFiles } from '../support/project-files.ts'
import { releasesNamedIn } from '../support/releases.ts'
import { filesOf, testFiles } from './files.ts'
import { root } from './programs.ts'
import { gateFilesMax, suites } from './table.ts'

const gate = [...filesOf('quick'), ...filesOf('gate')]

test('the gate names single files, and no more than fit: move one to the sweep to make room', () => {
  expect(suites.gate.filter((row) => row.endsWith('/'))).toEqual([])
  expect(suites.gate.length).toBeLessThanOrEqual(gateFilesMax)
})

/** Each release that a file builds, as “FILE: ARGUMENT”. */
function buildsIn(files: readonly string[]): string[] {
  return files.flatMap((file) => releasesNamedIn(file).map((release) => `${file}: ${release}`))
}

test('tests build only the previous and the refused release: store what an earlier one writes as a story', () => {
  const mayBuildAny = /^test\/bench\/|\/make-[^/]+$|\/stories\/stage\.ts$|^test\/support\/releases/
  const builds = buildsIn(
    projectFiles('test').filter((file) => file.endsWith('.ts') && !mayBuildAny.test(file)),
  )
  expect(builds.length).toBeGreaterThan(10)
  expect(builds.filter((build) => !/: (previous|refused)Release$/.test(build))).toEqual([])
})

test('the gate builds only the previous release', () => {
  expect(buildsIn(gate).filter((build) => !build.endsWith(': previousRelease'))).toEqual([])
})

test.each([
  ['the stored data of every release', 'processes/upgrade.test.ts'],
  ['their mirrors and backups', 'processes/released-folders.test.ts'],
  ['their phones', 'entry/phone/worker.test.ts'],
  ['a group with the previous release', 'processes/mixed-group.test.ts'],
  ['real devices with a kill', 'processes/three-devices.test.ts'],
  ['a real browser', 'e2e/main-job.spec.ts'],
  ['the packaged command', 'entry/launch/package.test.ts'],
])('the gate has %s', (_what, file) => {
  expect(gate).toContain(`test/${file}`)
})

test.each(['e2e/phone/', 'entry/shell/'])('the gate drives the real app in %s', (folder) => {
  expect(
    gate.filter((file) => file.startsWith(`test/${folder}`) && file.endsWith('.spec.ts')),
  ).not.toEqual([])
})

test('the gate has every simulator and model', () => {
  const simulators = testFiles().filter((file) => /^test\/sim\/[^/]+$|model\.test\.ts$/.test(file))
  expect(simulators.length).toBeGreaterThan(10)
  expect(simulators.filter((file) => !gate.includes(file))).toEqual([])
})

test('the gate has a file of every folder of tests, two levels deep', () => {
  const foldersOf = (files: readonly string[]) =>
    [...new Set(files.map((file) => file.split('/').slice(0, -1).slice(0, 3).join('/')))].sort()
  expect(foldersOf(gate)).toEqual(foldersOf(testFiles()))
})

test('a test takes its seeds and its volume from volume.ts, or the sweep would not vary them', () => {
  const reading = projectFiles('test').filter(
    (file) =>
      file.endsWith('.ts') &&
      !file.startsWith('test/suites/') &&
      /process\.env\.(SEED|RUNS|QUIRE_SCALE)\b/.test(readFileSync(join(root, file), 'utf8')),
  )
  expect(reading).toEqual([])
})
