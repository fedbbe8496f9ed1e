/** `npm run test:sweep -- [PART | all]`: runs a part of the sweep with a new seed, in a copy of the checkout. */
import { spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { projectFiles } from '../support/project-files.ts'
import { copyCheckout } from './checkout-copy.ts'
import { root } from './programs.ts'
import { choosePart } from './sweep-parts.ts'
import { sweepPartCount } from './table.ts'

/** A test counts up from the seed, and the generators take 32 bits. */
const seedMax = 2_000_000_000
const nextPartFile = join(import.meta.dirname, 'next-part.txt')

/** What failed browser tests have left, without the builds that lie beside it. */
function keepEvidence(folder: string): void {
  if (!existsSync(folder)) return
  const filter = (path: string) => /\.(md|png)$/.test(path) || lstatSync(path).isDirectory()
  cpSync(folder, join(root, 'test-results'), { recursive: true, filter })
}

let choice: ReturnType<typeof choosePart>
try {
  choice = choosePart(process.argv.slice(2), readFileSync(nextPartFile, 'utf8'))
} catch (error) {
  console.error((error as Error).message)
  process.exit(2)
}
const seed = process.env.SEED || String(randomInt(seedMax))
const isWhole = choice.part === 'all'
const shard = isWhole ? process.env.QUIRE_SHARD : `${choice.part}/${sweepPartCount}`
const what = isWhole ? 'all parts' : `part ${choice.part} of ${sweepPartCount}`
console.info(`Sweep: ${what}, with SEED=${seed}`)

mkdirSync(join(root, '.data'), { recursive: true })
const parent = mkdtempSync(join(root, '.data/sweep-'))
try {
  const copy = copyCheckout(root, projectFiles(), parent)
  const child = spawn(process.execPath, ['test/suites/main.ts', 'sweep'], {
    cwd: copy,
    env: { ...process.env, SEED: seed, QUIRE_SHARD: shard },
    stdio: 'inherit',
  })
  // The copy is removed after an interruption too.
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => child.kill(signal))
  const [code] = await once(child, 'exit')
  process.exitCode = code ?? 1

  if (code !== 0) keepEvidence(join(copy, 'test-results'))
  if (code !== null && choice.next !== null) {
    writeFileSync(nextPartFile, `${choice.next}\n`)
    console.info(`Part ${choice.next} is next. Commit test/suites/next-part.txt.`)
  }
} finally {
  rmSync(parent, { recursive: true, force: true, maxRetries: 3 })
}
