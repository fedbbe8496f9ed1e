import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect } from 'vitest'
import { testWithShell } from '../../support/skipping.ts'

const start = resolve(import.meta.dirname, '../../../src-main/entry/launch/start.ts')

for (const [reason, runtime] of [
  ['is not there', null],
  ['cannot run here', '#!/bin/sh\necho Running as root >&2\nkill -TRAP $$\n'],
] as const)
  testWithShell(
    `where Electron’s runtime ${reason}, npm start opens the app in the browser, and shuts down cleanly`,
    async () => {
      const folder = mkdtempSync(join(tmpdir(), 'quire-start-'))
      const opened = join(folder, 'opened')
      // Whatever opens an address on this system: it notes the address, whole at once.
      const opener = `#!/bin/sh\necho "$1" > ${opened}.new && mv ${opened}.new ${opened}\n`
      for (const name of ['xdg-open', 'open'])
        writeFileSync(join(folder, name), opener, { mode: 0o755 })
      if (runtime !== null) writeFileSync(join(folder, 'electron'), runtime, { mode: 0o755 })
      const notes = join(folder, 'notes')
      const options = ['--data-dir', notes, '--no-discovery', '--peer-host', '127.0.0.1']
      const npmStart = spawn(process.execPath, [start, ...options], {
        env: {
          ...process.env,
          PATH: `${folder}${delimiter}${process.env.PATH}`,
          DISPLAY: ':9',
          ELECTRON_OVERRIDE_DIST_PATH: folder,
        },
        stdio: ['ignore', 'pipe', 'inherit'],
      })
      const printed = text(npmStart.stdout)
      await expect.poll(() => existsSync(opened), { timeout: 100_000 }).toBe(true)
      const led = await fetch(readFileSync(opened, 'utf8').trim(), { redirect: 'manual' })
      const page = await fetch(led.headers.get('location') ?? '')
      expect(await page.text()).toContain('<title>Quire</title>')
      npmStart.kill('SIGINT')
      expect((await once(npmStart, 'exit'))[0]).toBe(0)
      expect(existsSync(join(notes, 'lock'))).toBe(false)
      const isAdvised = runtime !== null && process.platform === 'linux'
      expect((await printed).includes('npm start -- --no-sandbox')).toBe(isAdvised)
      rmSync(folder, { recursive: true })
    },
  )
