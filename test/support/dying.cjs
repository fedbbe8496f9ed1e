/** Preloaded into a process, which is then killed at its QUIRE_TEST_DIE_AT-th change to a file. If it lives, it prints how many it made. */
const fs = require('node:fs')
const { syncBuiltinESMExports } = require('node:module')

const { writeSync } = fs
const dieAt = Number(process.env.QUIRE_TEST_DIE_AT)
let changes = 0

function count(owner, name) {
  const original = owner[name]
  owner[name] = Object.defineProperties(function (...args) {
    // The call is under way in another thread, so it may or may not take effect.
    const result = original.apply(this, args)
    if (++changes === dieAt) process.kill(process.pid, 'SIGKILL')
    return result
  }, Object.getOwnPropertyDescriptors(original))
}

for (const name of ['write', 'writeSync', 'ftruncate', 'fdatasync', 'fsync']) count(fs, name)
for (const name of ['rename', 'unlink', 'rm', 'mkdir']) count(fs.promises, name)
syncBuiltinESMExports()
if (require('node:worker_threads').isMainThread)
  process.on('exit', () => writeSync(2, `changes: ${changes}\n`))
