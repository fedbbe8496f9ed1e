/** Packs the project, installs the tarball elsewhere, and uses only the installed `quire`. */
import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { get } from 'node:http'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { npm } from '../../suites/programs.ts'
import { until } from '../../support/headless-device.ts'
import { samplePdf } from '../../support/sample-pdfs.ts'
import { samplePicture } from '../../support/sample-pictures.ts'
import { testWithShell } from '../../support/skipping.ts'
import { spawnAssistant } from '../mcp/support.ts'

const root = resolve(import.meta.dirname, '../../..')
const folder = mkdtempSync(join(tmpdir(), 'quire-package-'))
const isWindows = process.platform === 'win32'
const installed = join(folder, isWindows ? '' : 'lib', 'node_modules/quire')
const quiet = ['--peer-host', '127.0.0.1', '--no-discovery']
/** QUIRE_TEST_NODE names another Node executable to run the command with. */
const node = process.env.QUIRE_TEST_NODE ?? process.execPath
const env = {
  PATH: [join(folder, 'bin'), dirname(node), process.env.PATH].join(delimiter),
  HOME: join(folder, 'home'),
  // Set by any npm script that calls the command, which must ignore it.
  INIT_CWD: root,
}
const children: ChildProcess[] = []
let filesAtInstall: string[]

function installedFiles(): string[] {
  const names = readdirSync(installed, { recursive: true, encoding: 'utf8' })
  return names.map((name) => `${name} ${statSync(join(installed, name)).mtimeMs}`)
}

async function sh(script: string): Promise<string> {
  const { stdout } = await promisify(execFile)('bash', ['-eo', 'pipefail', '-c', script], {
    cwd: folder,
    env,
  })
  return stdout
}

function start(...args: string[]) {
  const child = spawn('quire', args, { cwd: folder, env, stdio: ['ignore', 'pipe', 'inherit'] })
  children.push(child)
  const exited = once(child, 'exit').then(([code]) => code)
  const line = once(createInterface({ input: child.stdout }), 'line').then(([first]) => first)
  return { child, exited, line: Promise.race([line, exited.then((code) => `exit ${code}`)]) }
}

beforeAll(() => {
  const runNpm = (...args: string[]) =>
    execFileSync(process.execPath, [npm(), ...args], { cwd: root, encoding: 'utf8' })
  // `npm test` has built already, and other tests are using those files.
  const [packed] = JSON.parse(
    runNpm('pack', '--json', '--ignore-scripts', '--pack-destination', folder),
  )
  expect(packed.unpackedSize).toBeLessThan(37_500_000)
  runNpm(
    'install',
    '--global',
    '--prefix',
    folder,
    '--offline',
    '--no-audit',
    join(folder, packed.filename),
  )
  if (!isWindows) execFileSync('chmod', ['-R', 'a-w', installed])
  mkdirSync(env.HOME)
  filesAtInstall = installedFiles()
})

afterAll(() => {
  for (const child of children) child.kill('SIGKILL')
  if (!isWindows && existsSync(installed)) execFileSync('chmod', ['-R', 'u+w', installed])
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 })
})

test('the installed command adds a note, finds it, and serves it to an assistant', async () => {
  const { bin } = JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8'))
  const command = [join(installed, bin.quire), '--data-dir', 'Jürgen’s notes']
  const quire = async (...args: string[]) =>
    (await promisify(execFile)(node, [...command, ...args], { cwd: folder, env })).stdout
  expect(existsSync(join(folder, isWindows ? 'quire.cmd' : 'bin/quire'))).toBe(true)
  await quire('add', 'Grüße from the roof')
  expect(await quire('search', 'roof')).toContain('\tGrüße from the roof')
  const args = [...command, 'mcp', '--write']
  const assistant = await spawnAssistant({ command: node, args, cwd: folder, env })
  await assistant.call('append_to_note', { note: 'Grüße from the roof', text: 'Order slates' })
  await assistant.close()
  expect(await quire('search', 'slates')).toContain('\tGrüße from the roof')
})

testWithShell('the package has no dependencies, and --version loads no bundle', async () => {
  expect(readdirSync(installed)).not.toContain('node_modules')
  // Every command pays for this file, and for the locale data that Intl loads.
  const commands = readFileSync(join(installed, 'dist/cli/main.cjs'), 'utf8')
  expect(commands.length).toBeLessThan(200_000)
  expect(commands.includes('new Intl.')).toBe(false)
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  expect(await sh('quire --version')).toBe(`${version}\n`)
  expect(await sh(`cp "${installed}/dist/quire.cjs" alone.cjs; node alone.cjs --version`)).toBe(
    `${version}\n`,
  )
})

testWithShell(
  'notes are added, found, edited, imported and exported in the default directory',
  async () => {
    await sh(
      `printf 'Plum cake\\n\\n500 g plums\\n' | quire add & first=$!; quire add Roof; wait $first`,
    )
    expect(await sh('quire search plums | cut -f4')).toBe('Plum cake\n')
    await sh(`EDITOR='perl -pi -e s/500/750/' quire edit plum cake`)
    mkdirSync(join(folder, 'vault'))
    const long = `\u001b[31m${'A long line.\n'.repeat(50_000)}`
    writeFileSync(join(folder, 'vault/Long.md'), long)
    await sh('quire import vault; quire export out; quire show Long > long.md')
    expect(readFileSync(join(folder, 'out/Plum cake.md'), 'utf8')).toContain('750 g plums')
    expect(readFileSync(join(folder, 'out/Long.md'), 'utf8')).toBe(long)
    expect(readFileSync(join(folder, 'long.md'), 'utf8')).toBe(long)
    // With pipefail, this also checks that a closed pipe is no error.
    expect(await sh('quire show Long | head -n 1')).toBe('\ufffd[31mA long line.\n')
    expect(await sh('quire doctor')).toContain('No problems found')
  },
)

testWithShell(
  'the package searches PDFs and pictures, with its character maps and languages and without a canvas',
  async () => {
    mkdirSync(join(folder, 'papers'))
    writeFileSync(join(folder, 'papers/Lease.md'), '![[lease.pdf]] ![[receipt.png]]')
    writeFileSync(join(folder, 'papers/receipt.png'), samplePicture('receipt.png'))
    writeFileSync(join(folder, 'papers/lease.pdf'), samplePdf('reportlab-chinese'))
    await sh('quire import papers --data-dir pdfs')
    expect(await sh('quire search --files 房租 --data-dir pdfs | cut -f4,7')).toBe('Lease\t2\n')
    expect(await sh('quire pictures --data-dir pdfs')).toBe('off\t1\t0\n')
    expect(await sh('quire pictures eng deu --data-dir pdfs')).toBe('deu eng\t1\t1\n')
    const found = await sh('quire search --pictures loaves --data-dir pdfs | cut -f4,5')
    expect(found).toBe('Lease\tTwo loaves of rye bread\n')
  },
)

testWithShell(
  'an assistant works while Quire is stopped and running, hears only the protocol, and is undone',
  async () => {
    await sh('quire add --data-dir assisted Roof')
    const args = ['mcp', '--write', '--data-dir', 'assisted']
    const assistant = await spawnAssistant({ command: 'quire', args, cwd: folder, env })
    await assistant.call('append_to_note', { note: 'Roof', text: '- [ ] Order slates' })
    const { child, line, exited } = start('serve', '--data-dir', 'assisted', ...quiet)
    expect(await line).toContain('"api"')
    expect(await assistant.call('run_query', { query: 'TASK' })).toMatchObject({ total: 1 })
    child.kill('SIGTERM')
    await exited
    expect(await assistant.call('list_tasks')).toMatchObject({ total: 1 })
    await assistant.close()
    expect(await sh('quire mcp --data-dir assisted < /dev/null')).toBe('')
    expect(await sh('quire mcp --undo --data-dir assisted | cut -f2,3')).toBe('undone\tRoof\n')
    expect(await sh('quire show Roof --data-dir assisted')).toBe('Roof')
  },
)

testWithShell(
  'two devices start, pair and sync; a tunnel’s Host is served; SIGHUP ends them cleanly',
  async () => {
    const laptop = start('--data-dir', 'laptop', '--name', 'Laptop', ...quiet)
    const nas = start('serve', '--data-dir', 'nas', '--name', 'NAS', ...quiet)
    expect(await laptop.line).toMatch(/^Quire is running at http:\/\/127\.0\.0\.1:\d+\/#token=/)
    const { api } = JSON.parse(await nas.line)
    await sh('quire add --data-dir laptop Written on the laptop')
    const joining = start('device', 'code', '--wait', '--data-dir', 'nas')
    const [, code, address] = /^Code (\d+), address (\S+),/.exec(await joining.line) ?? []
    await sh(`quire device add --data-dir laptop --address ${address} --code ${code}`)
    expect(await joining.exited).toBe(0)
    await until('the note on the NAS', async () =>
      (await sh('quire list --data-dir nas')).includes('Written on the laptop'),
    )
    expect(await sh('quire status --data-dir nas')).toMatch(/^Laptop \(\d+\): /m)

    const statusWith = async (host: string) => {
      const [response] = await once(get(api, { headers: { host }, agent: false }), 'response')
      return response.resume().statusCode
    }
    const hosts = ['localhost:9999', '127.0.0.1:9999', 'nas.example:9999']
    expect(await Promise.all(hosts.map(statusWith))).toEqual([200, 200, 403])

    for (const { child, exited } of [nas, laptop]) {
      child.kill('SIGHUP')
      expect(await exited).toBe(0)
    }
    expect(
      readdirSync(join(folder, 'nas')).filter((name) => /^(lock|api\.json)$/.test(name)),
    ).toEqual([])
    expect(installedFiles()).toEqual(filesAtInstall)
  },
)
