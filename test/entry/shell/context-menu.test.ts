import { expect, test } from 'vitest'
import { contextTemplate } from '../../../src-main/entry/shell/context-menu.ts'

const can = { canCut: true, canCopy: true, canPaste: true }
const nothing = {
  misspelledWord: '',
  dictionarySuggestions: [],
  isEditable: false,
  selectionText: '',
  linkURL: '',
  hasImageContents: false,
  editFlags: can as never,
}

function menu(
  params: Partial<typeof nothing> | object,
  isSpelling = true,
  offer = {},
  actions = {},
) {
  const did: string[] = []
  const items = contextTemplate(
    { ...nothing, ...params },
    { items: [], isNoteText: false, ...offer },
    {
      platform: 'darwin',
      shortcuts: {},
      run: (id) => void did.push(`run ${id}`),
      choose: (id) => void did.push(`choose ${id}`),
      copyImage: () => void did.push('copy image'),
      correct: (word) => void did.push(`correct ${word}`),
      learn: (word) => void did.push(`learn ${word}`),
      copy: (text) => void did.push(`copy ${text}`),
      openLink: (address) => void did.push(`open ${address}`),
      checkSpelling: isSpelling ? null : () => void did.push('ask'),
      ...actions,
    },
  )
  const names = items.map(({ label, role, type }) => label ?? role ?? type)
  const click = (label: string) =>
    items.find((item) => item.label === label)?.click?.(undefined as never, undefined, {} as never)
  return { names, click, did }
}

test('a misspelled word is corrected or learned, and the text around it cut, copied and pasted', () => {
  const word = {
    isEditable: true,
    misspelledWord: 'helo',
    dictionarySuggestions: ['hello', 'help'],
  }
  const { names, click, did } = menu(word)
  expect(names).toEqual([
    'hello',
    'help',
    'Add to dictionary',
    'separator',
    'Cut',
    'Copy',
    'Paste',
    'Paste as plain text',
    'Select all',
  ])
  click('hello')
  click('Add to dictionary')
  expect(did).toEqual(['correct hello', 'learn helo'])
  expect(menu({ ...word, dictionarySuggestions: [] }).names[0]).toBe('No suggestions')
  expect(menu(word, true, {}, { learn: null }).names).toEqual(names.toSpliced(2, 1))
})

test('the menu offers to turn spell checking on while it is off', () => {
  const { names, click, did } = menu({ isEditable: true }, false)
  expect(names.slice(-2)).toEqual(['separator', 'Check spelling…'])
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

test('the page’s items replace those of an anchor, and a selected link can still be cut', () => {
  const offer = { items: [{ id: 'open', label: 'Open note' }] }
  const params = { linkURL: 'https://example.com/', isEditable: true, selectionText: 'a link' }
  const { names, click, did } = menu(params, true, offer)
  expect(names.slice(0, 4)).toEqual(['Open note', 'separator', 'Cut', 'Copy'])
  click('Open note')
  expect(did).toEqual(['choose open'])
})

test('any picture is copied, and one in a note that can be changed is also cut', () => {
  const picture = { hasImageContents: true }
  const { names, click, did } = menu(picture)
  expect(names).toEqual(['Copy image'])
  click('Copy image')
  expect(did).toEqual(['copy image'])
  expect(menu(picture, true, { isNoteText: true }).names).toEqual([
    'Copy image',
    'separator',
    'Cut',
    'Copy',
  ])
})

test('only a note’s text is formatted', () => {
  const { names } = menu({ isEditable: true }, true, { isNoteText: true })
  expect(names.slice(-4)).toEqual([
    'Format',
    'Paragraph',
    'Insert',
    'Extract selection to a new note…',
  ])
  expect(menu({ isEditable: true }).names).not.toContain('Format')
})

test('an ampersand in a suggestion is shown, and inserted once', () => {
  const word = { isEditable: true, misspelledWord: 'RD', dictionarySuggestions: ['R&D'] }
  const { click, did } = menu(word)
  click('R&&D')
  expect(did).toEqual(['correct R&D'])
})
