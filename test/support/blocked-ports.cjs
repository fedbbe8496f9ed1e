// Preloaded into a device by circles.ts: it cannot connect to the ports that `<data directory>.blocked` lists.
const { readFileSync, writeFileSync } = require('node:fs')
const { Socket } = require('node:net')
const { isMainThread } = require('node:worker_threads')

if (isMainThread) {
  const file = `${process.argv[process.argv.indexOf('--data-dir') + 1]}.blocked`
  const portOf = new Map()
  let rules = ''
  let blocked = []

  const refresh = () => {
    const text = readOrEmpty(file)
    if (text === rules) return
    rules = text
    blocked = JSON.parse(text)
    for (const [socket, port] of portOf) if (blocked.includes(port)) socket.destroy()
    writeFileSync(`${file}.obeyed`, text)
  }
  refresh()
  setInterval(refresh, 25).unref()

  const { connect } = Socket.prototype
  Socket.prototype.connect = function (...args) {
    const [first] = args.flat()
    const port = Number(first?.port ?? first)
    portOf.set(this, port)
    this.once('close', () => portOf.delete(this))
    if (!blocked.includes(port)) return connect.apply(this, args)
    this.connecting = true
    const refused = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })
    process.nextTick(() => this.destroy(refused))
    return this
  }
}

function readOrEmpty(file) {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    if (error.code === 'ENOENT') return ''
    throw error
  }
}
