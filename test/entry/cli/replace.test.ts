import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { ApiClient, ApiError } from '../../../src-main/entry/serve/api-client.ts'
import { Household } from '../../app/support/devices.ts'
import { quire } from './support.ts'

const house = new Household()
afterAll(() => house.close())

test('replace lists its hits, changes them only with --yes, and takes them back', async () => {
  const dataDir = await house.newDir()
  const run = (args: string[], options = {}) => quire(['--data-dir', dataDir, ...args], options)
  const body = 'Plan\nCall \x1b[2JAcme `Acme`\n'
  await run(['add'], { stdin: body })
  const text = async () => (await run(['show', 'Plan', '--raw'])).stdout

  const listed = await run(['replace', 'acme', 'Z\x1b'])
  expect(listed.lines.map((line) => line.split('\t').slice(1))).toEqual([
    ['replace', 'text', '2', 'Plan', 'Call \ufffd[2J[-Acme-]{+Z\ufffd+} `Acme`'],
    ['leave', 'code', '2', 'Plan', 'Call \ufffd[2JAcme `[-Acme-]{+Z\ufffd+}`'],
  ])
  expect(listed.stderr).toContain('Nothing was changed. Add --yes to replace 1 hit.')
  const onTerminal = await run(['replace', 'acme', '', '--all'], { isTerminal: true })
  expect(onTerminal.stdout).toMatch(/\[x\] +code +2 +Call \ufffd/)
  expect((await run(['replace', 'acme', 'Z', '--tag', 'a', '--yes'])).stdout).toContain('0 hits')
  expect(await text()).toBe(body)

  const replaced = await run(['replace', 'A(cme)', '$1', '--regex', '--yes'])
  expect(replaced.lines).toEqual(['Replaced 1 hit in 1 note.'])
  expect(await text()).toBe(body.replace('Acme', 'cme'))
  for (const args of [['--undo'], ['--undo', '--yes', 'a'], ['a'], ['', 'b'], ['a', 'b', 'c']])
    expect((await run(['replace', ...args])).code).toBe(2)
  expect((await run(['replace', '(', 'b', '--regex'])).stderr).toContain('valid regular expression')
  expect((await run(['replace', '--undo', '--yes'])).stdout).toContain('in 1 note')
  expect(await text()).toBe(body)
})

test.each([
  ['once notes have changed', 1, 'If this is interrupted, take it back with:'],
  [
    'when Quire is gone before any report',
    0,
    'If Activity lists this replacement, take it back with:',
  ],
])('replace names its undo %s, and does not wait for the end', async (_, done, advice) => {
  const dataDir = await house.newDir()
  await quire(['--data-dir', dataDir, 'add'], { stdin: 'Plan\nAcme' })
  const applying = Promise.withResolvers()
  const { call } = ApiClient.prototype
  let reports = 0
  const spy = vi.spyOn(ApiClient.prototype, 'call').mockImplementation(async function (...args) {
    if (args[0].endsWith('/apply')) return applying.promise
    if (args[0] !== 'GET /v1/replacements/{replacement}') return call.apply(this, args)
    if (++reports === 3) applying.reject(new ApiError('disconnected', 'Gone.'))
    return { progress: { done, total: 2 } }
  })
  onTestFinished(() => spy.mockRestore())
  const { stderr } = await quire(['--data-dir', dataDir, 'replace', 'Acme', 'Z', '--yes'])
  expect(stderr.split('\n')).toEqual([
    expect.stringContaining(`${advice} quire replace --undo --yes --data-dir `),
    'Gone.',
    '',
  ])
})
