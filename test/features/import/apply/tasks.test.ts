import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import {
  importConcurrencyMax,
  Tasks,
  typingConcurrencyMax,
} from '../../../../src-main/features/import/apply/tasks.ts'

test('an import writes fewer notes at once while the user types, and more again afterward', async () => {
  let isTyping = false
  const tasks = new Tasks(() => isTyping)
  const running: (() => void)[] = []
  const addAll = async (): Promise<void> => {
    for (let n = 0; n < 3 * importConcurrencyMax; n++)
      await tasks.add(new Promise((end) => running.push(end)))
    await tasks.end()
  }
  const runningAfter = async (ends: number): Promise<number> => {
    for (let n = 0; n < ends; n++) {
      await nextTurn()
      running.shift()?.()
    }
    await nextTurn()
    return running.length
  }
  const adding = addAll()
  expect(await runningAfter(1)).toBe(importConcurrencyMax)
  isTyping = true
  expect(await runningAfter(importConcurrencyMax)).toBe(typingConcurrencyMax)
  isTyping = false
  expect(await runningAfter(1)).toBe(importConcurrencyMax)
  expect(await runningAfter(2 * importConcurrencyMax)).toBe(0)
  await adding
})
