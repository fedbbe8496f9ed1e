import { expect, test } from 'vitest'
import { contextTemplate } from '../../../src-main/entry/shell/context-menu.ts'

const can = { canCut: true, canCopy: true, canPaste: true }
const nothing = {
  misspelledWord: '',
  dictionarySuggestions: [],
  isEditable: false,
  selectionText: '',
  linkURL: '',
  editFlags: can as never,
}

function menu(params: Partial<typeof nothing> | object, isSpelling = true) {
  const did: string[] = []
  const items = contextTemplate(
    { ...nothing, ...params },
    {
      correct: (word) => void did.push(`correct ${word}`),
      learn: (word) => void did.push(`learn ${word}`),
      copy: (text) => void did.push(`copy ${text}`),
      openLink: (address) => void did.push(`open ${address}`),
      checkSpelling: isSpelling ? null : () => void did.push('ask'),
    },
  )
  const names = items.map(({ label, role, type }) => label ?? role ?? type)
  const click = (label: string) =>
    items.find((item) => item.label === label)?.click?.(undefined as never, undefined, {} as never)
  return { names, click, did }
}

test('a misspelled word is corrected or learnt, and the text around it cut, copied and pasted', () => {
  const word = {
    isEditable: true,
    misspelledWord: 'helo',
    dictionarySuggestions: ['hello', 'help'],
  }
  const { names, click, did } = menu(word)
  expect(names).toEqual([
    ...['hello', 'help', 'Add to dictionary', 'separator'],
    ...['Cut', 'Copy', 'Paste', 'Paste as plain text', 'separator', 'Select all'],
  ])
  click('hello')
  click('Add to dictionary')
  expect(did).toEqual(['correct hello', 'learn helo'])
  expect(menu({ ...word, dictionarySuggestions: [] }).names[0]).toBe('No suggestions')
})

test('the menu offers to turn spell checking on while it is off', () => {
  const { names, click, did } = menu({ isEditable: true }, false)
  expect(names.slice(0, 2)).toEqual(['Check spelling…', 'separator'])
  click('Check spelling…')
  expect(did).toEqual(['ask'])
})

test('a link is opened or copied when it leads outside, and nowhere else', () => {
  const { names, click, did } = menu({ linkURL: 'https://example.com/' })
  expect(names).toEqual(['Open link', 'Copy link'])
  click('Open link')
  expect(did).toEqual(['open https://example.com/'])
  for (const linkURL of ['file:///etc/passwd', 'quire://window/', 'javascript:alert(1)']) {
    expect(menu({ linkURL }).names).toEqual([])
  }
  expect(menu({}).names).toEqual([])
  expect(menu({ selectionText: 'words' }).names).toEqual(['Copy'])
})
