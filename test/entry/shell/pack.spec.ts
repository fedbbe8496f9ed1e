/** `npm run pack` with a stand-in for Electron's runtime and for the tools that electron-builder would fetch. */
import { execFileSync, spawnSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { listPackage } from '@electron/asar'
import { expect, test } from '@playwright/test'
import { appVersion } from '../../../src-main/app/version.ts'
import { budgets } from '../../budgets/budgets.ts'
import { needsPrograms } from './support/fixture.ts'
import { electronBuilder, root } from './support/runtime.ts'

test.describe.configure({ mode: 'serial', timeout: 600_000 })

const folder = mkdtempSync(join(tmpdir(), 'quire-pack-'))
const [runtime, tools, release, staged] = ['runtime', 'tools', 'release', 'staged'].map((name) =>
  join(folder, name),
) as [string, string, string, string]
test.afterAll(() => rmSync(folder, { recursive: true, force: true }))

function write(dir: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    const file = join(dir, name)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text, { mode: 0o755 })
  }
}

/** Before Electron's fuses stand these bytes, then their version, their count, and one character for each. */
const fuses = `dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX\u0001\u0009${'1'.repeat(9)}`
const script = (name: string) =>
  `#!/bin/sh\nexec "${process.execPath}" "${join(import.meta.dirname, name)}" "$@"\n`

test.beforeAll(() => {
  needsPrograms('dpkg-deb')
  write(runtime, {
    electron: `a stand-in ${fuses}`,
    version: '45.3.4',
    LICENSE: 'of Electron',
    'LICENSES.chromium.html': 'of Chromium',
    'locales/en-US.pak': '',
    'resources/about': '',
    'chrome-sandbox': '',
  })
  write(tools, {
    fpm: script('support/fpm.ts'),
    // What would be squashed into one file is laid aside to be looked at.
    mksquashfs: `#!/bin/sh\ncp -r "$1" "${staged}"\necho squashed > "$2"\n`,
    'desktop-file-validate': '#!/bin/sh\nexit 0\n',
    'runtimes/runtime-x64': 'runtime',
    'runtimes/runtime-arm64': 'runtime',
    'lib/x64/libXss.so.1': '',
    'lib/arm64/libXss.so.1': '',
  })
  execFileSync(
    process.execPath,
    [
      electronBuilder,
      '--linux',
      'deb',
      'AppImage',
      '--publish',
      'never',
      `-c.electronDist=${runtime}`,
      `-c.directories.output=${release}`,
    ],
    {
      cwd: root,
      env: { ...process.env, CUSTOM_FPM_PATH: join(tools, 'fpm'), APPIMAGE_TOOLS_PATH: tools },
      stdio: ['ignore', 'ignore', 'inherit'],
    },
  )
})

/** A desktop entry as keys and values; its first section. */
function entry(file: string): Record<string, string> {
  const [first = ''] = readFileSync(file, 'utf8').split(/\n\[Desktop Action/)
  return Object.fromEntries(
    [...first.matchAll(/^([^=\n[]+)=(.*)$/gm)].map((line) => line.slice(1, 3)),
  )
}

/** The menu entries that the tests below came across. */
const desktopFiles: string[] = []

test('the deb has its menu entry, icons, licenses and nothing that only a terminal starts', () => {
  const deb = join(release, `quire_${appVersion}_amd64.deb`)
  const unpacked = join(folder, 'unpacked')
  execFileSync('dpkg-deb', ['-R', deb, unpacked])
  const control = readFileSync(join(unpacked, 'DEBIAN/control'), 'utf8')
  expect(control).toMatch(/^Package: quire$/m)
  expect(control).toMatch(/^Maintainer: The Quire authors$/m)
  expect(control).toMatch(/^Homepage: https:/m)
  expect(control).toMatch(/^Depends: libgtk-3-0, .*libsecret-1-0, libasound2, libgbm1$/m)

  const desktop = join(unpacked, 'usr/share/applications/app.quire.Quire.desktop')
  desktopFiles.push(desktop)
  expect(entry(desktop)).toMatchObject({
    Exec: '/opt/Quire/quire %U',
    Icon: 'quire',
    MimeType: 'text/markdown;x-scheme-handler/quire-note;',
    StartupWMClass: 'app.quire.Quire',
  })
  const icon = 'usr/share/icons/hicolor/512x512/apps/quire.png'
  const sourceIcon = readFileSync(join(root, 'src-main/entry/shell/resources/icons/512x512.png'))
  expect(readFileSync(join(unpacked, icon)).equals(sourceIcon)).toBe(true)

  const resources = join(unpacked, 'opt/Quire/resources')
  const licenses = readFileSync(join(resources, 'licences.txt'), 'utf8')
  for (const name of ['Quire', 'react', '@codemirror/state', '@fontsource-variable/inter', 'ws']) {
    expect(licenses).toMatch(new RegExp(`^${name}( \\d|$)`, 'm'))
  }
  expect(existsSync(join(resources, 'icon.png'))).toBe(true)
  const packed = listPackage(join(resources, 'app.asar'), { isPack: false })
  expect(packed).toEqual(
    expect.arrayContaining([
      '/dist/main.js',
      '/dist/cli/main.cjs',
      '/dist/preload.cjs',
      '/dist/icons/icon.png',
      '/dist/icons/tray.png',
      '/package.json',
    ]),
  )
  expect(
    packed.filter((name) =>
      /(?<!dist\/cli\/)\bserve|(?<!renderer\/assets\/)start|demo|stamp|\.map$|node_modules/.test(
        name,
      ),
    ),
  ).toEqual([])
  expect(statSync(join(resources, 'app.asar')).size).toBeLessThanOrEqual(budgets.archiveBytes)
})

test('the AppImage’s menu entry starts the app with its sandbox', () => {
  const desktop = join(staged, 'app.quire.Quire.desktop')
  desktopFiles.push(desktop)
  expect(entry(desktop).Exec).not.toContain('--no-sandbox')
  cpSync(staged, join(folder, 'kept'), { recursive: true })
  expect(existsSync(join(staged, 'resources/licences.txt'))).toBe(true)
})

test('the AppImage’s launcher turns the sandbox off only at the user’s flag', () => {
  const programs = join(folder, 'programs')
  write(staged, { quire: '#!/bin/sh\nprintf "%s|" started "$@"\n' })
  const launch = (unshare: number | null, ...args: string[]) => {
    rmSync(programs, { recursive: true, force: true })
    write(programs, { 'notify-send': `#!/bin/sh\nprintf "notified: %s" "$2"\n` })
    if (unshare !== null) write(programs, { unshare: `#!/bin/sh\nexit ${unshare}\n` })
    // electron-builder's own launcher asks for bash.
    symlinkSync('/bin/bash', join(programs, 'bash'))
    const env = { APPDIR: staged, PATH: programs }
    return spawnSync(join(staged, 'AppRun'), args, { env, encoding: 'utf8' })
  }
  expect(launch(0, 'add', 'two words').stdout).toBe('started|add|two words|')
  expect(launch(null).stdout).toBe('started|')
  expect(launch(1, '--no-sandbox').stdout).toBe('started|--no-sandbox|')
  expect(launch(1, 'add', 'try --no-sandbox')).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^notified: Quire did not start/),
    stderr: expect.stringContaining('Install the .deb'),
  })
})

test('the menu entries of the deb and the AppImage are valid', () => {
  needsPrograms('desktop-file-validate')
  expect(desktopFiles).toHaveLength(2)
  expect(spawnSync('desktop-file-validate', desktopFiles, { encoding: 'utf8' }).stdout).toBe('')
})
