import { spawnSync } from 'node:child_process'
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { build } from 'vite'
import { expect, onTestFinished } from 'vitest'
import { testOnPosix } from '../../support/skipping.ts'

const nobody = 65_534

testOnPosix('a build in a read-only folder fails at once and names the cause', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quire-read-only-'))
  onTestFinished(() => {
    chmodSync(folder, 0o700)
    rmSync(folder, { recursive: true })
  })
  for (const name of ['src-shared', 'src-renderer', 'docs']) mkdirSync(join(folder, name))
  for (const name of ['package-lock.json', 'LICENSE', 'README.md'])
    writeFileSync(join(folder, name), '')
  // Bundled, because another user may not be able to read this checkout.
  await build({
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: resolve(import.meta.dirname, '../../../src-main/entry/launch/build.ts'),
      outDir: join(folder, 'src-main/entry/launch'),
      rolldownOptions: { external: ['vite'], output: { entryFileNames: 'build.mjs' } },
    },
  })
  spawnSync('chmod', ['-R', 'a+rX', folder])
  chmodSync(folder, 0o555)
  const { status, stderr } = spawnSync(process.execPath, ['src-main/entry/launch/build.mjs'], {
    cwd: folder,
    encoding: 'utf8',
    // Root may write anywhere.
    ...(process.getuid?.() === 0 && { uid: nobody, gid: nobody }),
  })
  expect(stderr).toMatch(/^Couldn’t build Quire, because .* can’t be written to \(EACCES\)\..*\n$/)
  expect(status).toBe(1)
})
