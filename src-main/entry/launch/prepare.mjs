/**
 * npm's `prepare` script: builds dist/ after `npm ci`, before `npm pack`, and for an install from a git URL. It is JavaScript
 * because it has to run before the development tools are there.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs'
import { basename, join } from 'node:path'
import { installDependencies } from './dependencies.mjs'

function run(...args) {
  // Standard output belongs to npm, which prints the tarball's name there.
  const { status } = spawnSync(process.execPath, args, { stdio: ['ignore', 2, 2] })
  if (status !== 0) process.exit(status ?? 1)
}

/**
 * During `npm install --global git+URL`, npm links the package's folder to its temporary clone, installs through that link and then
 * deletes the clone, which leaves no command. This puts a real folder back.
 */
function unlinkTemporaryClone() {
  const { npm_config_global_prefix: prefix, _PACOTE_NO_PREPARE_: isNestedInstall } = process.env
  const clone = realpathSync('.')
  if (!prefix || isNestedInstall || !basename(clone).startsWith('git-clone')) return
  const target = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules/quire')
  if (!existsSync(target) || realpathSync(target) !== clone) return
  unlinkSync(target)
  mkdirSync(target)
}

unlinkTemporaryClone()
// `npm pack` in a fresh clone has installed nothing, and neither has `npm install --omit=dev`.
if (!existsSync('node_modules/vite') && !installDependencies()) process.exit(1)
run('src-main/entry/launch/build.ts')
