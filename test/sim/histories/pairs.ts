/**
 * Finds edits in a git history that could have been made apart. Of three successive versions of a Markdown file, `git merge-file`
 * must be able to take the first edit out of the last version, and to put it back.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Three } from '../../../src-shared/merging/three.ts'

export interface EditPair {
  /** The path, and the ids of the three versions for `git show`. */
  readonly name: string
  readonly base: string
  readonly first: string
  /** The base with only the second edit. */
  readonly second: string
  readonly expected: string
}

interface Succession {
  readonly path: string
  readonly blobs: Three<string>
}

const outputBytesMax = 2 ** 29

/** In the order of the versions' hashes, so that the first pairs are a sample of the whole history. */
export function* pairsIn(repository: string): Generator<EditPair> {
  const successions = successionsIn(repository)
  const scratch = mkdtempSync(join(tmpdir(), 'quire-histories-'))
  try {
    for (const { path, blobs } of successions) {
      const texts = readBlobs(repository, blobs)
      if (texts === null) continue
      const [base, first, expected] = texts
      const second = mergeWithGit(scratch, [first, expected, base])
      if (second === null || new Set([base, first, second]).size < 3) continue
      if (mergeWithGit(scratch, [base, first, second]) !== expected) continue
      const name = [path, ...blobs.map((blob) => blob.slice(0, 10))].join(' ')
      yield { name, base, first, second, expected }
    }
  } finally {
    rmSync(scratch, { recursive: true })
  }
}

function runGit(repository: string, args: readonly string[], input = ''): Buffer {
  const options = { input, maxBuffer: outputBytesMax, stdio: 'pipe' } as const
  return execFileSync('git', ['-C', repository, '-c', 'core.quotePath=false', ...args], options)
}

function successionsIn(repository: string): readonly Succession[] {
  const format = ['--raw', '--no-abbrev', '--no-renames', '--format=']
  const log = runGit(repository, ['log', '--reverse', '--topo-order', ...format]).toString()
  const earlier = new Map<string, string>()
  const found = new Map<string, Succession>()
  for (const [, before, after, path] of log.matchAll(/^:\d+ \d+ (\w+) (\w+) M\t(.+\.md)$/gm)) {
    const first = earlier.get(`${before} ${path}`)
    if (first !== undefined) found.set(after + before, { path, blobs: [first, before, after] })
    earlier.set(`${after} ${path}`, before)
  }
  return [...found.keys()].sort().map((key) => found.get(key) as Succession)
}

/** Null if the repository lacks one of them. */
function readBlobs(repository: string, blobs: Three<string>): readonly string[] | null {
  const output = runGit(repository, ['cat-file', '--batch=%(objectsize)'], blobs.join('\n'))
  const texts: string[] = []
  for (let at = 0; at < output.length;) {
    const from = output.indexOf('\n', at) + 1
    const size = Number(output.toString('utf8', at, from))
    if (Number.isNaN(size)) return null
    texts.push(output.toString('utf8', from, from + size))
    at = from + size + 1
  }
  return texts
}

/** Null on a conflict. */
function mergeWithGit(scratch: string, [base, one, other]: Three<string>): string | null {
  const files = { one, base, other }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(scratch, name), text)
  const { status, stdout } = spawnSync('git', ['merge-file', '--stdout', ...Object.keys(files)], {
    cwd: scratch,
    encoding: 'utf8',
    maxBuffer: outputBytesMax,
  })
  return status === 0 ? stdout : null
}
