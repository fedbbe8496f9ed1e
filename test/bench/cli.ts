/**
 * The `quire` command against a bare Node, taking turns: `--version`, and `search` beside a running device with 10,000 notes. It
 * runs from a copy without V8's code caches, as the package has it.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { startGroup } from '../support/headless-device.ts'
import { filesWritten, importVault, vaultNotes, vaultZip } from './speed/vault.ts'

/** With this variable, every start of Node first parses certificates, which would flatter the ratios. */
const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined }
const rounds = 21
const queries = ['install the package', 'note 4711', 'quixotic zebra', 'the']

export async function benchCli(print: (line: object) => void): Promise<void> {
  const copy = mkdtempSync(join(tmpdir(), 'quire-bench-cli-'))
  const { device, close } = await startGroup(['Laptop'])
  try {
    const options = { recursive: true, filter: (path: string) => !path.endsWith('.cache') }
    for (const name of ['quire.cjs', 'cli']) {
      cpSync(resolve(import.meta.dirname, '../../dist', name), join(copy, name), options)
    }
    await importVault(device(0), vaultZip())
    await filesWritten(device(0))
    const quire = join(copy, 'quire.cjs')
    const runs = [
      { command: 'node -e 0', args: ['-e', '0'] },
      { command: 'quire --version', args: [quire, '--version'] },
      ...queries.map((query) => ({
        command: `quire search ${query}`,
        args: [quire, 'search', query, '--data-dir', device(0).dataDir],
      })),
    ].map((run) => ({ ...run, times: [] as number[] }))
    for (let round = 0; round < rounds; round++) {
      for (const { args, times } of runs) times.push(timed(args))
    }
    const bareMs = median(runs[0]?.times ?? [])
    for (const { command, times } of runs) {
      const medianMs = median(times)
      const timesNode = Number((medianMs / bareMs).toFixed(2))
      print({ command, notes: vaultNotes, medianMs: Math.round(medianMs), timesNode })
    }
  } finally {
    await close()
    rmSync(copy, { recursive: true, force: true })
  }
}

function timed(args: readonly string[]): number {
  const started = performance.now()
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', env })
  if (status !== 0) throw new Error(`${args.join(' ')}: ${stderr}`)
  return performance.now() - started
}

function median(times: readonly number[]): number {
  return times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] ?? Number.NaN
}
