/** Vitest compares buffers as objects, with a key for each byte. This recognizes equal ones at once, and leaves all others to it. */
import { expect } from 'vitest'

function areEqualBytes(one: unknown, other: unknown): true | undefined {
  if (!(one instanceof Uint8Array && other instanceof Uint8Array)) return undefined
  return (one.constructor === other.constructor && Buffer.compare(one, other) === 0) || undefined
}

// This file runs before each test file, and the testers stay for as long as the process.
const isAdded = Symbol.for('quire.equal-bytes')
if (!(isAdded in globalThis)) {
  Object.assign(globalThis, { [isAdded]: true })
  expect.addEqualityTesters([areEqualBytes])
}
