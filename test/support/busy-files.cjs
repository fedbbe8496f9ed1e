// Preloaded into a device: makes file calls fail as they do while another program holds a file.
// QUIRE_BUSY names a JSON file that is read at each call: {calls, path, code, times}; `times` counts for each call and path.
const fs = require('node:fs')
const { syncBuiltinESMExports } = require('node:module')

const failed = new Map()

function errorFor(call, path) {
  let rule
  try {
    rule = JSON.parse(fs.readFileSync(process.env.QUIRE_BUSY, 'utf8'))
  } catch {
    return null
  }
  if (!rule.calls.includes(call) || !new RegExp(rule.path).test(String(path))) return null
  const key = `${call} ${path}`
  if ((failed.get(key) ?? 0) >= (rule.times ?? Number.POSITIVE_INFINITY)) return null
  failed.set(key, (failed.get(key) ?? 0) + 1)
  fs.appendFileSync(`${process.env.QUIRE_BUSY}.log`, `${key}\n`)
  return Object.assign(new Error(`${rule.code}: ${key}`), { code: rule.code, syscall: call })
}

for (const call of ['rename', 'unlink', 'open']) {
  const real = fs.promises[call]
  fs.promises[call] = (path, ...rest) => {
    const error = errorFor(call, path)
    return error === null ? real(path, ...rest) : Promise.reject(error)
  }
}
const { open } = fs
fs.open = (path, ...rest) => {
  const error = errorFor('open', path)
  return error === null ? open(path, ...rest) : setImmediate(rest.at(-1), error)
}
syncBuiltinESMExports()
