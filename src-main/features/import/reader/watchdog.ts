import { Worker } from 'node:worker_threads'

const pollMs = 25

const source = `
const { residentBytesMax, parent } = require('node:worker_threads').workerData
const isOrphan = () => {
  try {
    return !process.kill(parent, 0)
  } catch (error) {
    return error.code === 'ESRCH'
  }
}
setInterval(() => {
  if (process.memoryUsage.rss() > residentBytesMax || isOrphan()) process.kill(process.pid, 'SIGKILL')
}, ${pollMs})`

/**
 * Kills this process when it has grown by `bytesMax`, or when its parent is gone. That takes a thread, because a parser gives the
 * event loop no turn. V8's own limit would not count buffers, and would end the process with a crash report.
 */
export function startWatchdog(bytesMax: number): void {
  const workerData = {
    residentBytesMax: process.memoryUsage.rss() + bytesMax,
    parent: process.ppid,
  }
  new Worker(source, { eval: true, workerData, execArgv: [] }).unref()
}
