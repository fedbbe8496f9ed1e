/**
 * npm's `prepare` script: builds dist/ after `npm ci`, before `npm pack`, and for an install from a git URL. It is JavaScript
 * because it has to run before the development tools are there.
 */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'

function run(...args) {
  // Standard output belongs to npm, which prints the tarball's name there.
  const { status } = spawnSync(process.execPath, args, { stdio: ['ignore', 2, 2] })
  if (status !== 0) process.exit(status ?? 1)
}

// `npm pack` in a fresh clone has installed nothing, and neither has `npm install --omit=dev`.
if (!existsSync('node_modules/tsx')) {
  const local = ['--global=false', '--location=project', '--prefix=.', '--dry-run=false']
  run(process.env.npm_execpath, 'ci', '--include=dev', '--ignore-scripts', '--no-audit', ...local)
}
run('--import', 'tsx', 'src-main/launch/build.ts')
