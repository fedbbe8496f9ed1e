import { test } from 'vitest'

/** Reports a test that cannot run here as skipped, with the reason. */
export function skipped(title: string, reason: string): void {
  test(title, ({ skip }) => skip(reason))
}

/** `test`, if `canRun`. Otherwise its tests are reported as skipped, with the reason. */
export function testIf(
  canRun: boolean,
  reason: string,
): (title: string, run: () => unknown, timeoutMs?: number) => void {
  return (title, run, timeoutMs) => (canRun ? test(title, run, timeoutMs) : skipped(title, reason))
}

export const testOnLinux = testIf(process.platform === 'linux', 'it needs Linux')
