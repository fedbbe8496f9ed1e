/** A program that stands in for a device: it starts itself as a child, and passes messages between that child and the test. */
import {
  onDeviceMessage,
  sendToDevice,
  startWatchdog,
} from '../../../src-main/core/subprocess/child.ts'
import { startNodeProcess } from '../../../src-main/core/subprocess/parent.ts'

if (process.argv.includes('child')) {
  startWatchdog(2 ** 30)
  onDeviceMessage(async ({ blocks }: { blocks: boolean }) => {
    await sendToDevice(process.pid)
    if (blocks) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
  })
} else {
  const events = { message: sendToDevice, ended: () => sendToDevice('ended') }
  onDeviceMessage(startNodeProcess(import.meta.filename, ['child'], events).send)
}
