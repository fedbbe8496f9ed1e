/** What runs in every child process, under Node or as Electron's utility process: the messages to the device, and the watchdog. */
import { Worker } from 'node:worker_threads'

/** More bytes in one message would hold up the device. */
export const chunkBytesMax = 1024 * 1024

interface UtilityPort {
  postMessage(message: unknown): void
  on<Message>(event: 'message', listener: (event: { readonly data: Message }) => void): void
}

const { parentPort } = process as { parentPort?: UtilityPort }

/** Messages that the device has sent before this call are delivered too. */
export function onDeviceMessage<Message>(listener: (message: Message) => void): void {
  if (parentPort === undefined) process.on('message', listener)
  else parentPort.on<Message>('message', ({ data }) => listener(data))
}

/** Resolves when the message has left this process, so that the device gets it whatever happens next. */
export function sendToDevice<Message>(message: Message): Promise<void> {
  return new Promise((resolve) => {
    if (parentPort === undefined) process.send?.(message, () => resolve())
    else resolve(parentPort.postMessage(message))
  })
}

const pollMs = 25

const watchdogSource = `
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
  // A terminal or a service manager signals the whole process group. The device would take an early end for a lack of memory.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined)
  const workerData = {
    residentBytesMax: process.memoryUsage.rss() + bytesMax,
    parent: process.ppid,
  }
  new Worker(watchdogSource, { eval: true, workerData, execArgv: [] }).unref()
}
