/** What electron-builder asks of fpm for a deb, done by Debian's own dpkg-deb: `fpm OPTIONS FROM=TO …`. */
import { execFileSync } from 'node:child_process'
import { chmodSync, copyFileSync, cpSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'

const flags = new Set(['--force', '--debug'])
const options = new Map<string, string[]>()
const files: string[] = []
const args = process.argv.slice(2)
for (let at = 0; at < args.length; at += 1) {
  const arg = args[at] ?? ''
  if (flags.has(arg)) continue
  if (!arg.startsWith('-')) files.push(arg)
  else options.set(arg, [...(options.get(arg) ?? []), args[++at] ?? ''])
}
const one = (name: string): string => options.get(name)?.[0] ?? ''
const all = (name: string): string => (options.get(name) ?? []).join(', ')

const root = mkdtempSync(join(tmpdir(), 'quire-deb-'))
chmodSync(root, 0o755)
for (const file of files) {
  const cut = file.lastIndexOf('=')
  const to = join(root, file.slice(cut + 1))
  mkdirSync(dirname(to), { recursive: true })
  cpSync(file.slice(0, cut), to, { recursive: true })
}
mkdirSync(join(root, 'DEBIAN'))
const control = {
  Package: one('--name'),
  Version: one('--version'),
  Architecture: one('--architecture'),
  Maintainer: one('--maintainer'),
  'Installed-Size': execFileSync('du', ['-sk', root], { encoding: 'utf8' }).split('\t')[0],
  Depends: all('-d'),
  Recommends: all('--deb-recommends'),
  Section: one('--category'),
  Priority: 'optional',
  Homepage: one('--url'),
  Description: one('--description').replaceAll('\n', '\n '),
}
const lines = Object.entries(control).filter(([, value]) => value !== '')
writeFileSync(join(root, 'DEBIAN/control'), lines.map((line) => `${line.join(': ')}\n`).join(''))
for (const [option, script] of [
  ['--after-install', 'postinst'],
  ['--after-remove', 'postrm'],
] as const) {
  if (one(option) === '') continue
  copyFileSync(one(option), join(root, 'DEBIAN', script))
  chmodSync(join(root, 'DEBIAN', script), 0o755)
}
const target = one('--package') || one('-p')
execFileSync('dpkg-deb', ['--root-owner-group', '-Zgzip', '-z1', '--build', root, target])
