/** The first step of `npm start` and `npm test`: installs the locked dependencies if they are missing or stale. */
import { readFileSync } from 'node:fs'
import { dependencyState, installDependencies } from './dependencies.mjs'

/** @param {string} message */
function exitWith(message) {
  process.stderr.write(`${message}\n`)
  process.exit(1)
}

const oldestNode = JSON.parse(readFileSync('package.json', 'utf8')).engines.node.replace('>=', '')
if (process.versions.node.localeCompare(oldestNode, 'en', { numeric: true }) < 0)
  exitWith(`Quire needs Node ${oldestNode} or later, and this is Node ${process.versions.node}.`)

const state = dependencyState('.')
if (state !== 'current') {
  const reason = state === 'missing' ? 'are not installed yet' : 'differ from package-lock.json'
  process.stderr.write(`Quire’s dependencies ${reason}. Installing them with npm ci…\n`)
  if (!installDependencies())
    exitWith('Couldn’t install the dependencies. Fix what npm reports above, or run npm ci.')
}
