/** Processor time and wall time of a backup, a restore, an export, Replace, its undo, and turning encryption on and off. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { recordLimits } from '../../../src-main/features/assistants/record-store.ts'
import { type DeviceHost, HeadlessDevice } from '../../support/headless-device.ts'
import { builds, forEachOf, inTurns, type Named, noteCounts, projects } from './turns.ts'
import { cpuMsOf, quiet } from './usage.ts'
import { filesWritten, importVault, stateStored, vaultFiles, vaultZip } from './vault.ts'

/** Release 0.8.0 needs minutes for more. */
const othersEncryptedNotesMax = 2_000
const replacedWord = 'Zanzibar'
const clockTickMs = 10

interface Build {
  readonly name: string
  readonly host: DeviceHost
  readonly device: HeadlessDevice
}

export async function measureJobs(print: (line: object) => void): Promise<void> {
  const sizes = noteCounts([2_000, 20_000])
  const all = vaultFiles(sizes.at(-1), 2_000)
  for (const notes of sizes) {
    const folder = await mkdtemp(join(tmpdir(), 'quire-bench-jobs-'))
    const contenders: Record<string, Build> = {}
    for (const [name, host] of Object.entries(builds()))
      contenders[name] = {
        name,
        host,
        device: new HeadlessDevice('Bench', join(folder, name), [], host),
      }
    try {
      const zip = vaultZip(withReplacedWord(all.slice(0, notes)))
      await Promise.all(Object.values(contenders).map(({ device }) => prepare(device, zip, notes)))
      const figures = await inTurns(contenders, (build) => measure(build, folder, notes))
      print({ part: 'jobs', notes, ...figures })
    } finally {
      await forEachOf(contenders, ({ device }) => device.end('SIGKILL'))
      await rm(folder, { recursive: true, force: true })
    }
  }
  const leftOut = `Other builds are encrypted only with up to ${othersEncryptedNotesMax} notes, and never decrypted, because 0.8.0 needs over 8 minutes for 20,000. It has no Replace.`
  print({ part: 'jobs', leftOut })
}

/** As many notes as one Replace can change get the word, evenly spread. */
function withReplacedWord(files: readonly Buffer[]): Buffer[] {
  const step = Math.ceil(files.length / recordLimits.notesMax)
  return files.map((file, at) =>
    at % step === 0
      ? Buffer.from(String(file).replace('\n\n', `\n\nTo ${replacedWord}.\n\n`))
      : file,
  )
}

async function prepare(device: HeadlessDevice, zip: Buffer, notes: number): Promise<void> {
  await device.start()
  await importVault(device, zip, notes)
  await filesWritten(device, notes)
  await stateStored(device, notes)
  await device.end('SIGTERM')
}

async function measure(build: Build, parent: string, notes: number): Promise<Named<number>> {
  const { device } = build
  const folder = await mkdtemp(join(parent, 'turn-'))
  const backups = await mkdtemp(join(folder, 'backups-'))
  await device.start()
  const running = {
    ...(await inDevice('backup', device, async () => {
      const { verified } = await post(device, '/v1/backups', { folder: backups })
      if (verified !== true) throw new Error('the backup is not verified')
    })),
    ...(await inDevice('export', device, () => device.bytes('/v1/export'))),
    ...(await replacing(device)),
  }
  await device.end('SIGTERM')
  if (build.name === 'encrypted') return running
  const restored = await restoring(build, backups, join(folder, 'restored'))
  return { ...running, ...restored, ...(await converting(build, folder, notes)) }
}

async function replacing(device: HeadlessDevice): Promise<Named<number>> {
  const query = { find: replacedWord, replace: 'Madagascar' }
  const { status, body } = await device.call('POST', '/v1/replacements', query)
  if (status === 404) return {}
  const path = `/v1/replacements/${body.id}`
  return {
    ...(await inDevice('replace', device, () => post(device, `${path}/apply`, {}))),
    ...(await inDevice('undo', device, () => post(device, `${path}/undo`))),
  }
}

/** Until the new device is ready. */
async function restoring({ host }: Build, backups: string, dir: string): Promise<Named<number>> {
  const device = new HeadlessDevice('Restored', dir, ['--restore', backups], host)
  const cpuMs = () => (device.pid === 0 ? 0 : cpuMsOf([device.pid]))
  return timed('restore', cpuMs, () => device.start()).finally(() => device.end('SIGKILL'))
}

/** The whole commands, with their start and the derivation of the key. */
async function converting(build: Build, folder: string, notes: number): Promise<Named<number>> {
  const isOurs = build.name === 'quire'
  if (!isOurs && notes > othersEncryptedNotesMax) return {}
  const dataDir = isOurs ? build.device.dataDir : join(folder, 'copy')
  if (!isOurs) await cp(build.device.dataDir, dataDir, { recursive: true })
  const passphrase = join(folder, 'passphrase')
  const code = join(folder, 'code')
  await writeFile(passphrase, 'for a benchmark')
  const command = [join(projects()[build.name], 'dist/quire.cjs'), '--data-dir', dataDir]
  const run = (job: string, ...args: string[]) =>
    timed(job, endedChildrenCpuMs, () =>
      promisify(execFile)(process.execPath, [...command, 'encryption', ...args]),
    )
  return {
    ...(await run('encrypt', 'on', '--passphrase-file', passphrase, '--recovery-file', code)),
    ...(isOurs && (await run('decrypt', 'off', '--key-file', code))),
  }
}

async function post(device: HeadlessDevice, path: string, request?: object) {
  const { status, body } = await device.call('POST', path, request)
  if (status >= 300) throw new Error(`${path}: ${JSON.stringify(body)}`)
  return body
}

/** From a device at rest until its answer. */
async function inDevice(job: string, { pid }: HeadlessDevice, work: () => Promise<unknown>) {
  await quiet([pid], 1_000)
  return timed(job, () => cpuMsOf([pid]), work)
}

async function timed(job: string, cpuMs: () => number, work: () => Promise<unknown>) {
  const beforeMs = cpuMs()
  const begun = performance.now()
  await work()
  return { [`${job}CpuMs`]: cpuMs() - beforeMs, [`${job}Ms`]: performance.now() - begun }
}

/** The fields `cutime` and `cstime`. */
function endedChildrenCpuMs(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)?.split(' ') ?? []
  return (Number(fields[13]) + Number(fields[14])) * clockTickMs
}
