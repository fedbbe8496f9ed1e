import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { isInstalled, testIf } from '../support/skipping.ts'
import { copyCheckout } from './checkout-copy.ts'

function newCheckout() {
  const folder = mkdtempSync(join(tmpdir(), 'quire-copy-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const original = join(folder, 'original')
  const parent = join(folder, 'sweep')
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(original, path)), { recursive: true })
    writeFileSync(join(original, path), text)
  }
  mkdirSync(parent)
  write('src/a.ts', 'first')
  write('node_modules/library/index.js', 'library')
  return { original, parent, write }
}

test('the copy keeps its files while the original is edited and installed anew', () => {
  const { original, parent, write } = newCheckout()
  write('../shared/sample.md', 'sample')
  const copy = copyCheckout(original, ['src/a.ts'], parent)
  write('src/a.ts', 'second')
  rmSync(join(original, 'node_modules'), { recursive: true })
  const paths = ['src/a.ts', 'node_modules/library/index.js', '../shared/sample.md']
  expect(paths.map((path) => readFileSync(join(copy, path), 'utf8'))).toEqual([
    'first',
    'library',
    'sample',
  ])
})

testIf(isInstalled('git'), 'it needs git')(
  'the copy has the history and the uncommitted changes, but no later commit',
  () => {
    const { original, parent, write } = newCheckout()
    const git = (cwd: string, ...args: string[]) =>
      execFileSync(
        'git',
        [
          '-c',
          'user.name=Test',
          '-c',
          'user.email=test@example.org',
          '-c',
          'commit.gpgSign=false',
          ...args,
        ],
        { cwd, encoding: 'utf8', stdio: 'pipe' },
      )
    git(original, 'init')
    git(original, 'add', 'src')
    git(original, 'commit', '--message', 'first')
    write('src/a.ts', 'second')
    const copy = copyCheckout(original, ['src/a.ts'], parent)
    git(original, 'commit', '--all', '--message', 'second')
    expect(git(copy, 'show', 'HEAD:src/a.ts')).toBe('first')
    expect(git(copy, 'status', '--short', 'src')).toBe(' M src/a.ts\n')
  },
)
