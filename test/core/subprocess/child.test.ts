/** When a child process ends. The tests of the two readers try the limit on memory. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readText } from '../../../src-main/entry/launch/read-text.ts'
import { testOnPosix } from '../../support/skipping.ts'

/** A zombie has ended: in a container, nobody may collect it. */
function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0) && !readText(`/proc/${pid}/stat`)?.includes(') Z ')
  } catch {
    return false
  }
}

function startDevice() {
  const device = fork(join(import.meta.dirname, 'main.ts'), { execArgv: [] })
  onTestFinished(() => void device.kill('SIGKILL'))
  const requestPid = async (blocks: boolean): Promise<number> => {
    device.send({ blocks })
    return (await once(device, 'message'))[0]
  }
  return { device, requestPid }
}

testOnPosix('a child survives the signals to its group', async () => {
  const { requestPid } = startDevice()
  const pid = await requestPid(false)
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.kill(pid, signal)
  expect(await requestPid(true)).toBe(pid)
  expect(isRunning(pid)).toBe(true)
})

test.each(['quits', 'is killed'])(
  'a child ends even while blocked when its device %s',
  async (end) => {
    const { device, requestPid } = startDevice()
    const pid = await requestPid(true)
    expect(isRunning(pid)).toBe(true)
    if (end === 'quits') device.disconnect()
    else device.kill('SIGKILL')
    await expect.poll(() => isRunning(pid)).toBe(false)
  },
)
