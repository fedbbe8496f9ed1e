import { expect, test } from 'vitest'
import { validationMessage } from '../../../src-main/core/requests/validation-message.ts'
import { validateNotebook } from '../../../src-shared/notes/fields.ts'
import {
  validateTag,
  validateText,
  validateTitle,
} from '../../../src-shared/notes/replicated/command-check.ts'

const long = 'x'.repeat(10_000)

test.each([
  ['invalid.title-too-long', validateTitle(long), /^A title can have at most \d+ characters\.$/],
  ['invalid.notebook-too-long', validateNotebook(long), /at most \d+ characters/],
  ['invalid.tag-too-long', validateTag(long), /^A tag can have at most \d+ characters\.$/],
  ['invalid.control-character', validateTitle('a\u0007b'), /control characters/],
  ['invalid.other', validateText('\ud800'), /^This change can’t be saved: .*surrogate/],
])('a validator’s reason becomes the message %s', (code, reason, text) => {
  expect(validationMessage(reason ?? '')).toMatchObject({ code, text: expect.stringMatching(text) })
})
