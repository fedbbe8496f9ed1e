import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { pairsIn } from './histories/pairs.ts'
import { histories, isPassing, judge } from './histories.ts'

test('edits that could have been made apart are found and merged, also in a bare repository', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quire-history-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const settings = ['user.name=Ann', 'user.email=ann@example.org', 'commit.gpgSign=false']
  const git = (...args: string[]) =>
    execFileSync('git', [...settings.flatMap((each) => ['-c', each]), ...args], {
      cwd: folder,
      stdio: 'pipe',
    })
  const base = '## Monday\n\nCafé\n'
  const first = '## Tuesday\n\nCafé\n'
  const expected = '## Tuesday\n\nDoctor\n'
  git('init')
  // The last edit depends on the one before it, so those two are no pair.
  for (const text of [base, first, expected, '## Tuesday\n\nDoctor at nine\n']) {
    writeFileSync(join(folder, 'My wéek.md'), text)
    git('add', '.')
    git('commit', '--message', 'Edit')
  }
  git('clone', '--bare', '.', 'bare')
  expect([...pairsIn(folder)]).toMatchObject([
    { base, first, second: '## Monday\n\nDoctor\n', expected },
  ])
  const lines: string[] = []
  expect(histories(new Map(), [join(folder, 'bare')], (line) => lines.push(line))).toBe(0)
  expect(lines.at(-1)).toBe('pairs: 1, exact: 1, white space: 0, conflict: 0, silent difference: 0')
})

test('a run fails on another order of words, below 99.5 % exact results, and without any pair', () => {
  const passes = (text: string, exactCount: number) =>
    isPassing([judge({ text, conflicts: [] }, 'oak\nash\n'), ...Array(exactCount).fill('exact')])
  expect(passes('oak\n\nash', 199)).toBe(true)
  expect(passes('oak\n\nash', 198)).toBe(false)
  expect(passes('ash\noak\n', 199)).toBe(false)
  expect(isPassing([])).toBe(false)
})
