/** Loaded into Electron's main process before the app (`electron -r`). Prints what it sees as JSON lines, for `measured-app.ts`. */
const { writeSync } = require('node:fs')
const { join } = require('node:path')
const { app } = require('electron')

// The app expects its folder as the first argument.
process.argv.splice(1, 2)

const sampleMs = 4
const blockMsMin = 10

function report(name, fields = {}) {
  writeSync(1, `${JSON.stringify({ name, at: Date.now(), ...fields })}\n`)
}

function threadMs() {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1_000
}

report('entered')
app.once('ready', () => report('ready'))
app.on('session-created', (session) =>
  session.registerPreloadScript({ type: 'frame', filePath: join(__dirname, 'page-probe.cjs') }),
)
const secret = process.env.QUIRE_BENCH_SECRET
app.once('browser-window-created', secret ? unlock : follow)

/** The first window of an encrypted collection asks for its secret. */
function unlock(_event, { webContents }) {
  app.once('browser-window-created', follow)
  webContents.ipc.on('bench', async (_message, name) => {
    if (name !== 'asked') return
    await webContents.insertText(secret)
    report('asked')
    webContents.sendInputEvent({ type: 'char', keyCode: 'Enter' })
  })
}

function follow(_event, window) {
  report('window')
  const { webContents } = window
  const shown = new Promise((resolve) => {
    setImmediate(() => window.isVisible() && resolve())
    window.once('show', resolve)
  }).then(() => report('shown'))
  webContents.ipc.on('bench', async (_message, name, fields) => {
    report(name, fields)
    if (name !== 'editor') return
    await shown
    const seconds = app.getAppMetrics().map(({ cpu }) => cpu.cumulativeCPUUsage ?? 0)
    report('usage', { cpuMs: 1_000 * seconds.reduce((sum, each) => sum + each) })
    webContents.sendInputEvent({ type: 'char', keyCode: '§' })
  })
}

// A block is the processor time that the thread has used between two turns of this timer. It includes Chromium's own work.
let usedMs = threadMs()
setInterval(() => {
  const cpuMs = threadMs() - usedMs
  usedMs += cpuMs
  if (cpuMs >= blockMsMin) report('block', { cpuMs })
}, sampleMs).unref()
