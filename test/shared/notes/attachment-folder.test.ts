import { expect, test } from 'vitest'
import {
  attachmentFolderLengthMax,
  parseAttachmentFolder,
} from '../../../src-shared/notes/attachment-folder.ts'

const longest = 'a'.repeat(attachmentFolderLengthMax)

test.for([
  ['', ''],
  [' ./ ', ''],
  ['.', ''],
  ['/', '/'],
  ['Attachments', 'Attachments'],
  ['/Meta//My files/', 'Meta/My files'],
  ['.\\Files\\2027', './Files/2027'],
  ['Anha\u0308nge', 'Anhänge'],
  [longest, longest],
  [`${longest.slice(1)}/a`, null],
  ['../Files', null],
  ['C:\\Files', null],
  ['con', null],
  ['.obsidian/Files', null],
] as const)('%j is stored as %j', ([typed, stored]) => {
  expect(parseAttachmentFolder(typed)).toBe(stored)
  if (stored !== null) expect(parseAttachmentFolder(stored)).toBe(stored)
})
