import { afterAll, expect, test } from 'vitest'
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
