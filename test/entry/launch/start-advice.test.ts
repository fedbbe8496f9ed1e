import { expect, test } from 'vitest'
import { startAdvice } from '../../../src-main/entry/launch/start-advice.ts'

test.each(['FATAL: The SUID sandbox helper binary was found', 'FATAL: No usable sandbox!'])(
  'after "%s" the advice names the cause and the helper',
  (error) => {
    const advice = startAdvice(error, "/Ann's apps/electron", true)
    expect(advice).toMatch(/^AppArmor denies/)
    expect(advice).toContain("sudo chmod 4755 '/Ann'\\''s apps/chrome-sandbox'")
    expect(startAdvice(error, '/electron', false)).toMatch(/^This system denies/)
  },
)

test('AppArmor is not blamed for other failures', () => {
  expect(startAdvice('Running as root without', '/electron', true)).toContain('ordinary account')
  expect(startAdvice('error while loading shared libraries', '/electron', true)).toBeNull()
})
