import { EditorSelection } from '@codemirror/state'
import { describe, expect, test } from 'vitest'
import { setFocused } from '../../../src-renderer/editor/preview/revealing.ts'
import { selectionShowsLengthMax } from '../../../src-renderer/editor/shortened-lines.ts'
import { stubWindow } from './editor-commands.ts'
import { ScreenlessEditor } from './screenless-editor.ts'

stubWindow()

const owls = '## Owls\n\nThey hunt.\n\nAt night.'
const bats = '## Bats\n\nThey listen.'
const chapter = `# Birds\n\n${owls}\n\n${bats}\n`

/** The cursor ends before the last words. */
function folded(text: string, ...lines: string[]): ScreenlessEditor {
  const editor = new ScreenlessEditor(text)
  for (const words of lines) editor.at(words).press('fold.toggle')
  return editor
}

/** The key changes nothing, and shows the words. */
function expectOnlyShows(editor: ScreenlessEditor, key: () => unknown, words: string): void {
  const before = editor.text
  expect(editor.shows(words)).toBe(false)
  key()
  expect(editor.text).toBe(before)
  expect(editor.shows(words)).toBe(true)
}

describe.each(['\n', '\r\n'])('[W3] on a folded heading, with line ends %j', (lineEnd) => {
  const text = chapter.replaceAll('\n', lineEnd)
  const onOwls = () => folded(text, 'Owls')

  test('Home, Shift+End and typing replace only its words', () => {
    const editor = onOwls().press('End', 'Home', 'Shift-End').type('Hawks')
    expect(editor.text).toBe(text.replace('Owls', 'Hawks'))
    expect(editor.shows('hunt')).toBe(false)
  })

  test('a triple click selects only its line, and the section opens once that is no heading', () => {
    const editor = onOwls().tripleClick(text.indexOf('Owls'))
    expect([editor.selected, editor.shows('hunt')]).toEqual(['## Owls', false])
    expect(editor.type('Hawks').text).toBe(text.replace('## Owls', 'Hawks'))
    expect(editor.shows('hunt')).toBe(true)
  })

  test('End and Backspace delete its last letter', () => {
    expect(onOwls().press('End', 'Backspace').text).toBe(text.replace('Owls', 'Owl'))
  })

  test('Shift+Down opens the section before Ctrl+B can change it', () => {
    const editor = onOwls()
    expectOnlyShows(editor, () => editor.press('Shift-ArrowDown'), 'hunt')
    expect(editor.press('Mod-b').text).toContain('**They hunt.**')
  })

  test('Enter at its end opens the section, and starts a line in it', () => {
    const editor = onOwls().press('End', 'Enter').type('New')
    expect(editor.text).toBe(text.replace('Owls', `Owls${lineEnd}New`))
    expect(editor.shows('hunt')).toBe(true)
  })

  test('Alt+Down and Alt+Up move the section past the next one, and both stay folded', () => {
    const editor = folded(text, 'Bats', 'Owls').press('Alt-ArrowDown')
    expect(editor.text).toBe(`# Birds\n\n${bats}\n\n${owls}\n`.replaceAll('\n', lineEnd))
    expect(editor.press('Alt-ArrowDown', 'Alt-ArrowUp', 'Alt-ArrowUp').text).toBe(text)
    expect([editor.shows('hunt'), editor.shows('listen')]).toEqual([false, false])
  })
})

describe('[W3] around a fold', () => {
  test('a folded section passes an open one whole, and Undo brings it back', () => {
    const editor = folded(chapter, 'Owls').press('line.down')
    expect(editor.text).toBe(`# Birds\n\n${bats}\n\n${owls}\n`)
    expect(editor.press('Mod-z').text).toBe(chapter)
  })

  test('Delete at the end of its heading opens it, and deletes the next time', () => {
    const editor = folded(chapter, 'Owls').press('End')
    expectOnlyShows(editor, () => editor.press('Delete'), 'hunt')
    expect(editor.press('Delete').text).toBe(chapter.replace('Owls\n', 'Owls'))
  })

  test('the folds within the section that it passes stay', () => {
    const inner = `${bats}\n\n### Calls\n\n- High\n  - clicks\n\n### Food\n\nMoths`
    const editor = folded(
      `${owls}\n\n${inner}\n\n## Cats\n\nPurr`,
      'High',
      'Calls',
      'Food',
      'Bats',
      'Cats',
      'Owls',
    )
    expect(editor.press('Alt-ArrowDown').text).toBe(`${inner}\n\n${owls}\n\n## Cats\n\nPurr`)
    expect(editor.hiddenLines).toHaveLength(6)
  })

  test('a line passes a folded section whole', () => {
    const editor = folded(`First\n${owls}`, 'Owls').at('First').press('Alt-ArrowDown')
    expect([editor.text, editor.shows('hunt')]).toEqual([`${owls}\nFirst`, false])
  })

  test('another level keeps the text of a folded heading', () => {
    expect(folded(chapter, 'Owls').press('format.h3').text).toBe(chapter.replace('## O', '### O'))
  })

  test('Backspace at the start of the next line opens it', () => {
    const editor = folded(`${owls}\n${bats}`, 'Owls').at('## Bats')
    expectOnlyShows(editor, () => editor.press('Backspace'), 'night')
  })

  test('a heading that is all of its note is not taken for Select all', () => {
    const editor = folded(owls, 'Owls').press('Home', 'Shift-End')
    expect(editor.selected).toBe('## Owls')
  })

  test('a jump to the end of the note opens a fold there', () => {
    const editor = folded(`# Birds\n${owls}`, 'Owls').at('Birds')
    expectOnlyShows(editor, () => editor.press('Mod-End'), 'night')
  })

  test('a second cursor is kept out too', () => {
    const editor = folded(chapter, 'Owls')
    const cursors = [0, chapter.indexOf('night.') + 6].map((at) => EditorSelection.cursor(at))
    editor.dispatch({ selection: EditorSelection.create(cursors, 0), userEvent: 'select.pointer' })
    expect(editor.type('!').text).toBe(`!${chapter.replace('Owls', 'Owls!')}`)
  })

  test('folding takes the selection out of the section', () => {
    const editor = new ScreenlessEditor(chapter)
    editor.select(chapter.length, chapter.indexOf('Owls')).press('fold.toggle')
    expect([editor.selected, editor.shows('hunt')]).toEqual(['', false])
  })

  test('Select all leaves it folded, and the next key replaces everything', () => {
    const editor = folded(chapter, 'Owls').press('Mod-a')
    expect(editor.shows('hunt')).toBe(false)
    expect(editor.type('x').text).toBe('x')
  })

  test.each([undefined, 'input.replace.all', 'input.paste', 'input.view'])(
    'a change that aims elsewhere (%s) passes whole, and leaves it folded',
    (userEvent) => {
      const editor = folded(chapter, 'Owls')
      const changes = [...chapter.matchAll(/They/g)].map(({ index }) => ({
        from: index,
        to: index + 4,
        insert: 'We',
      }))
      editor.dispatch({ changes, userEvent })
      expect([editor.text, editor.shows('hunt')]).toEqual([chapter.replaceAll('They', 'We'), false])
    },
  )

  test('Undo of an edit that has been folded away passes, and shows it', () => {
    const editor = new ScreenlessEditor(chapter).at('hunt').type('all ')
    editor.at('Owls').press('fold.toggle', 'Mod-z')
    expect([editor.text, editor.shows('hunt')]).toEqual([chapter, true])
  })

  test('it opens when another device deletes its heading', () => {
    const editor = folded(chapter, 'Owls').at('Birds')
    const from = chapter.indexOf('## Owls')
    editor.dispatch({ changes: { from, to: from + 7 }, filter: false })
    expect(editor.shows('hunt')).toBe(true)
  })

  test('it takes in what another device adds to its last line', () => {
    const editor = folded(chapter, 'Owls')
    const from = chapter.indexOf('\n\n## Bats')
    editor.dispatch({ changes: { from, insert: ' Alone.\nOr in pairs.' }, filter: false })
    const words = ['hunt', 'Alone', 'pairs', 'Bats']
    expect(words.filter((each) => editor.shows(each))).toEqual(['Bats'])
  })

  test('it ends before a heading that another device puts into it', () => {
    const editor = folded(chapter, 'Owls')
    const from = chapter.indexOf('At night')
    editor.dispatch({ changes: { from, insert: '## Moths\n\n' }, filter: false })
    const words = ['hunt', 'Moths', 'At night']
    expect(words.filter((each) => editor.shows(each))).toEqual(['Moths', 'At night'])
  })

  test('it opens when another device joins the cursor’s line to it', () => {
    const text = chapter.replace('night.\n\n## Bats', 'night.\n## Bats')
    const editor = folded(text, 'Owls').at('Bats')
    const from = text.indexOf('\n## Bats')
    editor.dispatch({ changes: { from, to: from + 4, insert: ' ' }, filter: false })
    expect(editor.shows('hunt')).toBe(true)
  })
})

describe('[W3] on a folded item', () => {
  const list = '- Beds\n- Tools\n  - spade\n- Seeds'

  test('Tab carries its lines', () => {
    const editor = folded(list, 'Tools').press('Tab')
    expect(editor.text).toBe('- Beds\n  - Tools\n    - spade\n- Seeds')
    expect(editor.shows('spade')).toBe(false)
  })

  test.each([
    [
      '- [x] Tools\n  - [ ] spade\n- [ ] Seeds',
      '- [x] Tools\n  - [ ] spade\n- [ ] New\n- [ ] Seeds',
    ],
    ['- [ ] Tools\r\n\t- [ ] spade\r\n', '- [ ] Tools\r\n\t- [ ] spade\r\n- [ ] New\r\n'],
    ['1. Tools\n   1. spade\n2. Seeds', '1. Tools\n   1. spade\n2. New\n3. Seeds'],
    ['- Shed\n  - Tools \n    - spade', '- Shed\n  - Tools \n    - spade\n  - New'],
    ['> - **Tools**\n>   - spade\n> - Seeds', '> - **Tools**\n>   - spade\n> - New\n> - Seeds'],
    ['- Tools\n\n  A spade.\n\n- Seeds', '- Tools\n\n  A spade.\n\n- New\n\n- Seeds'],
    ['- Tools\n  ```\n  spade\n  ```\n\nEnd', '- Tools\n  ```\n  spade\n  ```\n- New\n\nEnd'],
    ['- Tools\n\n  | spade |\n  | --- |', '- Tools\n\n  | spade |\n  | --- |\n- New'],
  ])('End and Enter in %j start an item below the folded lines', (before, after) => {
    const editor = folded(before, 'Tools').press('End', 'Enter').type('New')
    expect([editor.text, editor.shows('spade')]).toEqual([after, false])
  })

  test('Enter twice leaves the list below its lines, and Undo takes the new item back', () => {
    const tools = '- Tools\n  - spade'
    expect(folded(tools, 'Tools').press('End', 'Enter', 'Enter').text).toBe(`${tools}\n\n`)
    expect(folded(tools, 'Tools').press('End', 'Enter', 'Mod-z').text).toBe(tools)
  })

  test('Enter within its words shows the lines that the new item gets', () => {
    expect(folded(list, 'Tools').at('ols').press('Enter').shows('spade')).toBe(true)
  })

  test('a ticked box leaves it folded', () => {
    const editor = folded('- [ ] Tools\n  - [ ] spade', 'Tools').press('End', 'Mod-Enter')
    expect([editor.text, editor.shows('spade')]).toEqual(['- [x] Tools\n  - [ ] spade', false])
  })

  test('a move renumbers only the items that show', () => {
    const editor = folded('1. Dig\n   1. deep\n   1. wide\n2. Sow', 'Dig').press('Alt-ArrowDown')
    expect(editor.text).toBe('1. Sow\n2. Dig\n   1. deep\n   1. wide')
  })
})

describe('[W3] on a folded callout', () => {
  const callout = '> [!tip]- Hint\n> Look up.\n> > [!tip]- More\n> > Wait.'
  const text = `Top\n\n${callout}\n\nEnd`

  test('a triple click selects only its header', () => {
    expect(new ScreenlessEditor(text).tripleClick(8).selected).toBe('> [!tip]- Hint')
  })

  test('a selection across it opens it and those within, until the selection leaves', () => {
    const editor = new ScreenlessEditor(text)
    expectOnlyShows(editor, () => editor.select(1, text.length - 1), 'Wait')
    expect(editor.select(1, text.length - 2).shows('Wait')).toBe(true)
    expect(editor.select(1).shows('Look')).toBe(false)
  })

  test('it does not fold under a selection that was made in source mode', () => {
    const editor = new ScreenlessEditor(text).press('view.source').select(1, text.length - 1)
    expect(editor.press('view.source').shows('Wait')).toBe(true)
  })

  test('a command of the palette acts at a cursor in its body, while the focus is away', () => {
    const editor = new ScreenlessEditor(text).at('Look')
    editor.dispatch({ effects: setFocused.of(false) })
    expect(editor.press('format.bold').text).toBe(text.replace('Look', '****Look'))
  })

  test('Alt+Up carries its body', () => {
    const editor = new ScreenlessEditor(text).at('Hint').press('Alt-ArrowUp')
    expect(editor.text).toBe(`Top\n${callout}\n\n\nEnd`)
  })
})

describe.each(['$$\nsource\n$$', '```mermaid\nsource\n```'])('[W3] beside %j', (block) => {
  const text = `Top\n${block}\nEnd`

  test('Backspace and Delete show the source', () => {
    const below = new ScreenlessEditor(text).at('End')
    expectOnlyShows(below, () => below.press('Backspace'), 'source')
    const above = new ScreenlessEditor(text).press('End')
    expectOnlyShows(above, () => above.press('Delete'), 'source')
  })

  test('Ctrl+B across it shows the source', () => {
    const editor = new ScreenlessEditor(text).select(1, text.length - 1)
    expectOnlyShows(editor, () => editor.press('Mod-b'), 'source')
  })

  test('a selection across it deletes it whole, and a line passes it whole', () => {
    expect(new ScreenlessEditor(text).select(1, text.length - 1).type('a').text).toBe('Tad')
    expect(new ScreenlessEditor(text).press('Alt-ArrowDown').text).toBe(`${block}\nTop\nEnd`)
  })

  test('Down passes it in a folded section', () => {
    const editor = folded(`## Owls\n${block}\n## Bats`, 'Owls').press('ArrowDown')
    expect(editor.shows('source')).toBe(false)
  })
})

test.each(['[atlas](https://example.org)', '$example$'])(
  '[W3] deleting a word behind %s shows its source first',
  (source) => {
    const editor = new ScreenlessEditor(`See ${source} too`).at('too')
    expectOnlyShows(editor, () => editor.press('Mod-Backspace'), 'example')
  },
)

test('[W3] text that is typed before an indented diagram is not dropped', () => {
  const text = 'Top\n  ```mermaid\n  source\n  ```'
  expect(new ScreenlessEditor(text).select(4).type('a').text).toBe(text.replace('\n', '\na'))
})

test('[W3] the command that moves a line up stops at the properties', () => {
  const text = '---\nkind: plan\n---\nFirst\nSecond'
  expect(new ScreenlessEditor(text).at('First').press('line.up').text).toBe(text)
})

describe('[W3] a shortened line', () => {
  const lineOf = (length: number) => `${'a '.repeat(5_000)}middle`.padEnd(length, ' a')

  test('is shown where it is selected', () => {
    const editor = new ScreenlessEditor(`${lineOf(selectionShowsLengthMax)}\nEnd`)
    expectOnlyShows(editor, () => editor.press('Shift-End'), 'middle')
    expect(editor.type('x').text).toBe('x\nEnd')
  })

  test('stays short above the limit, and its placeholder is deleted as a whole', () => {
    const editor = new ScreenlessEditor(`${lineOf(selectionShowsLengthMax + 1)}\nEnd`)
    expect(editor.press('Shift-End').shows('middle')).toBe(false)
    expect(editor.type('x').text).toBe('x\nEnd')
  })

  test('is shown before Vim deletes it', () => {
    const editor = new ScreenlessEditor(`${lineOf(20_000)}\nEnd`)
    expectOnlyShows(editor, () => editor.vim('D'), 'middle')
    expect(editor.vim('D').text).toBe('\nEnd')
  })
})

describe('[W3] with Vim’s keys', () => {
  test.each(['dd', 'dj', 'dG', 'J', '3J', 'cj', 'gUG'])(
    '%s on a folded heading opens it, and acts the next time',
    (keys) => {
      const text = `${owls.replace('\n\n', '\n')}\n\n${bats}`
      const editor = folded(text, '## Owls')
      expectOnlyShows(editor, () => editor.vim(keys), 'hunt')
      expect(editor.vim(keys).text).toBe(new ScreenlessEditor(text).vim(keys).text)
    },
  )

  test('a change of case shows the address of a link first, and dd deletes the link', () => {
    const editor = new ScreenlessEditor('See [atlas](https://example.org) too\nEnd')
    expectOnlyShows(editor, () => editor.vim('gUU'), 'example')
    expect(new ScreenlessEditor(editor.text).vim('dd').text).toBe('End')
  })
})
